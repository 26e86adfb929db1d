// Opens the link in the address, and keeps the page in step with the dashboard and the device.

const light = matchMedia('(prefers-color-scheme: light)')
/** The script and the task of the open link, and whether the user has written it. */
let opened = {}
const scene = new SceneView($('scene'), sceneActions)

async function openLink(link, { isOwn = false, play } = {}) {
  engine?.end()
  openDialog()?.close()
  state = {}
  closeActions()
  try { engine = new Engine(showFrame, showFailure) } catch (error) { return showFailure(String(error)) }
  const started = engine, contents = await engine.ask('inspect', link)
  endLoading()
  if (link !== 'v1' || play) endWelcome()
  if (contents.error || contents.script !== undefined && !isOwn) {
    const isWanted = contents.error
      ? await showNote("This link doesn't work", `${contents.error[0].toUpperCase()}${contents.error.slice(1)}.`, 'Open a cluster')
      : await showNote('A script from somebody else',
        'Its words are not those of raft-tui. It can only play on simulated nodes in this page, and you can stop it at any moment.',
        'Start it', contents.script)
    if (engine !== started) return
    if (contents.error || !isWanted) return visit('v1')
  }
  opened = { ...contents, isOwn }
  showBanner(link)
  if (play) engine.send('resume', play)
  engine.send(`open ${measure()}`, [link, ...keptProgress.read()].join('\n'))
  followSystem()
  engine.send('hidden', document.hidden)
  // In a frame, the page around it keeps the focus.
  if (!document.body.matches('.welcome') && (!isFramed || document.hasFocus())) focusScreen()
  if (opened.task) openTask()
}

function showFrame(frame, isLatest) {
  showControls(frame.controls)
  if (showsCells() !== !!frame.cells) showCells(!!frame.cells)
  if (frame.cells) paint(frame.cells)
  else scene.show(frame.scene)
  if (!frame.state) return
  const before = state
  state = frame.state
  speak(before)
  ownPlay.saveSoon()
  if (state.link !== before.link) followLink()
  document.body.classList.add('ready')
  document.body.classList.toggle('inLesson', state.isLesson)
  document.body.classList.toggle('beginner', !!scene.parts.step?.unexplained && !showsCells() && !scene.parts.lens)
  document.body.classList.toggle('open', state.isOpen)
  document.body.classList.toggle('inLens', !!scene.parts.lens)
  $('leavePane').hidden = !state.isInPane || state.isOpen
  showPlace()
  showWork(before, isLatest)
  showGoals()
  if (isLatest) showField()
  if (isLatest || state.link !== before.link) followState(before)
  if (state.copied) copy(state.copied)
  if (state.wantsLink) showShare()
  state.files.forEach(offerFile)
  keptProgress.add(state.progress)
  if (!before.link && chosenWay) chooseWay(chosenWay)
  chosenWay = null
}

/** Changes between the scene and the terminal's cells. */
function showCells(isOn) {
  $('grid').hidden = !isOn
  $('scene').hidden = isOn
  $('screen').tabIndex = isOn ? 0 : -1
  document.body.classList.toggle('cells', isOn)
  const description = { role: 'application', 'aria-label': 'The details. Press question mark for help. Escape and then Tab leaves them.' }
  for (const [name, value] of Object.entries(description)) isOn ? $('screen').setAttribute(name, value) : $('screen').removeAttribute(name)
}

/** Shows everything that depends on the link. */
function followLink() {
  followTask()
  showBanner(state.link ?? '')
  Object.assign($('ownTab'), { hidden: !isFramed, href: addressOf(state.link ?? 'v1') })
}

function showBanner(link) {
  const isScript = link.includes('&script='), lesson = link.match(/&lesson=([\w-]+)/)?.[1]
  const title = lesson ? `${lesson} – raft-tui` : 'raft-tui'
  const task = opened.task && `${opened.isForeign ? 'A task from somebody else: ' : ''}${opened.task.title}`
  const text = task || (!isScript ? '' : opened.isOwn ? 'Your script' : 'A script from somebody else')
  if (document.title !== title) document.title = title
  if ($('bannerText').textContent !== text) $('bannerText').textContent = text
  $('banner').hidden = !text || !!lesson
  $('stop').hidden = !isScript || !!task
}

/** Adapts the terminal's cells to the window. A scene does that by itself. */
function fit() {
  engine?.send(`size ${measure()}`)
}

/** Keeps the picture sharp when the window moves to another display. */
function followDisplay() {
  matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener('change', () => {
    fit()
    followDisplay()
  }, { once: true })
}

function followSystem() {
  const theme = light.matches ? 'light' : 'dark'
  document.documentElement.dataset.theme = theme
  engine?.send('theme', theme)
}

/** iOS lays its keyboard over the page instead of shrinking it. A pinch must not change the layout. */
function followKeyboard() {
  const { scale, height, offsetTop } = visualViewport, isZoomed = scale > 1.01, isCovered = !isZoomed && height < innerHeight - 1
  document.body.classList.toggle('zoomed', isZoomed)
  Object.assign(document.body.style, { top: isCovered ? `${offsetTop}px` : '', height: isCovered ? `${height}px` : '' })
}

$('leavePane').onclick = () => {
  trigger('picture')
  focusScreen()
}
$('stop').onclick = () => visit('v1')
light.onchange = followSystem
fingers.onchange = fit
visualViewport.onresize = visualViewport.onscroll = followKeyboard
document.addEventListener('visibilitychange', () => engine?.send('hidden', document.hidden))
$('canvas').addEventListener('contextrestored', fit)
followDisplay()
followSystem()
beginWelcome()
// The program follows this script in the file.
addEventListener('DOMContentLoaded', () => {
  if (!$('progress')) return showFailure('the program is cut off')
  if (!self.WebAssembly || !self.DecompressionStream) return showFailure('')
  currentLink = linkInAddress()
  const isReturn = ['reload', 'back_forward'].includes(performance.getEntriesByType('navigation')[0]?.type)
  openLink(currentLink, { play: isReturn && ownPlay.read(currentLink) })
  new ResizeObserver(fit).observe($('screen'))
})
