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

  show(messages, ring, em) {
    const isStill = prefersStillness.matches, before = this.#shown, waiting = new Map()
    // Of two labels that would cover each other on a link, the later one is shown.
    const isCovered = one => one.words && one.progress === 'travelling' && messages.some(other =>
      other.words && other.progress === one.progress && other.from === one.from && other.to === one.to
      && Number(other.number) > Number(one.number) && Math.abs(other.share - one.share) < 400)
    const spaced = messages.map(message => isCovered(message) ? { ...message, words: undefined } : message)
    const detailed = spaced.find(({ detail, words, progress }) => detail && words && ['travelling', 'held'].includes(progress))
    this.#shown = new Map()
    const labels = new Set()
    for (let message of spaced) {
      // Labels overlap in a small ring and at a wall. There, only the first of a node's identical messages gets a label.
      const label = message.from + message.words, isRepeat = labels.has(label) && message.progress !== 'held'
      labels.add(label)
      if (isRepeat && (ring.radius < 2.2 * em || message.progress === 'blocked')) message = { ...message, words: undefined }
      const { number, from, to, words, progress, share, time, count } = message
      // Without motion, heartbeats would only flash.
      if (!ring.places.has(from) || !ring.places.has(to) || isStill && time && !words) continue
      const place = progress === 'held' ? waiting.get(from + to) ?? 0 : 0
      if (progress === 'held') waiting.set(from + to, place + 1)
      const isLost = ['dropped', 'undeliverable'].includes(progress) || progress === 'blocked' && share >= 1000
      const detail = message === detailed && ring.captionLines > 1 ? message.detail : ''
      const key = [number, !words, progress, isLost, count, place, detail].join()
      const shown = before.get(key) ?? this.#add(message, { isLost, place, detail }, ring, em)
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
  }

  #add({ from, to, words, isAnswer, ink, progress, count }, { isLost, place, detail }, ring, em) {
    const way = ring.way(from, to, words ? .5 * em : .35 * em), length = Math.hypot(way[1].x - way[0].x, way[1].y - way[0].y)
    const text = words && (progress === 'held' ? '‖ ' : isLost ? '✕ ' : '')
      + wordsWithin(words, Math.max(9, Math.min(20, length / (.75 * em)))) + (count > 1 ? ` ×${count}` : '')
    const body = htmlOf('span', '', text || isLost && '✕', detail && htmlOf('small', '', detail))
    const element = htmlOf('div', classesOf(`message ${ink}`, { dot: !words, answer: isAnswer, lost: isLost, undeliverable: progress === 'undeliverable' }), body)
    // A label keeps away from both nodes, so that it covers neither.
    const inset = words ? Math.min(.3, 1.6 * em / length) : 0
    const [first, last] = {
      travelling: [inset, 1 - inset], undeliverable: [1 - inset, 1 - inset], dropped: [.5, .5],
      held: Array(2).fill(Math.min(.8, (words ? .42 : .3) + .24 * place)), blocked: [0, Math.max(0, (ring.shareAtWall(way) ?? .5) - (words ? 2 : 1) * em / length)],
    }[progress]
    this.#element.append(element)
    const animation = element.animate([first, last].map(share => ({ transform: translationTo(pointBetween(...way, share)) })), wholeWay)
    return { element, animation }
  }
}
