// Lines, blocks, bars and dots. Fonts leave gaps between them, or lack them, so the page draws them itself.

/** The thickness of the lines to the left, top, right and bottom of a cell's centre. */
const lineSigns = {
  '─': '1010', '│': '0101', 
  '╭': '0011', '╮': '1001', '╰': '0110', '╯': '1100', '┫': '2202',
  '━': '2020', '┃': '0202',
}
/** The left, top, right and bottom edge of a block, as shares of its cell. */
const blockSigns = {
  '▌': [0, 0, .5, 1], '▐': [.5, 0, 1, 1], '▀': [0, 0, 1, .5], '▘': [0, 0, .5, .5], '▝': [.5, 0, 1, .5],
  '▖': [0, .5, .5, 1], '▗': [.5, .5, 1, 1],
  '▏': [0, 0, .125, 1],
  ...Object.fromEntries([...'▁▂▃▄▅▆▇█'].map((sign, index) => [sign, [0, (7 - index) / 8, 1, 1]])),
}
/** The column and the row of each bit of a Braille pattern. */
const brailleDots = [[0, 0], [0, 1], [0, 2], [1, 0], [1, 1], [1, 2], [0, 3], [1, 3]]

/** Draws a sign into a cell, in whole pixels of the device. Returns false if a font has to draw it. */
function drawSign(pen, sign, x, y, { width, height }) {
  const thin = Math.max(1, Math.round(width / 9)), code = sign.charCodeAt(0)
  if (lineSigns[sign]) {
    const [left, top, right, bottom] = [...lineSigns[sign]].map(Number), size = thin * Math.max(left, top, right, bottom)
    const across = width - size >> 1, down = height - size >> 1
    if (left) pen.fillRect(x, y + down, across + size, size)
    if (right) pen.fillRect(x + across, y + down, width - across, size)
    if (top) pen.fillRect(x + across, y, size, down + size)
    if (bottom) pen.fillRect(x + across, y + down, size, height - down)
  } else if (blockSigns[sign]) {
    const [left, top, right, bottom] = blockSigns[sign].map((share, index) => Math.round(share * (index % 2 ? height : width)))
    pen.fillRect(x + left, y + top, right - left, Math.max(1, bottom - top))
  } else if (code >> 8 === 0x28) {
    const size = Math.ceil(thin * 1.5)
    brailleDots.forEach(([column, row], bit) => {
      if (code >> bit & 1) pen.fillRect(x + ((column + .5) * width - size >> 1), y + ((row + .5) * height / 2 - size >> 1), size, size)
    })
  } else return false
  return true
}
