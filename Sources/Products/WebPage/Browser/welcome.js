// The first thing on the page: what this is, the two ways to begin, and what to do if the cluster can't run.

/** The way that the user has chosen while the program was still arriving. */
let chosenWay

/** Only the bare address asks. A link already says what to open. */
function beginWelcome() {
  const isBare = !location.hash.slice(1)
  $('advice').hidden = true
  $('ways').hidden = !isBare
  document.body.classList.toggle('welcome', isBare)
  document.body.classList.toggle('framed', isFramed)
}

function endWelcome() { document.body.classList.remove('welcome') }

function chooseWay(way) {
  if (!state.link) {
    chosenWay = way
    $('ways').hidden = true
    return
  }
  endWelcome()
  way()
}
$('learn').onclick = () => chooseWay(learn)
$('play').onclick = () => chooseWay(focusScreen)

/** Replaces the plain page by the dashboard. */
function endLoading() {
  document.body.classList.remove('loading')
  $('arriving').hidden = $('progress').hidden = $('failure').hidden = true
  $('top').hidden = document.querySelector('main').hidden = false
}

/** Returns a title and advice for the reason of a failure. */
function explanationOf(reason) {
  if (!self.WebAssembly) {
    return ['This browser has no WebAssembly',
      'On an iPhone, iPad or Mac, Lockdown Mode switches it off: exclude this site in the website settings of Safari. Or use another device.']
  }
  if (!self.DecompressionStream) return ['This browser is too old', 'Use iOS 16.4, Chrome 97, Firefox 113, or a later version.']
  if (/SecurityError|Content.Security|unsafe-eval|CSP/i.test(reason)) {
    return ["This site's policy doesn't let the page run",
      "Download the file, and open it on a computer. The site's owner can allow worker-src blob: and 'wasm-unsafe-eval'."]
  }
  // These are the errors of base 64 and of gzip.
  if (/InvalidCharacterError|TypeError/.test(reason)) return ['The download is cut off or damaged', 'Try again, or download the file once more.']
  return ['The cluster has stopped', `It has used too much memory, or raft-tui has a bug (${reason}).`]
}

/** The address stays as it is, so the next try opens the same link. */
function showFailure(reason) {
  engine?.end()
  state = {}
  openDialog()?.close()
  const [title, text] = explanationOf(reason)
  $('failureTitle').textContent = title
  $('failureText').textContent = text
  document.body.classList.add('loading')
  for (const element of document.querySelectorAll('#ways, #arriving, #progress, #top, #banner, #side, #actions, main')) element.hidden = true
  $('failure').hidden = false
}
$('retry').onclick = () => location.reload()
