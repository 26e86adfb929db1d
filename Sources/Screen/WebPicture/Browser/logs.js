// The logs as a table, the clients' calls, and the story.

/** The widths of the table's parts in em: a node's name, its remark, commit index and store, and a box with only a term. */
const logWidths = { name: 2.6, remark: 4.6, shortRemark: 2.6, nextEntry: 6.3, shortStore: 2.6, commit: 3, store: 4.4, narrow: 1.6 }
/** The letters of small text in one em. */
const lettersPerEm = 2
const entryLettersMax = 14

const aliasLettersMax = 6
const nameWidth = ({ rows }) => logWidths.name + Math.max(0, ...rows.map(({ alias }) => alias ? .4 + .5 * Math.min(aliasLettersMax, alias.length) : 0))
const wordsIn = ({ rows }, place) => rows.map(row => row.cells[place]?.words ?? row.cells[place] ?? '').filter(words => words !== '?')

/** Returns the width of a column with its words. A compact box has its term beside them. */
const fullWidth = (logs, place, isCompact) =>
  Math.min(entryLettersMax, Math.max(3, ...wordsIn(logs, place).map(words => words.length))) * .56 + (isCompact ? 1.9 : 1.4)

/**
 * Returns the most important columns that fit into `room`, in their order, each with its place and its width. Where the
 * logs differ in more columns than fit with their words, most boxes have only their terms.
 */
function fittingColumns(logs, room, isCompact) {
  const { columns } = logs, wordsAt = place => wordsIn(logs, place)
  const all = columns.map(({ importance }, place) => ({ place, importance, isNarrow: !wordsAt(place).some(Boolean) }))
    .sort((one, other) => other.importance - one.importance || other.place - one.place)
  const widthOf = ({ isNarrow, place }) => isNarrow ? logWidths.narrow : fullWidth(logs, place, isCompact)
  // Entries without a command are the first to lose their words.
  if (all.reduce((sum, each) => sum + widthOf(each), 0) > room) {
    for (const column of all) column.isNarrow ||= wordsAt(column.place).every(words => !words || words === 'no-op')
  }
  const important = all.filter(column => column.importance > 0)
  for (const column of [...all].reverse()) {
    if (important.reduce((sum, each) => sum + widthOf(each), 0) > room) column.isNarrow = true
  }
  return all.filter((column, order) => (room -= widthOf(column)) >= 0 || !order)
    .map(column => ({ ...column, width: widthOf(column) })).sort((one, other) => one.place - other.place)
}

/** Returns the columns of the boxes, and the widths of the remarks and the stores. A new entry takes its room from the remarks. */
function logLayout(logs, expectsEntries, width, isCompact) {
  const storeLetters = Math.max(0, ...logs.rows.map(row => row.store?.[0].length ?? 0)), isTight = width < 28 || logs.columns.length > 8
  const leastRemark = expectsEntries ? logWidths.nextEntry : isTight ? logWidths.shortRemark : logWidths.remark
  const usualStore = width < 28 && storeLetters > 0 && storeLetters < 5 ? logWidths.shortStore : logWidths.store
  const leastStore = storeLetters || expectsEntries ? usualStore : 0
  const room = width - nameWidth(logs) - leastRemark - logWidths.commit - leastStore
  const shown = fittingColumns(logs, room, isCompact)
  // Long stores get the room that the boxes leave.
  const spare = Math.max(0, shown.reduce((rest, column) => rest - column.width, room))
  const forStore = Math.max(0, Math.min(spare, 1 + storeLetters / lettersPerEm - leastStore))
  return { shown, remark: leastRemark + spare - forStore, store: leastStore + forStore }
}

/** Returns the layout of earlier logs with the new entries after it; nothing if it can't show `logs`. */
function continuedLayout({ shown, remark, store }, earlier, logs, isCompact) {
  const placeOf = ({ place }) => logs.columns.findIndex(({ index }) => index === earlier.columns[place].index)
  const hasOutgrown = column => fullWidth(logs, placeOf(column), isCompact) > column.width
    && logs.rows.some(({ cells }) => cells[placeOf(column)]?.isCommand && !wordsIn(earlier, column.place).includes(cells[placeOf(column)].words))
  const isHidden = ({ isInRepair }, place) => isInRepair && place < placeOf(shown.at(-1)) && !shown.some(column => placeOf(column) === place)
  if (shown.some(column => placeOf(column) < 0 || hasOutgrown(column)) || shown.length && logs.columns.some(isHidden)) return
  const columns = shown.map(column => ({ ...column, place: placeOf(column) }))
  for (let place = (columns.at(-1)?.place ?? -1) + 1; place < logs.columns.length; place++) {
    const isNarrow = !wordsIn(logs, place).some(Boolean)
    columns.push({ place, isNarrow, width: isNarrow ? logWidths.narrow : fullWidth(logs, place, isCompact) })
    remark -= columns.at(-1).width
  }
  if (remark > .4) return { shown: columns, remark, store }
}

/** Returns the table for a width in em. It keeps the columns of `held`, which are earlier logs, if it can. */
function logTable(logs, held, expectsEntries, width, isCompact) {
  // A board that is too long gets smaller boxes, so that all its entries stay in sight.
  const needed = nameWidth(logs) + logWidths.shortRemark + logWidths.commit + logWidths.narrow * logs.columns.length + .1
  const scale = logs.isBoard ? Math.max(.7, Math.min(1, width / needed)) : 1
  const { columns, rows } = logs, layoutOf = each => logLayout(each, expectsEntries, width / scale, isCompact)
  const { shown, remark, store } = held && continuedLayout(layoutOf(held), held, logs, isCompact) || layoutOf(logs)
  const indexAt = order => Number(columns[shown[order]?.place]?.index ?? 0)
  const head = (width, classes, text) => Object.assign(htmlOf('th', classes, text), { style: `width: ${width}em` })
  const heads = shown.map(({ width, isNarrow }, order) =>
    head(width, classesOf('', { narrow: isNarrow, gap: indexAt(order) > indexAt(order - 1) + 1 }), htmlOf('span', '', indexAt(order))))
  const table = htmlOf('table', 'logs',
    htmlOf('tr', '', head(nameWidth(logs), '', 'log'), ...heads, head(remark, 'tail', columns.length ? '' : htmlOf('span', '', 'all empty')),
      head(logWidths.commit, 'commit', htmlOf('span', '', 'commit')), head(store, 'tail store', store > 1 && htmlOf('span', '', 'store'))),
    ...rows.map(row => htmlOf('tr', classesOf('', { faulty: row.isFaulty, down: row.isDown, unknown: row.isUnknown }),
      Object.assign(htmlOf('th', '', (row.isLeader ? '★' : '') + row.node, row.alias && htmlOf('small', '', ` ${row.alias.slice(0, aliasLettersMax)}`)), { scope: 'row' }),
      ...shown.map(({ place, isNarrow }) => logCell(row, row.cells[place], columns[place].index, isNarrow)),
      logRemark(row, remark * lettersPerEm, Number(row.next) > indexAt(shown.length - 1)), htmlOf('td', 'commit', htmlOf('span', '', row.commit)),
      htmlOf('td', 'tail store', row.store && htmlOf('span', '', wordsWithin(row.store, store * lettersPerEm))))))
  table.style.fontSize = `${scale}em`
  table.setAttribute('aria-label', 'The log of each node')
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

function logBox(cell, isNarrow) {
  if (!cell?.term) return cell && htmlOf('div', 'box gone', htmlOf('span', '', cell))
  const { words, term, ink, isCommand, isCommitted, isAtFault } = cell
  const box = htmlOf('div', classesOf(`box ${ink}`, { command: isCommand, committed: isCommitted, atFault: isAtFault, narrow: isNarrow }),
    words && words !== '?' && htmlOf('span', isNarrow ? 'unseen' : '', words), ' ', htmlOf('small', '', 't', htmlOf('i', '', 'erm '), term),
    htmlOf('i', 'unseen', isCommitted ? ', committed' : ', not known to be committed'))
  if (words !== '?') box.title = words
  return box
}

/** `isPointed` is true if nextIndex is after the last column. */
function logRemark({ remark, isDown, next }, letters, isPointed) {
  if (isDown && !remark) return htmlOf('td', 'tail', htmlOf('span', '', wordsWithin(['on its disk', 'on disk', ''], letters)))
  return htmlOf('td', classesOf('tail remark', { pointed: isPointed }),
    remark && htmlOf('b', '', wordsWithin([...remark, next ? `${isPointed ? '' : '↑'}${next}` : ''], letters)))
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
