// The lecturer's own phone: notes, the time, the votes so far, and the remote.

let startedAt = null

$('askLectern').onclick = async () => {
  try {
    const {code} = await post('/lectern', {})
    $('lecternCode').textContent = `On the laptop, type  :presenter ${code}`
  } catch (refusal) {
    $('lecternCode').textContent = refusal.message
  }
}

function receiveLectern({view}) {
  $('lectern').hidden = !view
  document.body.classList.toggle('lectern', !!view)
  startedAt = view ? startedAt ?? Date.now() : null
  if (!view) return
  $('lecternCode').textContent = ''
  $('lecternHeading').textContent = view.heading
  $('lecternSentence').textContent = view.sentence
  $('lecternChoices').replaceChildren(...view.choices.map(text => make('p', text)))
  $('lecternNotes').replaceChildren(...view.notes.map(text => make('p', text)))
  $('lecternNext').textContent = view.next && `Next: ${view.next}`
  showTime()
}

function showTime() {
  if (startedAt === null) return
  const clock = new Date().toTimeString().slice(0, 5)
  $('lecternTime').textContent = `minute ${Math.floor((Date.now() - startedAt) / 60000)} · ${clock} · tap to count from 0`
}
setInterval(showTime, 5000)

$('lecternTime').onclick = () => {
  startedAt = Date.now()
  showTime()
}
for (const [id, isForward] of [['pageUp', false], ['pageDown', true]]) {
  $(id).onclick = () => post('/lectern', {isForward}).catch(refusal => { $('lecternNext').textContent = refusal.message })
}

// The student's own cluster

function receiveOwnCluster(offer) {
  $('ownCluster').hidden = !offer
  if (!offer) return
  $('ownCluster').href = `${room}/try?${offer.version}`
  $('ownCluster').textContent = `Try it yourself: a cluster of your own (${(offer.bytes / 1e6).toFixed(1)} MB)`
}
