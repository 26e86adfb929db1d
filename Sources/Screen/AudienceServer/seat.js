// This phone as a node. The lecturer's computer has the node's state, and hands out its inputs in turns.

/** The number of this phone's node; `null` without a seat. */
let mine = null
/** Changes whenever the turns have to stop. */
let run = 0

function receiveSeats(seats) {
  const before = mine
  mine = seats.mine ?? null
  $('takeSeat').hidden = !seats.free || mine !== null
  $('takeSeat').textContent = `Be a node (${seats.free} ${seats.free === 1 ? 'seat is' : 'seats are'} free)`
  $('seat').hidden = mine === null
  document.body.classList.toggle('seated', mine !== null)
  if (mine !== before) announce(mine === null ? 'You are no longer a node.' : `You are n${mine}.`)
  if (mine !== null) stayAwake()
  else $('awake').pause()
  if (mine !== before || run % 2 === 0) takeTurns()
}

$('takeSeat').onclick = () => {
  post('/seat', {}).catch(refusal => { $('takeSeat').textContent = refusal.message })
}

/** Wake Lock needs HTTPS. Chromium and Firefox also keep the screen on while a video plays. */
function stayAwake() {
  navigator.wakeLock?.request().catch(() => {})
  if (!$('awake').paused) return
  const canvas = document.createElement('canvas'), pen = canvas.getContext('2d')
  $('awake').srcObject = canvas.captureStream?.(1)
  pen.fillRect(0, 0, 1, 1)
  $('awake').play().catch(() => {})
}
// A browser may refuse to play before the first tap, and it pauses the video of a hidden page.
addEventListener('pointerup', () => { if (mine !== null) stayAwake() })

/** Odd runs take turns. */
async function takeTurns() {
  run += run % 2 ? 1 : 2
  if (mine === null || document.hidden || isResting) return
  const own = ++run
  let node, result = {}
  while (own === run) {
    try {
      const turn = await post('/turn', result, 3000)
      if (own !== run) return
      if (turn.state) node = new RaftNode(turn.state)
      for (const input of turn.inputs) node.receive(JSON.parse(input))
      result = {ticket: turn.ticket, changes: turn.inputs.length ? node.takeChanges() : undefined}
      showNode(node, turn.status)
    } catch (error) {
      // The next turn brings the state again.
      result = {}
      if (own === run) showSeat('paused', 'PAUSED', error.message)
      await new Promise(resolve => setTimeout(resolve, 300))
    }
  }
}

/** A hidden page could go on at a slow pace, and so lead badly. It leaves instead. */
function leaveSeat() {
  if (mine === null || run % 2 === 0) return
  run++
  showSeat('paused', 'PAUSED', 'This page was hidden.')
  fetch(`${room}/turn`, {method: 'POST', body: '{"isAway":true}', keepalive: true}).catch(() => {})
}
document.addEventListener('visibilitychange', () => { if (document.hidden) leaveSeat() })
document.addEventListener('freeze', leaveSeat)
document.addEventListener('resume', () => { if (!document.hidden) connect() })
addEventListener('pagehide', leaveSeat)

function showSeat(look, role, detail) {
  $('seat').className = look
  for (const [id, text] of [['seatName', `n${mine}`], ['seatRole', role], ['seatDetail', detail]]) {
    if ($(id).textContent !== text) $(id).textContent = text
  }
}

function showNode({hardState, memory, log}, status) {
  const {role, leader, commit} = memory
  // As on the projector, each term has a colour.
  const inks = ['pink', 'sky', 'orange', 'green', 'purple', 'yellow', 'teal', 'lime']
  $('seat').style.setProperty('--term', `var(--${hardState.term ? inks[hardState.term % inks.length] : 'plain'})`)
  if (status !== 'running') showSeat(status, status.toUpperCase(), `The lecturer has ${status === 'down' ? 'stopped' : 'paused'} this node.`)
  else if (role === 'follower') showSeat(role, leader ? `follows ${leader}` : 'no leader', `term ${hardState.term}`)
  else showSeat(role, role.toUpperCase(), `term ${hardState.term}`)
  const first = Math.max(0, log.length - 4), shown = JSON.stringify([first, commit, log.slice(first)])
  if ($('seatLog').dataset.shown === shown) return
  $('seatLog').dataset.shown = shown
  $('seatLog').replaceChildren(...log.slice(first).map(({term, op}, offset) => {
    const text = !op ? `term ${term} begins` : op.type === 'read' ? `get ${op.key}` : `${op.key} = ${op.value ?? op.to}`
    return make('li', `${first + offset + 1}  ${text}`, first + offset < commit ? 'committed' : '')
  }))
}
