// The keyboard, and the text field.

const keyNames = {
  ' ': 'Space', Escape: 'Esc', PageUp: 'Page Up', PageDown: 'Page Down', ArrowLeft: 'Left', ArrowRight: 'Right',
  ArrowUp: 'Up', ArrowDown: 'Down', Home: 'Home', End: 'End', Enter: 'Enter', Tab: 'Tab', Backspace: 'Backspace', Delete: 'Delete',
}
let lastKey

const showsCells = () => !$('grid').hidden
/** In a frame, taking the focus must not scroll the page around it. */
const focusScreen = () => $('screen').focus({ preventScroll: true })

/** Sends a button's 'action', a swipe's 'key', or a key that was 'typed', whose timing matters. */
function sendInput(request, name) {
  if (hasSelection() && document.activeElement !== $('field')) getSelection().removeAllRanges()
  if (['Enter', 'accept'].includes(name)) engine.send('date', new Date().toISOString())
  engine.send(request, name)
}
const trigger = action => sendInput('action', action)

/** Returns the dashboard's name for a key; nothing if the key belongs to the browser, such as Ctrl-C or Alt-Left. */
function nameOf(event) {
  const { key, ctrlKey, altKey, metaKey, shiftKey, target } = event, isLetter = [...key].length === 1
  if (metaKey || event.isComposing) return
  // With a selection, Ctrl-C copies it.
  if (ctrlKey && key === 'c') return state.typed && !hasSelection() && $('field').selectionStart === $('field').selectionEnd && 'Ctrl-C'
  if (ctrlKey && !altKey && key === 's') return controls.console && 'Ctrl-S'
  // In a line with text, these select its letters.
  if (shiftKey && !ctrlKey && !altKey && /^Arrow(Left|Right)$/.test(key)) return !(target === $('field') && target.value) && `Shift-${keyNames[key]}`
  if (target === $('field')) {
    if (key === 'End') return document.body.matches('.past') && key
    if (key === 'Backspace') return !target.value && key
    return ['Enter', 'Escape', 'ArrowUp', 'ArrowDown', 'PageUp', 'PageDown', 'Tab'].includes(key) && !shiftKey && keyNames[key]
  }
  // Many keyboards need AltGr or Option for [ ] and |.
  if (altKey) return isLetter && !/[a-z0-9]/i.test(key) && key
  if (ctrlKey) return state.typed && /^[aeku]$/.test(key) && `Ctrl-${key}`
  if (target.closest('button, a, #actions') && ['Enter', ' '].includes(key)) return
  // Among the terminal's cells, Tab changes the pane. After Esc it leaves them, so that a keyboard isn't trapped there.
  if (key === 'Tab') {
    return (state.typed || showsCells() && target === $('screen') && lastKey !== 'Escape') && (shiftKey ? 'Shift-Tab' : 'Tab')
  }
  return keyNames[key] ?? (isLetter && key)
}

/** Gives the field the prompt's keys of a shell. Returns false for other keys. */
function editsField({ key, ctrlKey, altKey, target }) {
  if (target !== $('field') || !ctrlKey || altKey || !/^[aeku]$/.test(key)) return false
  const { selectionStart: cursor, value: { length } } = target
  const [start, end] = { a: [0, 0], e: [length, length], k: [cursor, length], u: [0, cursor] }[key]
  target.setRangeText('', start, end, 'start')
  engine.send('line', target.value)
  return true
}

addEventListener('keydown', event => {
  if (!state.link || openDialog() || event.target.closest?.('#side, select') || !event.key || event.key === 'Shift') return
  if (event.key === 'Escape' && !$('actions').hidden) return closeActions()
  if (editsField(event)) return event.preventDefault()
  const name = nameOf(event)
  lastKey = event.key
  if (!name) return
  event.preventDefault()
  if (controls.console && name.startsWith('Page ') && !(state.isLesson && name === 'Page Down')) {
    return $('console').scrollBy(0, (name === 'Page Up' ? -.8 : .8) * $('console').clientHeight)
  }
  document.body.classList.add('keyboard')
  closeActions()
  endWelcome()
  // These keys may close the field. The next key can come before the dashboard's answer, and must not be lost there.
  if (event.target !== $('field') || !fingers.matches && ['Enter', 'Esc'].includes(name)) focusScreen()
  sendInput('typed', name)
})

// Ctrl-W deletes a word in a shell. A browser closes the tab instead, and a page can only ask first.
let isControlDown = false
for (const type of ['keydown', 'keyup', 'pointerdown']) addEventListener(type, event => { isControlDown = event.ctrlKey }, true)
addEventListener('beforeunload', event => { if (isControlDown && state.typed?.text) event.preventDefault() })

addEventListener('paste', event => {
  const text = event.clipboardData.getData('text')
  if (!state.link || openDialog() || event.target.closest?.('#side') || event.target === $('field') && !text.includes('\n')) return
  event.preventDefault()
  endWelcome()
  engine.send('paste', text)
})

/** Shows the line that is being typed. Call this only when the dashboard has handled all input, or letters would be lost. */
function showField() {
  const field = $('field'), { typed } = state
  if (!typed && document.activeElement === field) focusScreen()
  field.hidden = !typed
  document.body.classList.toggle('typing', !!typed)
  if (!typed) return
  field.placeholder = typed.purpose
  field.setAttribute('aria-label', typed.purpose)
  if (field.value !== typed.text) field.value = typed.text
  // On a phone, the focus would open the keyboard over the help.
  if (!fingers.matches && !openDialog() && !document.activeElement.closest('#side')) field.focus({ preventScroll: true })
}
$('field').oninput = ({ target }) => engine.send('line', target.value)
