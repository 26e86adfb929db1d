/**
 * Paints the parts of a scene, as `Scene+JSON.swift` encodes them, so that they fill an element. Swift has decided what
 * is shown. This code decides only where, and how large.
 *
 * `actions` gets the clicks: `node`, `link`, `wall`, `message`, `select`, `choice`, `event`, `entry`, `logs`, `pane` and `enlarge`; and
 * `lostFocus` when a button with the focus has gone. Without it, the scene is only watched.
 */
class SceneView {
  /** The latest JSON of each part. */
  parts = {}
  #root
  #actions
  #em = 16
  #step = htmlOf('section', 'step')
  #headline = htmlOf('div', 'headline')
  #lens = htmlOf('div', 'lens')
  #logs = htmlOf('div')
  #calls = htmlOf('div', 'calls')
  #history = htmlOf('ol', 'history')
  #legend = htmlOf('p', 'legend', ...[
    ['beat', 'heartbeat or request'], ['beat answer', 'answer'], ['clock', 'election timer'], ['stopped', 'timer held'],
    ['entry committed', 'known to be committed'], ['entry', 'not known yet'], ['noop', 'no-op: a new leader\'s empty entry'],
  ].map(([sign, words]) => htmlOf('span', `for-${sign.split(' ')[0]}`, htmlOf('i', sign), words)))
  #records = htmlOf('div', 'records', this.#logs, htmlOf('div', 'news', this.#history, this.#calls))
  #network
  #diagram = new DiagramView()
  #viewpoint
  #futures
  /** The sizes in pixels. They are measured when they change, because measuring for each frame is slow. */
  #area
  #recordsWidth = 0
  #shownLogs
  #heldLogs

  constructor(root, actions) {
    this.#root = root
    this.#actions = actions
    this.#network = new NetworkView(actions)
    this.#viewpoint = new ViewpointView(actions)
    this.#futures = new FuturesView(actions)
    this.#history.setAttribute('aria-label', 'History')
    this.#legend.setAttribute('aria-hidden', true)
    if (actions?.enlarge) this.#offerEnlarging()
    root.classList.add('scene')
    root.classList.toggle('usable', !!actions)
    root.append(this.#step, this.#headline, htmlOf('div', 'stage', this.#network.element, this.#lens, this.#records), this.#legend)
    // Painting may change sizes, which an observer must not do itself.
    const observer = new ResizeObserver(() => requestAnimationFrame(() => this.#fit()))
    for (const element of [root, this.#network.element, this.#lens]) observer.observe(element)
  }

  /** Lets a click open the enlarged logs or store. Keyboards and screen readers get two buttons. */
  #offerEnlarging() {
    const button = (pane, text) => Object.assign(htmlOf('button', 'enlarge', text), { onclick: () => this.#actions.enlarge(pane) })
    this.#logs.after(button('logs', 'Show every entry'), button('store', 'Show every key'))
    let press
    const release = ({ target }) => {
      if (press && !this.parts.lens) this.#actions.pane(target.closest('.store') ? 'store' : 'logs')
      press = null
    }
    addEventListener('pointerdown', event => { press = event.button === 0 && this.#logs.contains(event.target) ? event : null })
    // A mouse's click is lost if the table is replaced while the button is down. A finger that lifts may have swiped.
    this.#logs.onpointerup = event => { if (event.pointerType === 'mouse') release(event) }
    this.#logs.onclick = release
  }

  /** Shows the parts that have changed. */
  show(changes) {
    const wasPicture = !!this.parts.network, { step, headline, lens, network, motion, logs, calls, history } = Object.assign(this.parts, changes)
    if ('step' in changes) this.#showStep(step)
    if ('headline' in changes) this.#showHeadline(headline)
    if ('lens' in changes) this.#showLens(lens)
    this.#network.element.hidden = this.#legend.hidden = !network
    this.#records.hidden = !logs
    if (!this.#area || wasPicture !== !!network) return this.#fit()
    if (network && 'network' in changes) {
      this.#network.show(network, this.#area)
      this.#root.classList.toggle('holding', network.nodes.some(node => node.condition))
    }
    if (network && ('motion' in changes || 'network' in changes)) this.#network.move(motion)
    if (logs && 'logs' in changes) {
      this.#root.classList.toggle('crowded', logs.rows.length > 6)
      this.#root.classList.toggle('withNoop', logs.rows.some(row => row.cells.some(cell => cell?.words === 'no-op')))
      // While news is told, the table keeps the columns that it had before.
      if (logs.hold !== this.#shownLogs?.hold) this.#heldLogs = logs.hold && this.#shownLogs
      this.#shownLogs = logs
      this.#logs.replaceChildren(logTable(logs, this.#heldLogs, !step?.count && !logs.isBoard, this.#recordsWidth, this.#em, this.#root.matches('.low, .crowded')))
    }
    if ('calls' in changes) this.#calls.replaceChildren(...calls ? callList(calls) : [])
    if ('history' in changes) this.#history.replaceChildren(...history ? historyList(history, this.#actions) : [])
    if ('history' in changes || 'calls' in changes) this.#scrollHistory()
  }

  /** Brings the newest line into sight. Lines of a later moment get a third of a high list. */
  #scrollHistory() {
    const list = this.#history, newest = list.querySelector('.newest')
    if (!newest) return
    const below = newest.nextSibling && list.clientHeight > 8 * this.#em ? list.clientHeight / 3 : 0
    list.scrollTop = Math.min(newest.offsetTop, newest.offsetTop + newest.offsetHeight + below - list.clientHeight)
  }

  #fit() {
    const root = this.#root, { clientWidth: width, clientHeight: height } = root
    if (!width || !this.parts.headline) return
    const usual = parseFloat(getComputedStyle(document.documentElement).fontSize), isWide = width >= 480 && width > 1.05 * height
    const fitting = isWide ? Math.min(width / 62, height / 31) : Math.min(width / 26, height / 36)
    this.#em = Math.round(Math.max(.75 * usual, Math.min(1.75 * usual, fitting)))
    root.style.fontSize = `${this.#em}px`
    root.classList.toggle('wide', isWide)
    root.classList.toggle('low', height < (isWide ? 29 : 46) * this.#em)
    this.#area = { width: this.#network.element.clientWidth, height: this.#network.element.clientHeight, em: this.#em }
    this.#recordsWidth = this.#records.clientWidth
    const { step, ...sized } = this.parts
    this.show(sized)
  }

  #showStep(step) {
    this.#step.hidden = !step
    this.#step.classList.toggle('given', !!step?.hasGivenLogs)
    this.#root.classList.toggle('lesson', !!step?.count)
    if (step?.unexplained) this.#root.dataset.unexplained = step.unexplained.join(' ')
    else delete this.#root.dataset.unexplained
    if (!step) return
    const { title, number, count, text, choices, takesGuess, remark, isTrouble } = step
    const hadFocus = this.#step.contains(document.activeElement)
    const choice = ({ text, isRight, isGuess }, index) => {
      const element = htmlOf(takesGuess && this.#actions ? 'button' : 'p', classesOf('choice', { right: isRight, guess: isGuess }),
        htmlOf('b', isRight ? '' : 'digit', isRight ? '✓' : index + 1), ' ', text, isGuess && htmlOf('span', 'unseen', ' (your answer)'))
      if (takesGuess && this.#actions) element.onclick = () => this.#actions.choice(index + 1)
      return element
    }
    const bar = htmlOf('div', 'bar', Object.assign(htmlOf('i'), { style: `width: ${count ? 100 * number / count : 0}%` }))
    this.#step.replaceChildren(
      htmlOf('h2', '', htmlOf('span', '', title), ' ', count > 0 && bar, count > 0 && htmlOf('small', '', `${number} of ${count}`)),
      htmlOf('p', isTrouble ? 'text fault' : 'text', text), htmlOf('div', 'choices', ...choices.map(choice)), htmlOf('p', 'remark', remark))
    if (hadFocus) this.#actions?.lostFocus()
  }

  #showHeadline({ versions, isAlarming, alarms, notes }) {
    const sentence = htmlOf('p', isAlarming ? 'fault' : '')
    this.#headline.replaceChildren(sentence, ...alarms.map(text => htmlOf('b', '', text)), ...notes.map(text => htmlOf('b', 'note', text)))
    this.#headline.classList.toggle('alarming', isAlarming || alarms.join('').length > 14)
    this.#headline.hidden = !!this.parts.lens && !versions.length && !alarms.length
    // Each version is shorter than the one before. The letters get smaller before a claim is left out.
    const fit = () => versions.find(({ text, remark }) => {
      sentence.replaceChildren(text, ...remark ? [' ', htmlOf('small', '', remark)] : [])
      return sentence.offsetHeight <= this.#headline.clientHeight
    }) ?? versions.at(-1)
    let shown = fit()
    if (shown?.remark) {
      sentence.classList.add('dense')
      shown = fit()
    }
    if (shown?.remark) sentence.title = versions[0].text
    // A lesson has no room for the headline.
    this.#root.classList.toggle('namesCalls', !!shown?.hasCalls && sentence.offsetHeight > 0)
  }

  #showLens(lens) {
    const canEnlarge = !lens && !!this.#actions?.enlarge
    this.#records.classList.toggle('enlargeable', canEnlarge)
    this.#logs.title = canEnlarge ? 'Click to see every entry, or every key' : ''
    this.#lens.hidden = !lens
    this.#root.classList.toggle('withFutures', !!lens?.futures)
    this.#lens.classList.toggle('checked', !!lens?.checks)
    const kept = lens?.diagram ? this.#diagram : lens?.viewpoint ? this.#viewpoint : lens?.futures ? this.#futures : null
    if (!kept) return this.#lens.replaceChildren(!lens ? '' : lens.checks ? checkList(lens.checks) : htmlOf('p', 'lack', lens.lack))
    const isNew = this.#lens.firstChild !== kept.element
    if (isNew) this.#lens.replaceChildren(kept.element)
    kept.show(lens.diagram ?? lens.viewpoint ?? lens.futures, this.#em, isNew)
  }
}
