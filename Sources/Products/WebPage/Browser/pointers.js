// Taps, swipes and the wheel on the terminal's cells, and swipes through a lesson.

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
  const isStroke = event.isPrimary && event.button === 0 && !hasSelection() && !event.target.closest('.plot, #lessons')
  stroke = isStroke ? { start: event, y: event.clientY } : null
}
$('screen').onpointercancel = () => { stroke = null }
$('screen').onpointermove = event => {
  if (!stroke || event.pointerType === 'mouse' || !showsCells()) return
  stroke.y = event.clientY + scrollRows(stroke.start, stroke.y - event.clientY)
}
$('screen').onpointerup = event => {
  if (!stroke || hasSelection()) return
  const across = event.clientX - stroke.start.clientX, down = event.clientY - stroke.start.clientY
  const isSwipe = event.pointerType !== 'mouse' && Math.abs(across) > Math.max(swipeMin, Math.abs(down))
  if (showsCells() && Math.hypot(across, down) < tapMax) engine.send(`tap ${cellAt(event)}`)
  else if (isSwipe && (showsCells() || state.isLesson)) sendInput('key', across < 0 ? 'Page Down' : 'Page Up')
  stroke = null
}
$('screen').addEventListener('wheel', event => {
  if (showsCells() && !event.ctrlKey) wheelRest = scrollRows(event, wheelRest + event.deltaY)
}, { passive: true })

// A click leaves the focus where keys work: in the field, whose keyboard would close on a phone, or on the screen.
addEventListener('mousedown', event => {
  if (!event.target.closest?.('#top button, #bar button, #screen button, #actions button, #ways button')) return
  event.preventDefault()
  if (document.activeElement !== $('field')) focusScreen()
})

// A double click's second half must not press what has taken the place of the first half's button.
let lastClicked
addEventListener('click', event => {
  const button = event.target.closest?.('#bar button, #screen button'), clicked = button && { button, text: button.textContent }
  const isSlip = event.detail > 1 && lastClicked && clicked && (lastClicked.button !== button || lastClicked.text !== clicked.text)
  lastClicked = clicked
  if (isSlip) return event.stopPropagation()
  if (!button || !state.isOpen && !state.isLesson) return
  // The timeline acts before there is a click.
  $('moment').style.pointerEvents = 'none'
  setTimeout(() => { $('moment').style.pointerEvents = '' }, 400)
}, true)
