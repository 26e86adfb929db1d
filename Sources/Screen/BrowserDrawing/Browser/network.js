/** The nodes with their links and walls. `actions` gets the clicks; without it, the picture can only be watched. */
class NetworkView {
  element = htmlOf('div', 'network')
  #lines = svgOf('svg', { 'aria-hidden': true })
  #labels = htmlOf('div')
  #nodes = new Map()
  #motion
  #actions
  #ring
  #space
  /** The size, seats and sides for which the ring was laid out, and the links and labels that are drawn on it. */
  #layout = ''
  #links = ''
  #shownLabels = ''

  constructor(actions) {
    this.#actions = actions
    this.#motion = new MotionView(this.element, actions?.message)
    this.element.append(this.#lines, this.#labels)
  }

  show(network, area) {
    const layout = JSON.stringify([area, network.seats, network.sides.map(side => side.nodes)])
    if (layout !== this.#layout) {
      // Nodes glide to other seats, but follow a new size at once.
      const isGliding = this.#ring?.width === area.width && this.#ring.height === area.height && `${this.#ring.seats}` !== `${network.seats}`
      this.element.classList.toggle('gliding', isGliding)
      // The nodes would pass through the wall and the labels, so those appear afterwards.
      if (isGliding && !prefersStillness.matches) {
        for (const layer of this.element.querySelectorAll(':scope > :not(.node)')) layer.animate({ opacity: [0, 0] }, 600)
      }
      this.#ring = new Ring(area, network.seats, network.sides)
      this.#layout = layout
      this.element.style.setProperty('--radius', `${this.#ring.radius}px`)
      this.#motion.clearMessages()
    }
    const links = JSON.stringify([layout, network.links, network.sides, network.isPreview])
    if (links !== this.#links) this.#showLinks(network)
    this.#links = links
    for (const [name, node] of this.#nodes) {
      if (network.seats.includes(name)) continue
      node.element.remove()
      this.#nodes.delete(name)
    }
    for (const card of network.nodes) this.#showNode(card, card.name === network.selected, area.em)
    const fixed = this.#fixedTexts(), labels = JSON.stringify([layout, network.sides, network.clients, fixed])
    if (labels !== this.#shownLabels) this.#showLabels(network, fixed)
    this.#shownLabels = labels
  }

  /** @returns {Area[]} The captions of the nodes, and the marks on links. */
  #fixedTexts() {
    const captions = [...this.#nodes].map(([name, node]) => this.#ring.captionArea(name, node.captionWidth))
    const marks = [...this.#lines.querySelectorAll('text.cut')].map(mark => mark.getBBox())
    return [...captions, ...marks.map(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2, halfX: width / 2, halfY: height / 2 }))]
  }

  move(motion) {
    for (const [name, node] of this.#nodes) node.showTimer(motion.timers.find(timer => timer.node === name))
    this.#motion.show(motion.messages, this.#ring, this.#space)
  }

  #showNode(card, isSelected, em) {
    if (!this.#nodes.has(card.name)) {
      const node = new NodeView(this.#actions && (event => this.#actions.node(card.name, event)))
      this.#nodes.set(card.name, node)
      this.element.append(node.element)
    }
    const node = this.#nodes.get(card.name), place = this.#ring.places.get(card.name)
    node.show(card, { isSelected, isUpper: place.isUpper, lines: this.#ring.captionLines, isTiny: this.#ring.radius < 1.7 * em })
    node.element.style.transform = translationTo(place)
    // A caption stays inside the picture.
    node.element.style.setProperty('--shift', `clamp(${-place.x}px, -50%, ${this.#ring.width - place.x}px - 100%)`)
  }

  #showLinks({ links, isPreview }) {
    const ring = this.#ring, walls = ring.walls.map(points => points.map(({ x, y }) => `${x},${y}`).join(' '))
    this.#lines.replaceChildren(
      ...links.map(link => this.#link(link)),
      ...walls.map(points => this.#clickable(
        svgOf('g', { class: classesOf('wall', { preview: isPreview }) }, svgOf('polyline', { points }), svgOf('polyline', { points, class: 'reach' })),
        event => this.#actions.wall(event))))
  }

  /** Shows the label of each side, and the clients at their nodes. A client without room is still in the list of calls. */
  #showLabels({ sides, clients }, fixed) {
    const ring = this.#ring, before = this.#space
    this.#space = new FreeSpace(ring)
    this.#space.taken.push(...fixed)
    this.#labels.replaceChildren()
    const place = (element, cost) => {
      this.#labels.append(element)
      const area = this.#space.take(element, cost)
      if (area) element.style = `left: ${area.x}px; top: ${area.y}px`
      else element.className = 'unseen'
    }
    for (const { nodes, tally, shortTally, spoken, verdict, isStuck } of sides) {
      const lines = (ring.width < 36 * ring.em ? shortTally : tally).map(line => htmlOf('span', 'tally', line))
      for (const line of lines) line.setAttribute('aria-hidden', true)
      const label = htmlOf('p', classesOf('side', { stuck: isStuck }),
        htmlOf('span', 'unseen', `The side of ${nodes.join(', ')}: ${spoken}. `), htmlOf('b', '', verdict), ...lines)
      place(label, area => ring.sideCost(area, nodes))
    }
    for (const { node, request, look, answer } of clients) {
      const tag = htmlOf('p', `client ${look}`, htmlOf('small', '', node ? `client at ${node}` : 'client'), htmlOf('span', '', request), htmlOf('b', '', wordsWithin(answer, 10)))
      // A screen reader has the list of calls.
      tag.setAttribute('aria-hidden', true)
      place(tag, area => ring.tagCost(area, node))
    }
    // The messages need new ways around these.
    if (JSON.stringify(before?.taken) !== JSON.stringify(this.#space.taken)) this.#motion.clearMessages()
  }

  #link({ one, other, there, back, isInUse }) {
    const [start, end] = this.#ring.way(one, other), ends = { x1: start.x, y1: start.y, x2: end.x, y2: end.y }
    const signs = { cut: '✕', held: '‖' }, isCut = there === 'cut' || back === 'cut'
    const mark = (passage, share, arrow = '') => {
      const { x, y } = pointBetween(start, end, share)
      return signs[passage] && svgOf('text', { x, y, class: passage }, signs[passage] + arrow)
    }
    // A fault of one direction is marked near its sender.
    const marks = there === back ? [mark(there, .5)] : [mark(there, .2, ` ${one}→${other}`), mark(back, .8, ` ${other}→${one}`)]
    // A held direction needs no names: its messages wait beside the sign.
    for (const sign of marks) if (sign?.classList.contains('held')) sign.textContent = signs.held
    const classes = classesOf('link', { used: isInUse, cut: isCut })
    const link = svgOf('g', { class: classes, 'data-link': `${one}-${other}` }, svgOf('line', ends), svgOf('line', { ...ends, class: 'reach' }), ...marks)
    return this.#clickable(link, event => this.#actions.link(one, other, event))
  }

  #clickable(element, act) {
    if (this.#actions) element.onclick = act
    return element
  }
}

/** A node: a disc with its timer around it, and its role and a fact beside it. */
class NodeView {
  #name = htmlOf('b')
  #term = htmlOf('span')
  #caption = htmlOf('div', 'caption')
  #timer = new TimerView()
  #shown = ''

  /** Without `onClick`, the disc is no button. */
  constructor(onClick) {
    this.disc = htmlOf(onClick ? 'button' : 'div', 'disc', this.#name, ' ', this.#term)
    if (onClick) this.disc.onclick = onClick
    else this.disc.setAttribute('role', 'img')
    this.#caption.setAttribute('aria-hidden', true)
    this.element = htmlOf('div', 'node', this.#timer.element, this.disc, this.#caption)
  }

  show(card, options) {
    const shown = JSON.stringify([card, options])
    if (shown === this.#shown) return
    this.#shown = shown
    const { name, alias, look, ink, role, term, fact, spokenFact, tally, condition, isFactFault, missedTerm, linkMark } = card, { isSelected, isUpper, lines, isTiny } = options
    this.element.className = classesOf(`node ${look} ${ink}`, { selected: isSelected, upper: isUpper, held: condition })
    this.#name.replaceChildren(name, alias ? htmlOf('span', 'alias', ` ${alias}`) : '')
    setText(this.#term, term === undefined ? '' : isTiny ? `t${term}` : `term ${term}`)
    const roleLine = htmlOf('b', '', wordsWithin(role, 13))
    const factWords = tally ? `${tally.subject} ${wordsWithin(tally.marks, isTiny ? 0 : 18)}` : fact && wordsWithin(fact, isTiny ? 13 : 18)
    const factLine = (fact || condition) && htmlOf('span', classesOf('', { fault: isFactFault, tally }), factWords || condition)
    // In one line, a follower's fact says more than its role, and a candidate needs both.
    if (lines === 1 && look === 'candidate' && tally) roleLine.append(` ${tally.marks.at(-1)}`)
    const caption = lines > 1 ? [roleLine, factLine] : [look === 'follower' && factLine || roleLine]
    const missed = missedTerm && `hasn't heard of term ${missedTerm}`
    if (missed && lines > 1) caption[1] = htmlOf('span', 'fault', missed)
    if (linkMark) caption[0].append(htmlOf('span', 'fault', ` ${linkMark}`))
    this.#caption.replaceChildren(...caption.filter(Boolean))
    this.disc.setAttribute('aria-label', `${name} ${[alias, role[0], term && `term ${term}`, linkMark, condition, spokenFact, missed].filter(Boolean).join(', ')}`)
  }

  get captionWidth() { return this.#caption.offsetWidth }

  showTimer(timer) { this.#timer.show(timer) }
}
