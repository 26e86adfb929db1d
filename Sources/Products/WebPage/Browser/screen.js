// The terminal's cells, for the details and the pages: their size, and their picture.

const pen = $('canvas').getContext('2d'), fontFamily = getComputedStyle($('letters')).fontFamily
const fingers = matchMedia('(pointer: coarse)')
/** The width and the height of a cell, as shares of the font's size. */
const cellShape = { width: .602, height: 1.16 }
/** The cell in pixels of the device, for the next whole frame and on the screen. */
let plannedCell, cell

/** The text of each row, with blanks in the place of drawn signs. */
let rowTexts = []

/** Chooses the size of the letters. Returns the rows and columns that fit. */
function measure() {
  const { width, height } = $('screen').getBoundingClientRect(), ratio = devicePixelRatio
  const fitting = (columns, rows) => Math.min(width / columns / cellShape.width, height / rows / cellShape.height)
  // With a mouse, the browser's zoom decides. An upright phone gets 44 columns, and any other device all panes. The
  // height doesn't count while a phone's keyboard takes half of it.
  const [columns, rows] = width < 600 && (state.typed || innerHeight > 400) ? [44, 30] : [80, 24]
  const wanted = fingers.matches ? Math.max(10, fitting(columns, state.typed ? 1 : rows)) : Infinity
  const usual = parseFloat(getComputedStyle(document.documentElement).fontSize)
  const size = Math.max(4, Math.min(usual, wanted, fitting(40, 12)) * ratio)
  plannedCell = { size, ratio, width: Math.floor(size * cellShape.width), height: Math.floor(size * cellShape.height) }
  return `${Math.floor(height * ratio / plannedCell.height)} ${Math.floor(width * ratio / plannedCell.width)}`
}

/** Returns the row and the column at a pointer. */
function cellAt({ clientX, clientY }) {
  const { left, top } = $('canvas').getBoundingClientRect()
  return `${Math.floor((clientY - top) * cell.ratio / cell.height)} ${Math.floor((clientX - left) * cell.ratio / cell.width)}`
}

function paint({ whole, rows }) {
  if (whole) prepare(whole)
  for (const [row, ...runs] of rows) paintRow(row, runs)
  showLetters()
}

function prepare({ rows, columns }) {
  cell = plannedCell
  const { width, height, ratio } = cell
  Object.assign($('canvas'), { width: columns * width, height: rows * height })
  Object.assign($('canvas').style, { width: `${columns * width / ratio}px`, height: `${rows * height / ratio}px` })
  $('grid').style.left = `${Math.max(0, Math.floor(($('screen').clientWidth - columns * width / ratio) / 2))}px`
  $('grid').style.setProperty('--row', `${height / ratio}px`)
  Object.assign(pen, { font: font(false), textAlign: 'center', textBaseline: 'alphabetic' })
  $('letters').style.fontSize = `${width / cellShape.width / ratio}px`
  $('letters').style.letterSpacing = `${(width - pen.measureText('0'.repeat(100)).width / 100) / ratio}px`
  rowTexts = Array(rows).fill('')
  $('letters').replaceChildren(...rowTexts.map(() => make('div')))
}

const font = isBold => `${isBold ? 'bold ' : ''}${cell.width / cellShape.width}px ${fontFamily}`

function paintRow(row, runs) {
  const { width, height } = cell, y = row * height
  let x = 0, text = ''
  // Some letters are higher than their row.
  pen.save()
  pen.beginPath()
  pen.rect(0, y, pen.canvas.width, height)
  pen.clip()
  for (const [foreground, background, look, letters] of runs) {
    const cells = [...letters], [isBold, isUnderlined] = [1, 2].map(bit => look & bit)
    Object.assign(pen, { fillStyle: background, font: font(isBold) })
    pen.fillRect(x, y, cells.length * width, height)
    pen.fillStyle = foreground
    if (isUnderlined) pen.fillRect(x, y + height - Math.ceil(cell.ratio), cells.length * width, Math.ceil(cell.ratio))
    // Letter by letter, because phones take signs from fonts with other widths. An empty cell is half of a wide letter.
    cells.forEach((letter, index) => {
      const room = cells[index + 1] === '' ? 2 * width : width
      const isDrawn = letter === ' ' || letter > '~' && drawSign(pen, letter, x, y, cell)
      if (!isDrawn) pen.fillText(letter, x + room / 2, y + Math.round(height * .78), room * 1.15)
      text += isDrawn ? ' ' : letter
      x += width
    })
  }
  pen.restore()
  rowTexts[row] = text.trimEnd()
}

const hasSelection = () => !getSelection().isCollapsed

/** Updates the text over the picture, unless the user has selected some. */
function showLetters() {
  if (hasSelection()) return
  rowTexts.forEach((text, row) => {
    const line = $('letters').children[row]
    if (line.textContent !== text) line.textContent = text
  })
}
document.addEventListener('selectionchange', showLetters)
