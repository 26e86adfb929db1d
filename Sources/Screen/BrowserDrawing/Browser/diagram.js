/** The time diagram. Its names stay in place, and its lanes scroll sideways. */
class DiagramView {
  #names = htmlOf('div', 'names')
  #plot = htmlOf('div', 'plot')
  #follows = true
  element = htmlOf('div', 'diagram', htmlOf('div', 'lanes', this.#names, this.#plot),
    htmlOf('p', 'legend', 'Time runs to the right, not to scale. Solid arrows are requests, dashed ones answers, ✕ is a lost message, ≈ stands for heartbeats only.'))

  constructor() {
    this.#plot.onscroll = ({ target: { scrollLeft, scrollTop, scrollWidth, clientWidth } }) => {
      this.#follows = scrollLeft + clientWidth >= scrollWidth - 4
      this.#names.style.transform = `translateY(${-scrollTop}px)`
    }
    this.#plot.tabIndex = 0
    this.#plot.setAttribute('aria-label', 'The time diagram')
  }

  /** The latest events stay in sight, unless the user has scrolled away from them. */
  show({ width, lanes, clients, arrows, faults, idleTimes }, em, isNew) {
    const plot = this.#plot, follows = isNew || this.#follows
    // The terminal's columns have room for each label. A short history is stretched to the window.
    const letter = Math.max(.44 * em, Math.min(.8 * em, (plot.clientWidth - em) / width)), x = column => (column + .5) * letter
    const letters = columns => columns * letter / (.44 * em)
    const row = 1.45 * em, first = (clients.length + 1.9) * row
    const pitch = Math.max(1.9 * em, Math.min(6 * em, (plot.clientHeight - first - 1.6 * row) / Math.max(1, lanes.length - 1)))
    const ys = new Map(lanes.map(({ name }, index) => [name, first + index * pitch]))
    const height = first + (lanes.length - 1) * pitch + 1.1 * row
    const text = (column, y, classes, words) => svgOf('text', { x: x(column), y, class: classes }, words)
    const guide = (column, classes) => svgOf('line', { x1: x(column), x2: x(column), y1: row, y2: height, class: classes })
    const labelsAt = (labels, y) => labels.map(({ column, words, isFault }, index) =>
      text(column, y, isFault ? 'label fault' : 'label', wordsWithin(words, letters((labels[index + 1]?.column ?? width + 1) - column - 2))))

    const phase = ({ start, end, look, ink }, y) => svgOf('g', { class: `phase ${look} ${ink}` },
      svgOf('line', { x1: x(Math.max(0, start)), x2: x(end), y1: y, y2: y }))
    const arrow = ({ from, to, start, end, ink, fate, isAnswer }) => {
      const one = { x: x(start), y: ys.get(from) }, goal = { x: x(end), y: ys.get(to) }
      if (one.y === undefined || goal.y === undefined) return null
      const tip = { x: goal.x, y: one.y + (goal.y - one.y) * (fate === 'arrived' ? 1 : fate === 'lost' ? .8 : .5) }
      const turn = `translate(${tip.x} ${tip.y}) rotate(${Math.atan2(tip.y - one.y, tip.x - one.x) * 180 / Math.PI})`
      return svgOf('g', { class: classesOf(`arrow ${ink}`, { answer: isAnswer }) }, svgOf('line', { x1: one.x, y1: one.y, x2: tip.x, y2: tip.y }),
        fate === 'lost' ? svgOf('text', { ...tip, class: 'loss' }, '✕') : svgOf('path', { d: 'M-3 0 L-13 -4 L-13 4 Z', transform: turn }))
    }
    const call = ({ start, end, isStale, words }, y) => {
      const left = Math.max(0, start)
      return svgOf('g', { class: classesOf('call', { stale: isStale }) }, isStale && guide(start, 'guide fault'),
        svgOf('rect', { x: x(left), y: y - .6 * em, width: Math.max(2, x(end) - x(left)), height: 1.2 * em, rx: 4 }),
        text(left + .6, y, '', words.find(words => words.length <= letters(end - left)) ?? ''))
    }
    const clientY = index => (index + 1.5) * row

    plot.replaceChildren(svgOf('svg', { width: x(width) + em / 2, height },
      ...idleTimes.map(({ column }) => guide(column, 'guide')),
      ...faults.map(({ column, isFault }) => guide(column + .4, classesOf('guide', { fault: isFault }))),
      ...lanes.flatMap(({ name, phases }) => phases.map(each => phase(each, ys.get(name)))),
      ...arrows.map(arrow),
      ...lanes.flatMap(({ name, labels, tallies }) => [...labelsAt(labels, ys.get(name) - .8 * em), ...labelsAt(tallies, ys.get(name) + .95 * em)]),
      ...clients.flatMap(({ calls, labels }, index) => [...calls.map(each => call(each, clientY(index))), ...labelsAt(labels, clientY(index))]),
      ...idleTimes.map(({ column, words }) => svgOf('text', { x: x(column), y: row / 2, class: 'idle' }, svgOf('title', {}, words), '≈')),
      ...labelsAt(faults, row / 2)))
    const name = (words, y) => Object.assign(htmlOf('b', '', words), { style: `top: ${y}px` })
    this.#names.replaceChildren(...clients.map((client, index) => name(client.name, clientY(index))), ...lanes.map(lane => name(lane.alias ? `${lane.name} ${lane.alias}` : lane.name, ys.get(lane.name))))
    this.#names.style.minWidth = `${2.2 + .6 * Math.max(clients.length ? 3 : -2, ...lanes.map(({ alias }) => alias?.length ?? -2))}em`
    if (follows) plot.scrollLeft = plot.scrollWidth
    this.#follows = follows
  }
}
