// A task: its text, the student's script, the check, and the ways to keep the script.

/** A wide window has room for the task beside the cluster. In a narrow one it is a dialog. */
const wide = matchMedia('(min-width: 1000px)')
let typingTimer

/** The script that this browser has kept for the open task. Private windows and some frames have no storage. */
const kept = {
  /** The kept script as this tab has last read or written it. */
  seen: null,
  /** The dashboard's script when it was last kept. Only a change of it is written. */
  own: null,
  /** The end of the key of the earlier scripts, such as those before a reset. */
  archive: ' earlier',
  get key() { return `raft-tui ${opened.task.link}` },
  read(suffix = '') { try { return localStorage.getItem(this.key + suffix) } catch { return null } },
  write(text, suffix = '') {
    try { localStorage.setItem(this.key + suffix, text) } catch { return false }
    return true
  },
  /** Passes the kept script to the dashboard if this tab hasn't seen it. Returns whether it has done so. */
  adopt({ isFromOtherTab }) {
    const text = this.read()
    if (text === null || text === this.seen) return false
    this.seen = this.own = text
    engine.send('archive', this.read(this.archive) ?? '')
    engine.send(`kept ${Number(isFromOtherTab)}`, text)
    return true
  },
}
addEventListener('storage', () => state.task && opened.task && kept.adopt({ isFromOtherTab: true }))

/** Shows the task of a link that was just opened, with the link's script or the one that was kept. */
async function openTask() {
  const { title, text, work, start, isExercise } = opened.task, earlier = kept.read(), started = engine
  $('taskTitle').textContent = title
  $('taskText').textContent = text.join('\n\n')
  $('homework').hidden = isExercise
  $('showTask').textContent = isExercise ? 'Exercise' : 'Task and script'
  $('verdict').textContent = $('workMessage').textContent = ''
  showKeeping(true)
  Object.assign(kept, { seen: null, own: start })
  if (!kept.adopt({ isFromOtherTab: false }) && work) engine.send('work', work)
  if (work && earlier !== null && work !== earlier && await showNote('Two scripts',
    'This browser has kept another script for this task. The one from the link replaces it:', 'Replace it', work)) {
    if (engine === started) engine.send('work', work)
  }
  if (engine === started && !wide.matches) showDialog('task')
}

/** Follows the dashboard into a task that was chosen in the course, and out of one. */
async function followTask() {
  const { link } = state, started = engine
  if (link === opened.task?.link) return
  opened.task = undefined
  if (!link?.includes('&task=')) return
  const { task } = await engine.ask('inspect', link)
  if (engine !== started || state.link !== link) return
  opened = { task }
  showBanner(link)
  openTask()
  if (kept.read() === null) showWork({}, true)
}

/** Follows the dashboard. The field stays as it is while the student types. */
function showWork(before, isLatest) {
  const isTask = state.work !== undefined && !!opened.task
  $('strip').hidden = !isTask || opened.task.isExercise
  $('side').hidden = !isTask || !wide.matches
  document.body.classList.toggle('inTask', isTask)
  document.body.classList.toggle('beside', !$('side').hidden)
  $('showTask').hidden = !isTask || wide.matches
  const place = wide.matches ? $('side') : $('task')
  if ($('work').parentNode !== place) place.append($('work'))
  if (!isTask || !isLatest) return
  $('workProblem').textContent = state.workProblem ?? ''
  if (typingTimer || $('workText').value === state.work && before.work !== undefined) return keepWork()
  $('workText').value = state.work
  $('workText').scrollTop = $('workText').scrollHeight
  $('verdict').textContent = $('workMessage').textContent = ''
  keepWork()
}

/** The work of another tab comes first, so that no script is overwritten unseen. */
function keepWork() {
  $('lastLines').textContent = state.work.split('\n').filter(line => line && !/^sleep \d+ms$/.test(line)).slice(-2).join('\n')
  if (state.work === kept.own || kept.adopt({ isFromOtherTab: true })) return
  kept.own = state.work
  const isKept = (!state.archive || kept.write(state.archive, kept.archive)) && kept.write(state.work)
  if (isKept) kept.seen = state.work
  showKeeping(isKept)
}

function showKeeping(isKept) {
  $('keeping').textContent = isKept
    ? 'This browser keeps your script, but may delete it at any time. A file or a link is safe.'
    : "This browser doesn't keep your script. Save a file, or copy a link."
}

function sendWork() {
  if (!typingTimer) return
  clearTimeout(typingTimer)
  typingTimer = null
  engine.send('work', $('workText').value)
}

$('workText').oninput = () => {
  clearTimeout(typingTimer)
  typingTimer = setTimeout(sendWork, 400)
  $('verdict').textContent = ''
}
$('workText').onblur = sendWork
$('showTask').onclick = () => showDialog('task')

$('check').onclick = async () => {
  sendWork()
  $('verdict').textContent = 'Checking …'
  const { error, lines } = await engine.ask('check')
  // The cluster shows the nodes, whose table follows the first empty line.
  const results = lines?.slice(0, lines.includes('') ? lines.indexOf('') : -1)
  $('verdict').replaceChildren(...(error ? [error] : [lines.at(-1), ...results]).map(line => make('div', line)))
  $('verdict').scrollIntoView({ block: 'nearest' })
}

$('handIn').onclick = () => {
  const { name, comment = '' } = opened.task, text = $('workText').value
  offerFile([`${name}.raft`, text.includes(comment) ? text : comment + text])
  $('workMessage').textContent = `Hand in ${name}.raft from your downloads. If there is no file, use "Copy a link".`
}

$('copyWork').onclick = async () => {
  sendWork()
  const link = await engine.ask('workLink'), address = addressOf(link)
  $('workMessage').textContent = link.error ?? (await copy(address) ? 'The link is copied. It has your whole script.' : address)
}

$('openWork').onclick = () => $('workFile').click()
$('workFile').onchange = async ({ target }) => {
  const text = new TextDecoder().decode(await target.files[0].slice(0, 1 << 16).arrayBuffer())
  target.value = ''
  if (text.includes('\0')) $('workMessage').textContent = 'This file is not UTF-8 text: choose a .raft file, saved as UTF-8.'
  else engine.send('work', text.replace(/\r\n?/g, '\n'))
}

$('addLine').onclick = async () => {
  sendWork()
  $('lineMenus').replaceChildren(...(await engine.ask('menus')).flatMap(([title, items]) => {
    const row = make('div', ...items.map(([name, line]) => Object.assign(make('button', name), {
      ariaLabel: line,
      onclick() {
        $('lines').close()
        engine.send('command', line)
      },
    })))
    return [make('h3', title), row]
  }))
  showDialog('lines')
}

wide.onchange = () => {
  $('task').close()
  showWork(state, false)
}
