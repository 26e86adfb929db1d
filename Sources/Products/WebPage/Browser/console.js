// The console's commands and answers, and the user's own play across a reload.

/** Changes only the entries that differ, so that a selection stays and a screen reader announces only what is new. */
function showConsole(entries) {
  const list = $('console'), isAtEnd = list.hidden || list.scrollHeight - list.scrollTop - list.clientHeight < 8
  const hasGrown = entries?.length > list.children.length
  list.hidden = !entries
  if (!entries) return
  while (list.children.length > entries.length) list.lastChild.remove()
  entries.forEach(({ line, result, detail, hint, isTrouble }, index) => {
    const answer = make('span', htmlOf('b', isTrouble ? 'trouble' : '', result), detail && `: ${detail}`)
    const entry = htmlOf('div', '', line && htmlOf('kbd', '', `> ${line} `), answer, hint && make('small', hint)), old = list.children[index]
    if (!old) list.append(entry)
    else if (old.textContent !== entry.textContent) old.replaceWith(entry)
  })
  if (isAtEnd || hasGrown) list.scrollTop = list.scrollHeight
}

/** The commands of free play in this tab. Private windows and some frames have no storage. */
const ownPlay = {
  key: 'raft-tui play',
  /** The milliseconds between two saves. A page that is closing can't wait for the program's answer. */
  pause: 500,
  timer: null,
  /** The link before the present lesson. The Back button leads there. */
  freeLink: undefined,
  saveSoon() {
    // A lesson may begin before the timer ends.
    if (!state.isLesson) this.freeLink = state.link
    this.timer ??= setTimeout(async () => {
      this.timer = null
      // A lesson may end while the program answers, so both fields are read first.
      const { link, isLesson } = state, script = await engine.ask('ownPlay')
      if (!script && isLesson) return
      try { sessionStorage.setItem(this.key, JSON.stringify({ link, script, freeLink: this.freeLink })) } catch {}
    }, this.pause)
  },
  /** Returns the script that was saved at this link. */
  read(link) {
    try {
      const saved = JSON.parse(sessionStorage.getItem(this.key))
      this.freeLink ??= saved.freeLink
      return [saved.link, saved.freeLink].some(known => known && withoutStep(known) === withoutStep(link)) && saved.script
    } catch {}
  },
}
