// Keys, buttons, the text field, taps and swipes.

const keyNames = {
  ' ': 'Space', Escape: 'Esc', PageUp: 'Page Up', PageDown: 'Page Down', ArrowLeft: 'Left', ArrowRight: 'Right',
  ArrowUp: 'Up', ArrowDown: 'Down', Home: 'Home', End: 'End', Enter: 'Enter', Tab: 'Tab', Backspace: 'Backspace', Delete: 'Delete',
}
let lastKey

/** True while buttons replace the keys of the last line. */
const hasHands = () => document.body.classList.contains('hands')

/** Sends keys: those of a button as 'key', and those of a keyboard as 'typed', because their timing matters. */
function sendKeys(request, keys) {
  if (hasSelection() && document.activeElement !== $('field')) getSelection().removeAllRanges()
  if (keys.includes('Enter')) engine.send('date', new Date().toISOString())
  for (const key of keys) engine.send(request, key)
}
const press = (...keys) => sendKeys('key', keys)

/** Returns the dashboard's name for a key; nothing if the key belongs to the browser, such as Ctrl-C or Alt-Left. */
function nameOf(event) {
  const { key, ctrlKey, altKey, metaKey, shiftKey, target } = event, isLetter = [...key].length === 1
  if (metaKey || event.isComposing) return
  if (target === $('field')) {
    return ['Enter', 'Escape', 'ArrowUp', 'ArrowDown', 'PageUp', 'PageDown', 'Tab'].includes(key) && !shiftKey && keyNames[key]
  }
  // Many keyboards need AltGr or Option for [ ] and |.
  if (altKey) return isLetter && !/[a-z0-9]/i.test(key) && key
  if (ctrlKey) return state.typed && /^[aeku]$/.test(key) && `Ctrl-${key}`
  if (target.closest('button') && ['Enter', ' ', 'Tab'].includes(key)) return
  // Tab changes the pane. After Esc it leaves the screen, so that a keyboard isn't trapped there.
  if (key === 'Tab') return target === $('screen') && lastKey !== 'Escape' && (shiftKey ? 'Shift-Tab' : 'Tab')
  return keyNames[key] ?? (isLetter && key)
}

addEventListener('keydown', event => {
  if (openDialog() || event.target.closest?.('#side') || !event.key || event.key === 'Shift') return
  const name = nameOf(event)
  lastKey = event.key
  if (!name) return
  event.preventDefault()
  if (event.target !== $('field')) $('screen').focus()
  sendKeys('typed', [name])
})

addEventListener('paste', event => {
  const text = event.clipboardData.getData('text')
  if (openDialog() || event.target.closest?.('#side') || event.target === $('field') && !text.includes('\n')) return
  event.preventDefault()
  engine.send('paste', text)
})

// Buttons

function pressButton({ keys }) {
  // A phone opens its keyboard only within the tap itself.
  if (hasHands() && !state.typed && [':', '/'].includes(keys[0])) {
    Object.assign($('field'), { hidden: false, value: '' }).focus()
  }
  press(...keys)
}

/** A button that stays in its place is changed, not replaced, so that it keeps the focus and a finger that is on it. */
function showButtons() {
  const wanted = hasHands() ? state.buttons : [], shown = $('buttons').children
  while (shown.length > wanted.length + 1) $('more').previousSibling.remove()
  while (shown.length < wanted.length + 1) $('more').before(make('button', make('b'), ' ', make('small')))
  wanted.forEach((button, index) => {
    const element = shown[index]
    element.onclick = () => pressButton(button)
    // Guesses fill a row of their own, so that the other buttons stay in their places.
    const guesses = state.typed ? 0 : wanted.filter(({ name }) => !name).length
    element.style.flexBasis = guesses && !button.name ? `calc(${100 / guesses}% - 4px)` : ''
    if (element.textContent === `${button.effect} ${button.name}`) return
    element.firstChild.textContent = button.effect
    element.lastChild.textContent = button.name
    $('buttons').scrollLeft = 0
  })
}
// A button must not take the focus from the field, or the phone's keyboard closes.
$('buttons').onmousedown = event => event.preventDefault()

/** Shows the line that is being typed. */
function showField() {
  const field = $('field'), typed = hasHands() && state.typed
  if (!typed && document.activeElement === field) $('screen').focus()
  field.hidden = !typed
  document.body.classList.toggle('typing', !!typed)
  if (!typed) return
  field.placeholder = field.ariaLabel = typed.purpose
  if (field.value !== typed.text) field.value = typed.text
}
$('field').oninput = ({ target }) => engine.send('line', target.value)

// Pointers

/** The distance in pixels from which a movement is no tap, and the one from which it is a swipe. */
const tapMax = 10, swipeMin = 50
/** The pointer's first event, and the height up to which its movement has scrolled. */
let stroke, wheelRest = 0

/** Scrolls by whole notches of three rows. Returns the pixels that are left over. */
function scrollRows(event, pixels) {
  const notch = 3 * cell.height / cell.ratio
  for (let rest = Math.abs(pixels); rest >= notch; rest -= notch) engine.send(`wheel ${cellAt(event)} ${Math.sign(pixels)}`)
  return pixels % notch
}

// A second finger makes a pinch of it.
$('screen').onpointerdown = event => {
  stroke = cell && event.isPrimary && event.button === 0 && !hasSelection() ? { start: event, y: event.clientY } : null
  // A laptop with a touch screen gets buttons at the first touch.
  if (event.pointerType === 'touch') wasTouched = true
}
$('screen').onpointercancel = () => { stroke = null }
const swipesTurnPages = () => state.isLesson && !state.isOpen
$('screen').onpointermove = event => {
  if (!stroke || event.pointerType === 'mouse' || swipesTurnPages()) return
  stroke.y = event.clientY + scrollRows(stroke.start, stroke.y - event.clientY)
}
$('screen').onpointerup = event => {
  if (!stroke || hasSelection()) return
  const across = event.clientX - stroke.start.clientX, down = event.clientY - stroke.start.clientY
  const swipe = Math.abs(across) > Math.abs(down) ? across : swipesTurnPages() ? down : 0
  if (Math.hypot(across, down) < tapMax) engine.send(`tap ${cellAt(event)}`)
  else if (event.pointerType !== 'mouse' && Math.abs(swipe) > swipeMin) press(swipe < 0 ? 'Page Down' : 'Page Up')
  stroke = null
  if (wasTouched && !hasHands()) fit()
}
$('screen').addEventListener('wheel', event => {
  if (cell && !event.ctrlKey) wheelRest = scrollRows(event, wheelRest + event.deltaY)
}, { passive: true })
