/** Runs in the page. From now on, it adds to `window.flaws` what overlaps or jumps in any frame of the picture. */
export function watchPicture() {
  const visible = selector => [...document.querySelectorAll(selector)].filter(element => element.checkVisibility({ opacityProperty: true }))
  const boxOf = element => element.getBoundingClientRect()
  const flaws = window.flaws = new Set()
  let before, lastCount = 0
  window.labelCount = 0

  function checkNetwork() {
    const labels = visible('.message:not(.dot) > span, .network .client, .network .side'), origin = boxOf(document.querySelector('.network'))
    const discs = visible('.network .disc').map(boxOf).map(({ x, y, width }) => ({ x: x + width / 2, y: y + width / 2, radius: width / 2 }))
    const coversDisc = ({ left, right, top, bottom }) =>
      discs.some(({ x, y, radius }) => Math.hypot(Math.max(0, left - x, x - right), Math.max(0, top - y, y - bottom)) < radius + 2)
    window.labelCount += visible('.message:not(.dot)').length
    for (const label of labels) {
      const own = boxOf(label)
      if (coversDisc(own)) flaws.add(`${label.textContent} covers a node`)
      for (const other of [...labels, ...visible('.network .caption')].filter(other => other !== label)) {
        const { left, right, top, bottom } = boxOf(other)
        if (own.left <= right && left <= own.right && own.top <= bottom && top <= own.bottom) flaws.add(`${label.textContent} touches ${other.textContent}`)
      }
    }
    for (const wall of visible('.wall polyline:not(.reach)')) {
      for (let length = 0; length < wall.getTotalLength(); length += 12) {
        const point = wall.getPointAtLength(length), x = origin.x + point.x, y = origin.y + point.y
        if (coversDisc({ left: x, right: x, top: y, bottom: y })) flaws.add('a wall runs into a node')
      }
    }
  }

  function checkLogs() {
    const { hold, columns, rows } = scene.parts.logs, width = boxOf(document.querySelector('.logs')).width
    const places = new Map(visible('.logs tr:first-of-type th').filter(head => head.textContent).map(head => [head.textContent, boxOf(head).x]))
    // A column of empty entries is narrow on a phone, and must widen if another leader puts a command there.
    const narrow = visible('.logs th.narrow').map(head => head.textContent)
    if (!hold || before?.hold !== hold || before.width !== width) before = { hold, width, places, narrow, count: lastCount }
    lastCount = columns.length
    if (columns.some(({ index }, place) => before.narrow.includes(`${index}`) && rows.some(row => row.cells[place]?.isCommand))) return
    const hasMoved = [...before.places].some(([name, x]) => !(Math.abs(places.get(name) - x) < 2))
    if (hasMoved && columns.length <= before.count + 1) flaws.add(`the log's columns jump from ${[...before.places]} to ${[...places]}`)
  }

  // An observer runs after all scripts of a frame, and so sees what is painted.
  const probe = document.body.appendChild(Object.assign(document.createElement('div'), { style: 'position: fixed' }))
  new ResizeObserver(() => {
    checkNetwork()
    checkLogs()
    requestAnimationFrame(() => { probe.style.width = probe.style.width === '1px' ? '2px' : '1px' })
  }).observe(probe)
  probe.style.width = '1px'
}
