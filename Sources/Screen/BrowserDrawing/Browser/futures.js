/**
 * @typedef {{ term: string, ink: string, fate?: 'safe' | 'open' | 'doomed', isChosen?: boolean }} FutureBox
 * @typedef {{ node: string, name?: string, isDown: boolean, isBehind?: boolean, boxes: FutureBox[], chance: string, vote: string[],
 *   isVoteGranted: boolean }} FutureRow
 * @typedef {{ rows: FutureRow[], first: string, answer: string, candidate?: string, leader?: string, nodesMax: number,
 *   entriesMax: number }} Futures
 * @typedef {{ name?: string, isDown: boolean, terms: number[] }} EditedLog
 */

const fateMarks = { safe: '✓', open: '?', doomed: '✕' }

/** The logs with the fate of each entry. With `actions`, taps choose and edit them. */
class FuturesView {
  #actions
  /** @type {Futures} */
  #futures
  #em = 16
  /** The row that was tapped last, and the offset if the tap was on an entry. */
  #place = { row: 0, offset: undefined }
  #shownPlace = this.#place
  #table = htmlOf('div', 'disks')
  #tools = htmlOf('div', 'tools')
  #answer = htmlOf('p', 'reason')
  element = htmlOf('div', 'futures', this.#table, this.#tools, this.#answer,
    htmlOf('p', 'fates', '✓ safe: every future leader has it. ? open: some do. ✕ doomed: none does.'))

  constructor(actions) {
    this.#actions = actions
    this.#answer.setAttribute('aria-live', 'polite')
  }

  /** @param {Futures} futures */
  show(futures, em) {
    const { rows, first, answer, candidate } = this.#futures = futures, focused = document.activeElement?.dataset.key
    this.#em = em
    this.#followChoice()
    const length = Math.max(...rows.map(row => row.boxes.length)) + (this.#actions ? 1 : 0), room = this.element.clientWidth / em
    const isWide = room > 18 + 4 * length
    this.element.classList.toggle('narrow', room < 10 + 4 * length)
    // On a phone, long logs get smaller boxes, so that the answers at their right stay in sight.
    const least = 10.5 + 1.6 * length
    const heads = Array.from({ length }, (_, offset) => htmlOf('th', '', Number(first) + offset))
    const table = htmlOf('table', '',
      htmlOf('tr', '', htmlOf('th', 'name', 'index'), ...heads, htmlOf('th', 'chance', 'can win'),
        htmlOf('th', isWide ? 'vote long' : 'vote', candidate && `votes for ${candidate}`)),
      ...rows.map((row, index) => this.#rowOf(row, index, length, isWide)))
    Object.assign(table.style, { fontSize: `${Math.max(.7, Math.min(1, room / least))}em`, minWidth: `${least}em`, maxWidth: `${20 + 8 * length}em` })
    table.setAttribute('aria-label', 'The log of each node, and the fate of its entries')
    this.#table.replaceChildren(table)
    this.#table.style.maxHeight = `${2.5 + rows.length * 4.2}em`
    this.#tools.replaceChildren(...this.#actions ? this.#toolButtons() : [])
    setText(this.#answer, answer)
    if (focused) (this.element.querySelector(`[data-key="${focused}"]`) ?? this.element.querySelector('.chosen'))?.focus()
  }

  /** Keys can choose nodes and entries, too. */
  #followChoice() {
    const { rows, candidate } = this.#futures, { row, offset } = this.#place, box = rows[row]?.boxes[offset]
    const holder = rows.findIndex(({ boxes }) => boxes.some(each => each.isChosen))
    if (candidate) this.#shownPlace = { row: rows.findIndex(({ node }) => node === candidate) }
    else if (holder >= 0 && !box?.isChosen) this.#shownPlace = { row: holder, offset: rows[holder].boxes.findIndex(each => each.isChosen) }
    else this.#shownPlace = box ? this.#place : { row: Math.min(row, rows.length - 1) }
  }

  #button(key, classes, label, onclick, ...children) {
    const button = htmlOf(this.#actions ? 'button' : 'div', classes, ...children)
    button.dataset.key = key
    if (label) button.setAttribute('aria-label', label)
    return Object.assign(button, this.#actions && { onclick })
  }

  /** @param {FutureRow} log */
  #rowOf({ node, name, isDown, isBehind, boxes, chance, vote, isVoteGranted }, row, length, isWide) {
    const isHere = offset => this.#shownPlace.row === row && this.#shownPlace.offset === offset
    const cells = boxes.map(({ term, ink, fate, isChosen }, offset) => this.#button(`${row} ${offset}`,
      classesOf(`box ${fate === 'doomed' ? 'red' : ink}`, { committed: fate === 'safe', doomed: fate === 'doomed', same: isChosen, chosen: isHere(offset) }),
      `${node}, entry ${Number(this.#futures.first) + offset} of term ${term}${fate ? `, ${fate}` : ''}`, () => this.#choose(row, offset),
      htmlOf('b', '', 't', htmlOf('i', '', 'erm '), term), fate && htmlOf('small', '', fateMarks[fate], htmlOf('i', '', ` ${fate}`))))
    if (isBehind) cells.push('behind')
    else if (this.#actions && boxes.length < this.#futures.entriesMax) cells.push(this.#button(`${row} +`, 'add', `Add an entry to ${node}`, () => this.#addEntry(row), '+'))
    const title = this.#button(node, classesOf('', { chosen: isHere(undefined) }), '', () => this.#choose(row),
      node, name && htmlOf('small', '', ` ${name}`), isDown && htmlOf('small', 'fault', ' down'))
    return htmlOf('tr', '', htmlOf('th', '', title), ...Array.from({ length }, (_, offset) => htmlOf('td', '', cells[offset])),
      htmlOf('td', 'chance', chance), htmlOf('td', '', htmlOf('span', isVoteGranted ? 'granted' : '', vote.at(isWide ? 0 : -1))))
  }

  #toolButtons() {
    const { rows } = this.#futures, { row, offset } = this.#shownPlace, { node, isDown, boxes } = rows[row]
    // A button that is really disabled would lose the focus, and the next Enter would start a demonstration.
    const tool = (text, isEnabled, change, next = this.#shownPlace) =>
      Object.assign(this.#button(text, '', '', () => isEnabled && this.#edit(change, next), text), { ariaDisabled: `${!isEnabled}` })
    if (offset === undefined) {
      return [
        tool(isDown ? `Bring ${node} up` : `Take ${node} down`, true, logs => { logs[row].isDown = !isDown }),
        tool(`Remove ${node}`, rows.length > 2, logs => logs.splice(row, 1), { row: 0 }),
        tool('Add a node', rows.length < this.#futures.nodesMax, logs => logs.push({ isDown: false, terms: [] })),
      ]
    }
    return [
      tool('Term −', boxes[offset].term > 1, logs => logs[row].terms[offset]--),
      tool('Term +', boxes[offset].term < 99, logs => logs[row].terms[offset]++),
      tool('Remove the entry', true, logs => logs[row].terms.splice(offset, 1), { row, offset: offset ? offset - 1 : undefined }),
    ]
  }

  /** A new entry copies that of a log that agrees so far, because most logs share their entries. */
  #addEntry(row) {
    const offset = this.#futures.rows[row].boxes.length
    this.#edit(logs => {
      const { terms } = logs[row], model = logs.find(log => log.terms.length > offset && terms.every((term, at) => log.terms[at] === term))
      terms.push(model?.terms[offset] ?? terms.at(-1) ?? 1)
    }, { row, offset })
  }

  /** @param {(logs: EditedLog[]) => void} change */
  #edit(change, { row, offset }) {
    const { rows, first, leader } = this.#futures
    const logs = rows.map(({ name, isDown, boxes }) => ({ name, isDown, terms: boxes.map(box => Number(box.term)) }))
    change(logs)
    const down = logs.flatMap((log, index) => log.isDown ? index + 1 : [])
    const options = [down.length && `down=${down}`, `first=${first}`, logs.length >= rows.length && leader,
      logs.some(log => log.name) && `names=${logs.map(log => log.name ?? '-')}`]
    this.#actions.logs([...logs.map(log => `${log.terms}` || '-'), ...options.filter(Boolean)].join(' '))
    this.#choose(row, offset)
  }

  #choose(row, offset) {
    this.#place = { row, offset }
    if (offset === undefined) this.#actions.select(`n${row + 1}`)
    else this.#actions.entry(row + 1, offset)
    // Another copy of the same entry changes nothing in the program, so no new scene would arrive.
    this.show(this.#futures, this.#em)
  }
}
