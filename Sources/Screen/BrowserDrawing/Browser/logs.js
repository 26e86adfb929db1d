// The logs and the stores as a table, the clients' calls, and the history. `Picture+Columns.swift` explains how logs fold.

/** The widths of the table's parts in em: a node's name, its remark, its commit index, the smallest store, and a box with only a term. */
const logWidths = { name: 2.6, remark: 4.6, shortRemark: 2.6, nextEntry: 6.3, commit: 3, store: 3, narrow: 1.6 }
/** The width in em of the column that stands for the keys that have no room. */
const moreKeysWidth = 1.2
/** Logs with more columns are long: they get shorter remarks, and may get smaller letters. */
const shortLogMax = 8
/** The letters of small text in one em. */
const lettersPerEm = 2
/** The width in em of a letter in a box. */
const letterWidth = .56

const aliasLettersMax = 6
const nameWidth = ({ rows }) => logWidths.name + Math.max(0, ...rows.map(({ alias }) => alias ? .4 + .5 * Math.min(aliasLettersMax, alias.length) : 0))
const wordsIn = ({ rows }, place) => rows.map(row => row.cells[place]?.words ?? row.cells[place] ?? '').filter(words => words !== '?')
const totalWidth = parts => parts.reduce((sum, { width }) => sum + width, 0)

/** Returns a row's cell for a slot, which shows the columns from one place to another. */
function foldedCell({ cells }, { from, to }) {
  const first = cells[from], last = cells[to]
  if (first === last) return first
  if (!first?.term || !last?.term || first.isCommitted !== last.isCommitted) return '…'
  const inks = [...new Map(cells.slice(from, to + 1).filter(cell => cell?.term).map(cell => [cell.term, cell.ink])).values()]
  return { words: '', firstTerm: first.firstTerm ?? first.term, term: last.term, ink: last.ink, inks, isCommitted: last.isCommitted }
}

/** Returns `2` for an entry of term 2, and `2 …` or `2–5` for a band. */
function termsOf({ firstTerm, term }) {
  if (!firstTerm) return term
  return firstTerm === term ? `${term} …` : `${firstTerm}–${term}`
}

/** Returns a slot with its indices and its width. A compact box has its term beside its words. */
function logSlot(logs, from, to, wantsWords, isCompact) {
  const { index } = logs.columns[from], { last } = logs.columns[to], words = wordsIn(logs, from)
  const range = index.length < 3 ? `${index}–${last}` : `…${last}`, label = index === last ? index : range
  const isNarrow = !wantsWords || !words.some(Boolean)
  const texts = logs.rows.map(row => foldedCell(row, { from, to })).map(cell => cell?.term ? `t${termsOf(cell)}` : cell?.slice(0, 4) ?? '')
  const narrow = Math.max(logWidths.narrow, .3 + label.length / lettersPerEm, ...texts.map(text => .6 + text.length / lettersPerEm))
  const letters = logs.rows.map(({ cells }) => cells[from]?.letters ?? cells[from]?.length ?? 0)
  const full = Math.max(3, ...letters) * letterWidth + (isCompact ? 1.9 : 1.4)
  return { from, to, index, last, label, isNarrow, width: isNarrow ? narrow : Math.max(full, narrow, .3 + .65 * label.length) }
}

function foldedSlots(logs, level, isCompact) {
  const { columns } = logs, starts = [...columns.keys()].filter(place => columns[place].joinsAt > level)
  return starts.map((from, order) => {
    const to = (starts[order + 1] ?? columns.length) - 1
    return logSlot(logs, from, to, from === to && columns[from].narrowsAt > level, isCompact)
  })
}

/** Returns the lowest level of folding at which the logs fit into `room`. */
function fittingLevel(logs, room, isCompact) {
  let levels = [0, ...logs.columns.flatMap(({ narrowsAt, joinsAt }) => [narrowsAt, joinsAt])]
    .filter(level => level <= logs.levelMax).sort((one, other) => one - other)
  while (levels.length > 1) {
    const half = Math.ceil(levels.length / 2)
    levels = totalWidth(foldedSlots(logs, levels[half - 1], isCompact)) <= room ? levels.slice(0, half) : levels.slice(half)
  }
  return levels[0]
}

const hidesLandmark = ({ columns }, { from, to }) => columns.slice(from + 1, to + 1).some(column => column.isLandmark)
const spansTerms = cell => !!cell?.firstTerm && cell.firstTerm !== cell.term

/** Returns the slots of the boxes, and the widths of the remarks and the stores. The stores give way to terms and differences. */
function logLayout(logs, expectsEntries, width, isCompact) {
  const hasStore = logs.keys.length > 0 || expectsEntries
  const layouts = [width / 4, 0].map(room => layoutBeside(hasStore ? storeWidth(logs, room) : 0, logs, expectsEntries, width, isCompact))
  const joinsTerms = slot => logs.rows.some(row => spansTerms(foldedCell(row, slot)))
  const faithful = layouts.filter(({ shown }) => !shown.some(slot => hidesLandmark(logs, slot)))
  return faithful.find(({ shown }) => !shown.some(joinsTerms)) ?? faithful[0] ?? layouts.at(-1)
}

/** Returns the layout for stores of a given width. A new entry takes its room from the remarks. */
function layoutBeside(store, logs, expectsEntries, width, isCompact) {
  const isLong = logs.columns.length > shortLogMax, usualRemark = width < 28 || isLong ? logWidths.shortRemark : logWidths.remark
  const remark = expectsEntries && !isLong ? logWidths.nextEntry : usualRemark
  const room = width - nameWidth(logs) - logWidths.commit - store
  let level = fittingLevel(logs, room - remark, isCompact)
  // The remarks give way before a recent entry folds.
  if (level > logs.tolerated) level = Math.max(logs.tolerated, fittingLevel(logs, room - logWidths.narrow, isCompact))
  const shown = foldedSlots(logs, level, isCompact)
  return { shown, remark: Math.max(0, room - totalWidth(shown)), store }
}

/** Returns the layout of earlier logs with the new entries after it; nothing if it can't show `logs`. */
function continuedLayout({ shown, remark, store }, earlier, logs, isCompact) {
  const { columns } = logs, slots = []
  for (const slot of shown) {
    const from = columns.findIndex(({ index }) => index === slot.index), to = columns.findIndex(({ last }) => last === slot.last)
    if (from < 0 || to < 0 || hidesLandmark(logs, { from, to })) return
    const hasNewCommand = from === to && logs.rows.some(({ cells }) => cells[to]?.isCommand && !wordsIn(earlier, slot.to).includes(cells[to].words))
    if (logSlot(logs, from, to, hasNewCommand, isCompact).width > slot.width) return
    slots.push({ ...slot, from, to })
  }
  for (let place = (slots.at(-1)?.to ?? -1) + 1; place < columns.length; place++) {
    slots.push(logSlot(logs, place, place, true, isCompact))
    remark -= slots.at(-1).width
  }
  const growth = store && Math.max(0, storeWidth(logs, 0) - store)
  if (remark - growth > .4) return { shown: slots, remark: remark - growth, store: store + growth }
}

const keysWidth = (logs, shown) => totalWidth(shown) + (shown.length < logs.keys.length ? moreKeysWidth : 0)
const storeWidth = (logs, room) => Math.max(logWidths.store, keysWidth(logs, keyColumns(logs, room)))

/** Returns the first key and the next ones that fit into `room`, from left to right, each with its place in `logs.keys` and its width. */
function keyColumns(logs, room) {
  const all = logs.keys.map(({ name, letters, rank }, place) => {
    const widest = Math.max(letters, ...logs.rows.map(({ store }) => store.values?.[place].letters ?? 0))
    return { name, place, rank, width: .7 + widest / lettersPerEm }
  })
  const fitting = all.filter((_, place) => place === 0 || keysWidth(logs, all.slice(0, place + 1)) <= room)
  return fitting.sort((one, other) => one.rank - other.rank)
}

/** Returns the cells of a store. The last one stands for the keys that have no room. */
function storeCells({ size, values }, keys, hasMore) {
  const cell = ({ text, isBehind }) =>
    htmlOf('td', classesOf('tail store', { behind: isBehind }), htmlOf('span', '', text), isBehind && htmlOf('i', 'unseen', ', behind'))
  const rest = { text: hasMore && values ? '…' : '', isBehind: values?.slice(keys.length).some(value => value.isBehind) }
  return [...keys.map(({ place }) => values?.[place] ?? { text: size }), rest].map(cell)
}

/** Returns the factor for the table's letters. Boards and long logs get smaller ones, so that less of them folds. */
function logScale(logs, width, em) {
  const needed = nameWidth(logs) + logWidths.shortRemark + logWidths.commit + logWidths.narrow * logs.columns.length + .1
  if (logs.isBoard) return Math.max(.7, Math.min(1, width / needed))
  const isCrowded = logs.columns.length > shortLogMax && (logs.keys.length > 0 || needed > width), pixelsMin = 13
  return isCrowded ? Math.min(1, Math.max(.78, pixelsMin / em)) : 1
}

/** Returns the table for a width in pixels. It keeps the columns of `held`, which are earlier logs, if it can. */
function logTable(logs, held, expectsEntries, pixels, em, isCompact) {
  const width = pixels / em, scale = logScale(held && !logs.isBoard ? held : logs, width, em)
  const { columns, rows } = logs, layoutOf = each => logLayout(each, expectsEntries, width / scale, isCompact)
  const { shown, remark, store } = held && continuedLayout(layoutOf(held), held, logs, isCompact) || layoutOf(logs)
  const keys = store ? keyColumns(logs, store) : [], hasMore = keys.length < logs.keys.length
  const head = (width, classes, text) => Object.assign(htmlOf('th', classes, htmlOf('span', '', text)), { style: `width: ${width}em` })
  const table = htmlOf('table', 'logs',
    htmlOf('caption', '', store > 0 && Object.assign(htmlOf('div', 'store', htmlOf('span', '', 'store')), { style: `width: ${store}em` })),
    htmlOf('tr', '', head(nameWidth(logs), '', 'log'), ...shown.map(({ width, isNarrow, label }) => head(width, isNarrow ? 'narrow' : '', label)),
      head(remark, 'tail', columns.length ? '' : 'all empty'), head(logWidths.commit, 'commit', 'commit'),
      ...keys.map(({ name, width }) => head(width, 'tail store key', name)), store > 0 && head(store - totalWidth(keys), 'tail store', '')),
    ...rows.map(row => htmlOf('tr', classesOf('', { faulty: row.isFaulty, down: row.isDown, unknown: row.isUnknown }),
      Object.assign(htmlOf('th', '', (row.isLeader ? '★' : '') + row.node, row.alias && htmlOf('small', '', ` ${row.alias.slice(0, aliasLettersMax)}`)), { scope: 'row' }),
      ...shown.map(slot => logCell(row, foldedCell(row, slot), slot.index, slot.isNarrow)),
      logRemark(row, remark * lettersPerEm, Number(row.next) > Number(shown.at(-1)?.last ?? 0)), htmlOf('td', 'commit', htmlOf('span', '', row.commit)),
      ...store ? storeCells(row.store, keys, hasMore) : [])))
  table.style.fontSize = `${scale}em`
  table.setAttribute('aria-label', 'The log and the store of each node')
  return table
}

/** The sign of each mark of a repair, and its meaning for screen readers. */
const repairMarks = {
  compared: ['', 'compared'], same: ['=', 'the same as the leader\'s'], different: ['≠', 'differs from the leader\'s'],
  missing: ['', 'missing'], crossedOut: ['', 'will be removed'],
}

function logCell({ marks, next }, cell, index, isNarrow) {
  const mark = marks?.find(([marked]) => marked === index)?.[1], [sign, meaning] = repairMarks[mark] ?? []
  return htmlOf('td', classesOf(mark ? `marked ${mark}` : '', { pointed: next === index }),
    mark === 'missing' ? htmlOf('div', 'box', htmlOf('small', '', 'none')) : logBox(cell, isNarrow),
    sign && htmlOf('b', 'sign', sign), meaning && htmlOf('i', 'unseen', `, ${meaning}`))
}

/** Returns the background of a band of several terms, with a stripe for each. */
function stripesOf(inks) {
  const stripes = inks.map((ink, place) => `var(--${ink}) 0 ${100 * (place + 1) / inks.length}%`)
  return `linear-gradient(to right, ${stripes}) border-box`
}

function logBox(cell, isNarrow) {
  if (!cell?.term) return cell && htmlOf('div', 'box gone', htmlOf('span', '', isNarrow ? cell.slice(0, 4) : cell))
  const { words, short = words, ink, inks = [], isCommand, isCommitted, isAtFault } = cell
  const box = htmlOf('div', classesOf(`box ${spansTerms(cell) ? 'plain' : ink}`, { command: isCommand, committed: isCommitted, atFault: isAtFault, narrow: isNarrow }),
    words && words !== '?' && htmlOf('span', isNarrow ? 'unseen' : '', isNarrow ? words : short), ' ', htmlOf('small', '', 't', htmlOf('i', '', 'erm '), termsOf(cell)),
    htmlOf('i', 'unseen', isCommitted ? ', committed' : ', not known to be committed'))
  if (words && words !== '?') box.title = words
  if (isCommitted && inks.length > 1) box.style.background = stripesOf(inks)
  return box
}

/** `isPointed` is true if nextIndex is after the last column. */
function logRemark({ remark, isDown, next, commit }, letters, isPointed) {
  if (isDown && !remark) return htmlOf('td', 'tail', htmlOf('span', '', wordsWithin(['on its disk', 'on disk', ''], letters)))
  const wordings = [...remark ?? [], next ? `${isPointed ? '' : '↑'}${next}` : '']
  // A remark that has no room may use the blank before the commit index.
  const blank = (logWidths.commit * lettersPerEm - `${commit}`.length - 1) / 2
  return htmlOf('td', classesOf('tail remark', { pointed: isPointed }),
    remark && htmlOf('b', '', wordsWithin(wordings, letters) || wordsWithin(wordings, letters + blank)))
}

/** Returns the rate of a load or the count of promises, and the calls that wait. */
function callList({ waiting, note, isAlarming }) {
  const others = waiting.length > 1 ? ` and ${waiting.length - 1} more` : ''
  return [
    note && htmlOf('p', isAlarming ? 'note fault' : 'note', note),
    waiting.length > 0 && htmlOf('p', 'waiting', htmlOf('span', '', waiting[0] + others), ' ', htmlOf('b', '', others ? 'wait' : 'waits')),
  ].filter(Boolean)
}

/** Returns the lines of the history, the oldest first. A click on one goes to its moment. */
function historyList({ lines, later }, actions) {
  return [...lines, ...later].map(({ time, text, ink, index }, number) => {
    const look = classesOf(ink, { newest: number === lines.length - 1, later: number >= lines.length })
    const line = htmlOf('li', look, htmlOf('small', '', time), ' ', htmlOf('span', '', text))
    if (actions) line.onclick = () => actions.event(index)
    return line
  })
}
