// The dashboard for screen readers.

const spokenMax = 200
let spokenTimer

function addLines(list, texts) {
  list.append(...texts.slice(-spokenMax).map(text => make('p', text)))
  while (list.children.length > spokenMax) list.firstChild.remove()
}

/** Announces new lines of the history and what is true now, and the notice, the lesson's text and the chosen line where they have changed. */
function speak(before) {
  // The cluster on the start page is only a decoration.
  const now = state.now && state.now !== before.now ? [`Now: ${state.now}`] : []
  if (!document.body.matches('.welcome')) addLines($('events'), [...state.events, ...now])
  const parts = ({ lesson, chosen, notice, typed }) =>
    [lesson, chosen, notice, typed && `Type ${typed.purpose}.`]
  const news = parts(state).filter((text, index) => text && text !== parts(before)[index])
  if (news.length) $('announcement').replaceChildren(...news.map(text => make('p', text)))
  // A scene is real text, but the terminal's cells are a drawing.
  $('spokenScreen').hidden = !showsCells()
  if (showsCells()) spokenTimer ??= setTimeout(showSpokenScreen, 1000)
}

/** Only lines that have changed are replaced, so that a screen reader keeps its place. */
async function showSpokenScreen() {
  spokenTimer = null
  const lines = await engine.ask('spoken') ?? [], shown = $('spoken').children
  while (shown.length > lines.length) $('spoken').lastChild.remove()
  lines.forEach((text, index) => {
    if (!shown[index]) $('spoken').append(make('p', text))
    else if (shown[index].textContent !== text) shown[index].textContent = text
  })
}

$('announces').onchange = ({ target }) => $('events').setAttribute('aria-live', target.checked ? 'polite' : 'off')
