// The buttons, the clock and the timeline, as `Controls+JSON.swift` encodes them; and the actions on a node or a link.

/** The latest JSON of each part. */
const controls = {}
const capitalized = text => text[0].toUpperCase() + text.slice(1)

function pressButton({ action, line }) {
  // A phone opens its keyboard only within the tap itself.
  if (!state.typed && ['console', 'command', 'filter'].includes(action)) Object.assign($('field'), { hidden: false, value: '' }).focus()
  if (line) engine.send('command', line)
  else if (action) trigger(action)
}

/** Changes a button in its place, so that it keeps the focus and a finger that is on it. A disabled one would lose the focus. */
function showButton(element, button, text = button.name || button.line ? capitalized(button.effect) : button.effect) {
  setText(element, text)
  element.classList.toggle('primary', button.isPrimary)
  element.title = button.name && `${capitalized(button.effect)} (key: ${button.name})`
  element.setAttribute('aria-disabled', !button.isEnabled)
  element.onclick = () => button.isEnabled && pressButton(button)
}

function showButtons(parent, buttons) {
  while (parent.children.length > buttons.length) parent.lastChild.remove()
  while (parent.children.length < buttons.length) parent.append(make('button'))
  buttons.forEach((button, index) => showButton(parent.children[index], button))
}

function showControls(changes) {
  const { theme, views, buttons, clock, ruler, status } = Object.assign(controls, changes)
  if ('theme' in changes) document.documentElement.dataset.theme = theme
  if ('views' in changes) showViews(views)
  if ('buttons' in changes) showButtons($('buttons'), buttons)
  if ('lensButtons' in changes) showButtons($('lensButtons'), controls.lensButtons)
  if ('clock' in changes) showClock(clock)
  if ('console' in changes) showConsole(controls.console)
  if ('ruler' in changes) showRuler(ruler)
  if (['lessons', 'chosenLesson', 'questions', 'report'].some(name => name in changes)) showLists()
  if ('status' in changes) {
    setText($('status'), status.text)
    $('status').className = classesOf('', { trouble: status.isTrouble, advice: status.isAdvice })
  }
}

function showViews(views) {
  const open = view => {
    engine.send('close')
    pressButton(view)
  }
  showButtons($('views'), views)
  views.forEach((view, index) => {
    $('views').children[index].onclick = () => open(view)
    $('views').children[index].setAttribute('aria-pressed', view.isPrimary)
  })
  $('viewChoice').replaceChildren(...views.map(view => new Option(capitalized(view.effect), '', false, view.isPrimary)))
  $('viewChoice').onchange = ({ target }) => {
    open(views[target.selectedIndex])
    focusScreen()
  }
}

function showClock({ buttons: [freeze, slower, faster, earlier, later, now, again], speed }) {
  // While a saved session is being restored, the clock has no actions.
  if (!freeze) return
  for (const [id, button] of Object.entries({ freeze, now, again })) showButton($(id), button)
  for (const [id, button] of Object.entries({ slower, faster, earlier, later })) {
    showButton($(id), button, $(id).textContent)
    $(id).setAttribute('aria-label', capitalized(button.effect))
  }
  setText($('speed'), `speed ${speed}`)
  document.body.classList.toggle('past', now.isEnabled)
}

// The timeline

let isDragging = false

function showRuler(ruler) {
  $('timeline').style.visibility = ruler ? '' : 'hidden'
  if (!ruler) return
  const { places, place, bands, marks } = ruler, percent = place => `${100 * place / (places - 1)}%`
  $('moment').max = places - 1
  if (!isDragging) $('moment').value = place
  $('marks').replaceChildren(
    ...bands.map(({ place, ink }) => Object.assign(htmlOf('i', ink), { style: `left: ${percent(place)}` })),
    ...marks.map(({ place, sign }) => Object.assign(htmlOf('b', 'trouble', sign), { style: `left: ${percent(place)}` })))
}
$('moment').oninput = ({ target }) => engine.send(`moment ${target.value}`)
$('moment').onpointerdown = () => { isDragging = true }
for (const end of ['pointerup', 'pointercancel']) addEventListener(end, () => { isDragging = false })

// The actions on a node, a link, a wall or a message

/** The element that gets the focus back when the actions close. */
let actionsOpener
/** True while time stands still for the actions on a message. */
let isHoldingTime = false

function showActions(title, buttons, { left, right = left, top }, lines) {
  const menu = $('actions')
  actionsOpener = document.activeElement
  menu.setAttribute('aria-label', title)
  menu.replaceChildren(make('b', title), lines ? make('pre', lines.join('\n')) : '', ...buttons.map(button => {
    const element = make('button')
    showButton(element, button)
    element.addEventListener('click', closeActions)
    return element
  }))
  menu.hidden = false
  const { offsetWidth: width, offsetHeight: height } = menu, within = (value, most) => `${Math.max(4, Math.min(value, most - 4))}px`
  menu.style.left = within(right + 12 + width < innerWidth ? right + 12 : left - 12 - width, innerWidth - width)
  menu.style.top = within(top - 24, innerHeight - height)
  menu.focus({ preventScroll: true })
  followState(state)
}

function closeActions() {
  if (isHoldingTime) engine.send('hidden', document.hidden)
  isHoldingTime = false
  if ($('actions').hidden) return
  const hadFocus = $('actions').contains(document.activeElement)
  $('actions').hidden = true
  if (hadFocus) actionsOpener?.focus({ preventScroll: true })
  followState(state)
}
addEventListener('resize', closeActions)

// A click does one thing. One that closes the actions doesn't also answer a question or leave the present, and one that
// opens them doesn't press the action that appears under the pointer.
let lastPress = {}
addEventListener('pointerdown', ({ target }) => {
  const isInside = !!target.closest?.('#actions')
  lastPress = { isInside, isSpent: !!target.closest?.('.message') || !$('actions').hidden && !!target.closest?.('#scene') && !target.closest('.disc') }
  if (!isInside) closeActions()
}, true)
addEventListener('click', event => {
  const isSlip = event.target.closest?.('#actions') ? !lastPress.isInside || event.detail > 1 : lastPress.isSpent
  if (event.detail && isSlip) event.stopPropagation()
}, true)

const numberOf = node => node.slice(1)
const placeOf = ({ clientX, clientY }) => ({ left: clientX, top: clientY })

/** The clicks in the scene. */
const sceneActions = {
  entry: (node, offset) => engine.send(`entry ${node} ${offset}`),
  logs: text => engine.send('logs', text),
  select: node => engine.send(`node ${numberOf(node)}`),
  async node(node, { currentTarget: disc, detail: clicks }) {
    endWelcome()
    sceneActions.select(node)
    if (state.isOpen) return
    showActions(node, await engine.ask('actions'), disc.getBoundingClientRect())
    if (!clicks) $('actions').querySelector('button')?.focus({ preventScroll: true })
  },
  async link(one, other, event) {
    endWelcome()
    if (!state.isOpen) showActions(`The link ${one}–${other}`, await engine.ask(`actions ${numberOf(one)} ${numberOf(other)}`), placeOf(event))
  },
  async wall(event) {
    if (!state.isOpen) showActions('The partition', await engine.ask('wallActions'), placeOf(event))
  },
  async message(number, event) {
    if (state.isOpen) return
    // Otherwise the message would arrive before the user has read it.
    isHoldingTime = true
    engine.send('hidden', true)
    const message = await engine.ask('message', number)
    if (!message || !isHoldingTime) return closeActions()
    for (const animation of $('scene').getAnimations({ subtree: true })) if (animation.constructor === Animation) animation.pause()
    showActions(message.title, message.buttons, placeOf(event), message.lines)
  },
  pane: pane => lastPress.isSpent || sceneActions.enlarge(pane),
  enlarge(pane) {
    if (state.isOpen && !controls.console) return
    endWelcome()
    engine.send('close')
    trigger(`enlarge-${pane}`)
    focusScreen()
  },
  choice: number => engine.send(`choice ${number}`),
  event: index => engine.send(`event ${index}`),
  lostFocus: () => ($('buttons').querySelector('.primary') ?? $('screen')).focus({ preventScroll: true }),
}
