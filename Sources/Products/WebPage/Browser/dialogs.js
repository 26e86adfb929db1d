// The list of all keys, links, and notes. Text from links is only ever shown as text.

const openDialog = () => document.querySelector('dialog[open]')

function showDialog(id) {
  openDialog()?.close()
  $(id).showModal()
  $(id).scrollTop = 0
  followState(state)
}

for (const dialog of document.querySelectorAll('dialog')) {
  dialog.querySelector('[data-close]').onclick = () => dialog.close()
  dialog.onclose = () => {
    if (!openDialog() && document.activeElement !== $('field')) focusScreen()
    followState(state)
  }
}

/** Shows a note. Returns whether the user has chosen its action. */
function showNote(title, text, action, script = '') {
  $('noteTitle').textContent = title
  $('noteText').textContent = text
  Object.assign($('noteScript'), { textContent: script, hidden: !script })
  $('noteAction').textContent = action
  $('noteAction').onclick = () => $('note').close('chosen')
  showDialog('note')
  $('note').returnValue = ''
  return new Promise(resolve => $('note').addEventListener('close', function finish() {
    // The end of the note before this one is reported late.
    if ($('note').open) return
    $('note').removeEventListener('close', finish)
    resolve($('note').returnValue === 'chosen')
  }))
}

/** The keys that only a terminal needs. */
const terminalKeys = ['A', 'N N', 'v', 'm', 'q', 'Ctrl-L']

function menuButton(button) {
  const element = make('button', make('kbd', button.name), make('span', button.effect))
  element.onclick = () => {
    $('menu').close()
    engine.send('close')
    pressButton(button)
  }
  return element
}

$('more').onclick = async () => {
  $('allKeys').replaceChildren(...(await engine.ask('keys')).flatMap(([title, buttons]) => {
    const list = make('div', ...buttons.filter(({ name }) => !terminalKeys.includes(name)).map(menuButton))
    list.className = 'keys'
    return [make('h3', title), list]
  }))
  showDialog('menu')
}
$('showLink').before(
  menuButton({ name: ':', effect: 'Type a command, such as set x 1.', action: 'command' }),
  menuButton({ name: '?', effect: 'Show the help: signs, keys and commands.', action: 'help' }))

// Links

/** The script as the user has edited it. It stays until the user empties it. */
let draft = ''

async function showShare() {
  if (state.work !== undefined) return wide.matches ? $('copyWork').focus() : showDialog('task')
  const isLesson = state.link.includes('&lesson=')
  $('scriptPart').hidden = $('playOwn').hidden = isLesson
  engine.send('date', new Date().toISOString())
  $('script').value = draft || state.isLesson && opened.script || await engine.ask('script', 'My script')
  showLink(isLesson ? state.link : await engine.ask('link', $('script').value))
  showDialog('share')
}

function showLink(answer) {
  $('link').value = answer.error ? '' : addressOf(answer)
  $('playOwn').disabled = $('copyLink').disabled = !!answer.error
  $('shareMessage').textContent = answer.error
    ?? (location.protocol === 'file:' ? 'This link works only on this device. For others, put raft-tui.html on a web host.' : '')
}

/** Copies text. Pages from plain HTTP have only the older way. */
async function copy(text) {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    document.oncopy = event => {
      event.clipboardData.setData('text/plain', text)
      event.preventDefault()
    }
    const isCopied = document.execCommand('copy')
    document.oncopy = null
    return isCopied
  }
}

/** Offers a file. A page can't see whether the browser has saved it. */
function download([name, text]) {
  const href = URL.createObjectURL(new Blob([text], { type: 'application/octet-stream' }))
  Object.assign(make('a'), { href, download: name.match(/([^/]*)\/*$/)[1] }).click()
  setTimeout(() => URL.revokeObjectURL(href), 60_000)
}

/** A frame may drop downloads without a word, so it also shows the file's text. */
async function offerFile([name, text]) {
  download([name, text])
  if (!isFramed) return
  const advice = `This frame may block downloads. If no file arrives, copy this text into a file named ${name}, or open the page in its own tab.`
  if (await showNote('Did the file arrive?', advice, 'Copy the text', text) && !await copy(text)) {
    showNote('The browser refuses to copy', 'Select this text, and copy it yourself.', 'Close', text)
  }
}

$('showLink').onclick = showShare
$('script').oninput = async ({ target }) => showLink(await engine.ask('link', draft = target.value))
$('copyLink').onclick = async () => {
  $('link').select()
  $('shareMessage').textContent = await copy($('link').value) ? 'Copied.' : 'The browser refuses to copy: copy the selected link.'
}
$('playOwn').onclick = () => visit($('link').value.split('#')[1], { isOwn: true })
