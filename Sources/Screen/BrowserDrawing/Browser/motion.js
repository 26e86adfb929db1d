// Timers and messages. Each is an animation of a transform, which the browser plays without running a script or
// painting anything again. A scene only corrects its share and its speed.

const prefersStillness = matchMedia('(prefers-reduced-motion: reduce)')
/** The length of every animation. Its current time is the share of its way, in thousandths. */
const wholeWay = { duration: 1000, fill: 'both' }
/** The milliseconds by which an animation may be early or late. A correction can be seen as a jerk. */
const driftMax = 60

/** Sets an animation to a share of its way. The whole way takes `time` milliseconds; 0 stops it. */
function steer(animation, share, time) {
  const rate = time ? 1000 / time : 0, isOnCourse = Math.abs(animation.currentTime - share) <= driftMax * rate
  if (!rate) {
    if (animation.playState !== 'paused') animation.pause()
  } else if (animation.playbackRate !== rate) animation.playbackRate = rate
  if (!isOnCourse) animation.currentTime = share
  // At its end, an animation would begin again.
  if (rate && animation.playState === 'paused' && animation.currentTime < 1000) animation.play()
}

/** A ring that drains as an election timer or a lease runs out: two half rings, each turning behind its own window. */
class TimerView {
  #halves = [htmlOf('i'), htmlOf('i')]
  #animations
  element = htmlOf('div', 'timer', ...this.#halves.map(half => htmlOf('div', '', half)))

  constructor() { this.element.hidden = true }

  show(timer) {
    this.element.hidden = !timer
    if (!timer) {
      for (const animation of this.#animations ?? []) animation.cancel()
      this.#animations = null
      return
    }
    this.#animations ??= [[225, 45, 45], [45, 45, -135]].map((angles, index) =>
      this.#halves[index].animate(angles.map(angle => ({ transform: `rotate(${angle}deg)` })), wholeWay))
    const used = 1000 - timer.share
    for (const animation of this.#animations) {
      if (prefersStillness.matches) steer(animation, Math.floor(used / 250) * 250, 0)
      else steer(animation, used, timer.time)
    }
  }
}

/** The messages on their ways. */
class MotionView {
  #element = htmlOf('div', 'messages')
  /** The element and the animation of each message, by its number and its look. */
  #shown = new Map()
  #onPress
  #nextFrame = 0

  /** `onPress` gets the number of a message, and the pointer's event. */
  constructor(parent, onPress) {
    this.#onPress = onPress
    this.#element.setAttribute('aria-hidden', true)
    parent.append(this.#element)
  }

  clearMessages() {
    this.#element.replaceChildren()
    this.#shown.clear()
  }

  show(messages, ring, space) {
    const isStill = prefersStillness.matches, before = this.#shown, waiting = new Map()
    const detailed = messages.find(({ detail, words, progress }) => detail && words && ['travelling', 'held'].includes(progress))
    this.#shown = new Map()
    for (const message of messages) {
      const { number, from, to, words, progress, share, time, count } = message
      // Without motion, heartbeats would only flash.
      if (!ring.places.has(from) || !ring.places.has(to) || isStill && time && !words) continue
      const place = progress === 'held' ? waiting.get(from + to) ?? 0 : 0
      if (progress === 'held') waiting.set(from + to, place + 1)
      const isLost = ['dropped', 'undeliverable'].includes(progress) || progress === 'blocked' && share >= 1000
      const detail = message === detailed && ring.captionLines > 1 ? message.detail : ''
      const key = [number, words?.[0], words && !time && share, progress, isLost, count, place, detail, message.isChosen].join()
      const shown = before.get(key) ?? this.#add(message, { isLost, place, detail }, ring, space)
      before.delete(key)
      // A heartbeat that rushes by must not catch a click on its link.
      shown.element.classList.toggle('clickable', !!this.#onPress && (!!words || !time || time > 600))
      // A moving message is gone before the button is released.
      shown.element.onpointerdown = event => event.button || this.#onPress(number, event)
      this.#shown.set(key, shown)
      steer(shown.animation, isStill && time && progress === 'travelling' ? 500 : share, isStill ? 0 : time)
    }
    for (const { element, animation } of before.values()) {
      animation.cancel()
      element.remove()
    }
    this.#separateLabels()
  }

  /** Shows a label as a dot while it would touch a more important one. This repeats for each frame in which labels move. */
  #separateLabels() {
    cancelAnimationFrame(this.#nextFrame)
    const labels = [...this.#shown.values()].filter(({ size }) => size), taken = []
    for (const { element, animation, ends, size } of labels) {
      const area = { ...pointBetween(...ends, Math.min(1, animation.currentTime / 1000)), ...size }
      const isCrowded = taken.some(other => areTouching(area, other, 5))
      element.classList.toggle('dot', isCrowded)
      if (!isCrowded) taken.push(area)
    }
    if (labels.length > 1 && labels.some(({ animation }) => animation.playState === 'running')) {
      this.#nextFrame = requestAnimationFrame(() => this.#separateLabels())
    }
  }

  #add(message, { isLost, place, detail }, ring, space) {
    const { from, to, words, isAnswer, ink, progress } = message, { em } = ring
    const way = ring.way(from, to, .35 * em), length = Math.hypot(way[1].x - way[0].x, way[1].y - way[0].y)
    const flags = { answer: isAnswer, lost: isLost, undeliverable: progress === 'undeliverable', chosen: message.isChosen }
    const body = htmlOf('span'), element = htmlOf('div', classesOf(`message ${ink}`, flags), body)
    this.#element.append(element)
    const shares = {
      travelling: words ? [.2, .85] : [0, 1], undeliverable: [1, 1], dropped: [.5, .5],
      held: Array(2).fill(Math.min(.8, (words ? .42 : .3) + .24 * place)), blocked: [0, Math.max(0, (ring.shareAtWall(way) ?? .5) - (words ? 2 : 1) * em / length)],
    }[progress]
    // A label that stands still takes a place for itself. Where its link is short, any label may move beside it.
    const isResting = !message.time, here = shares[0] + (shares[1] - shares[0]) * message.share / 1000
    const resting = [...this.#shown.values()].filter(other => other.isResting && other.size).map(({ ends, size }) => ({ ...ends[0], ...size }))
    const stretch = size => [.35, -.35, 1, -1, 1.7, -1.7].reduce((found, aside) =>
      found ?? space.stretch(ring.way(from, to, aside * em), isResting ? [here, here] : shares, size, resting), undefined)
    const label = words && this.#fitLabel(body, message, isLost, detail, way, stretch)
    if (!label) {
      element.classList.add('dot')
      body.replaceChildren(isLost ? '✕' : '')
    }
    const ends = label?.ends ?? shares.map(share => pointBetween(...way, share))
    return { element, ends, isResting, size: label?.size, animation: element.animate(ends.map(end => ({ transform: translationTo(end) })), wholeWay) }
  }

  /** Fills `body` with the longest words that have room. Returns their size and the ends of their way; nothing if none have. */
  #fitLabel(body, { words, progress, count }, isLost, detail, [start, end], stretch) {
    const arrow = Object.assign(htmlOf('i', 'heading'), { style: `transform: rotate(${Math.atan2(end.y - start.y, end.x - start.x)}rad)` })
    const mark = isLost ? '✕ ' : '', waits = progress === 'held' && htmlOf('span', 'waits', ' waits')
    for (const [text, small] of [...detail ? [[words[0], detail]] : [], ...words.map(text => [text])]) {
      const line = [htmlOf('span', '', mark + text + (count > 1 ? ` ×${count}` : ''), waits), arrow]
      body.replaceChildren(htmlOf('b', '', ...end.x < start.x ? line.reverse() : line, small && htmlOf('small', '', small)))
      const size = { halfX: body.offsetWidth / 2, halfY: body.offsetHeight / 2 }, ends = stretch(size)
      if (ends) return { size, ends }
    }
  }
}
