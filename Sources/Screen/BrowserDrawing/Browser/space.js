/**
 * Whether two areas have less than `gap` pixels between them.
 * @param {Area} one
 * @param {Area} other
 */
const areTouching = (one, other, gap = 3) =>
  Math.abs(one.x - other.x) < one.halfX + other.halfX + gap && Math.abs(one.y - other.y) < one.halfY + other.halfY + gap

/** The part of the network that the nodes and the texts at fixed places leave free. */
class FreeSpace {
  /** @type {Area[]} */
  taken = []
  #ring

  /** @param {Ring} ring */
  constructor(ring) { this.#ring = ring }

  /** @param {Area} area */
  isFree(area) {
    const { places, radius, width } = this.#ring
    const coversNode = ({ x, y }) =>
      Math.hypot(Math.max(0, Math.abs(x - area.x) - area.halfX), Math.max(0, Math.abs(y - area.y) - area.halfY)) < radius + 7
    return area.x >= area.halfX && area.x <= width - area.halfX
      && ![...places.values()].some(coversNode) && !this.taken.some(other => areTouching(area, other))
  }

  /**
   * Returns the free place with the lowest cost for an element, and takes it; nothing if there is none.
   * @param {HTMLElement} element
   * @param {(area: Area) => number} cost `Infinity` for a place that is ruled out.
   */
  take(element, cost) {
    const { width, height, em } = this.#ring, halfX = element.offsetWidth / 2, halfY = element.offsetHeight / 2
    let best = { cost: Infinity }
    for (let y = halfY; y <= height - halfY; y += em / 2) {
      for (let x = halfX; x <= width - halfX; x += em / 2) {
        const area = { x, y, halfX, halfY }, own = this.isFree(area) ? cost(area) : Infinity
        if (own < best.cost) best = { area, cost: own }
      }
    }
    if (best.area) this.taken.push(best.area)
    return best.area
  }

  /**
   * Returns the ends of the free stretch of a way for a label, as near to two shares of the way as possible; nothing if
   * the label has no room there.
   * @param {{ halfX: number, halfY: number }} size
   * @param {Area[]} labels The labels of other messages that stand still.
   */
  stretch(way, [first, last], size, labels) {
    const runs = [[]]
    for (let share = 0; share <= 1; share += 1 / 32) {
      const area = { ...pointBetween(...way, share), ...size }
      const isClear = this.isFree(area) && !labels.some(label => areTouching(area, label, 6))
      if (isClear && !this.#ring.cornersBehindWall(area, way[0])) runs.at(-1).push(share)
      else runs.push([])
    }
    const common = run => Math.min(last, run.at(-1)) - Math.max(first, run[0])
    const [best] = runs.filter(run => run.length).sort((one, other) => common(other) - common(one))
    return best && [first, last].map(share => pointBetween(...way, Math.max(best[0], Math.min(best.at(-1), share))))
  }
}
