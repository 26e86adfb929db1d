/** The places of the nodes in an area, and the walls between the sides of a partition. All lengths are pixels. */
class Ring {
  /** `seats` has the nodes' names, clockwise from the top. `em` is the size of the text. */
  constructor({ width, height, em }, seats, sides) {
    const count = seats.length
    Object.assign(this, { width, height, em, seats, step: 2 * Math.PI / count })
    this.radius = Math.max(13, Math.min(3.4 * em, Math.min(width, height) * (count <= 3 ? .135 : count <= 5 ? .105 : .07)))
    /** The number of text lines beside each node. */
    this.captionLines = height >= 17 * em && count <= 7 ? 2 : 1
    // With an even number of nodes, an edge is at the top instead of a node.
    this.firstAngle = -Math.PI / 2 - (count % 2 ? 0 : this.step / 2)
    const angles = seats.map((_, seat) => this.firstAngle + seat * this.step)
    const ys = angles.map(Math.sin), top = Math.min(...ys), bottom = Math.max(...ys)
    const marginX = Math.max(this.radius + 10, Math.min(3.4 * em, width / 7))
    const marginY = this.radius + 9 + this.captionLines * em
    const widest = (width / 2 - marginX) / Math.max(.01, ...angles.map(Math.cos))
    const highest = Math.max(1, height - 2 * marginY) / Math.max(.01, bottom - top)
    this.reach = count > 1 ? { x: Math.min(widest, 1.6 * highest), y: Math.min(highest, 1.15 * widest) } : { x: 0, y: 0 }
    this.centre = { x: width / 2, y: height / 2 - (top + bottom) / 2 * this.reach.y }
    this.places = new Map(seats.map((name, seat) => [name, { ...this.at(angles[seat], 1), isUpper: count > 1 && ys[seat] < -.1 }]))
    this.walls = this.#wallsBetween(sides.map(side => this.#arcOf(side.nodes)))
  }

  /** Returns the point at an angle, and at a share of the ring's size. */
  at(angle, distance) {
    return { x: this.centre.x + Math.cos(angle) * distance * this.reach.x, y: this.centre.y + Math.sin(angle) * distance * this.reach.y }
  }

  /** Returns the direction of neighbouring nodes, and half the angle that they take. */
  #arcOf(nodes) {
    const count = this.seats.length
    const first = this.seats.findIndex((name, seat) => nodes.includes(name) && !nodes.includes(this.seats[(seat + count - 1) % count]))
    const half = (nodes.length - 1) * this.step / 2
    return { middle: this.firstAngle + first * this.step + half, half }
  }

  /** Returns each wall as a list of points. It is straight where the nodes leave room, and otherwise encloses a side. */
  #wallsBetween(arcs) {
    const smaller = arcs.sort((one, other) => one.half - other.half).slice(0, -1), far = 6
    if (smaller.length === 1) {
      const [{ middle, half }] = smaller, inner = Math.cos(half), outer = Math.cos(half + this.step)
      if ((inner - outer) / 2 * Math.min(this.reach.x, this.reach.y) > this.radius + 8 + .3 * this.em) {
        const distance = (inner + outer) / 2
        const wall = [-far, far].map(along => this.at(middle + Math.atan2(along, distance), Math.hypot(along, distance)))
        if (this.seats.every(name => !this.cornersBehindWall(this.captionArea(name), this.places.get(name), [wall]))) return [wall]
      }
    }
    return smaller.map(({ middle, half }) => {
      const [first, last] = [-1, 1].map(sign => middle + sign * (half + this.step / 2))
      // In a small ring, the wall must come nearer to the centre, to leave the nodes room.
      const depth = Math.max(0, Math.min(.6, 1 - (this.radius + 8 + this.em) / Math.min(this.reach.x, this.reach.y)))
      return [this.at(first, far), this.at(first, depth), this.at(last, depth), this.at(last, far)]
    })
  }

  /** Returns the ends of the way from one node's edge to another's. Opposite directions run `aside` from their link. */
  way(from, to, aside = 0) {
    const one = this.places.get(from), other = this.places.get(to)
    const length = Math.hypot(other.x - one.x, other.y - one.y) || 1, edge = Math.min(.45, (this.radius + 7) / length)
    const shift = { x: (one.y - other.y) / length * aside, y: (other.x - one.x) / length * aside }
    return [edge, 1 - edge].map(share => pointBetween(one, other, share)).map(({ x, y }) => ({ x: x + shift.x, y: y + shift.y }))
  }

  /** Returns the share of a way at which it meets a wall; nothing if no wall crosses it. */
  shareAtWall([start, end], walls = this.walls) {
    const cross = (a, b, c, d) => (b.x - a.x) * (d.y - c.y) - (b.y - a.y) * (d.x - c.x)
    const shares = walls.flatMap(points => points.slice(1).flatMap((last, index) => {
      const first = points[index], area = cross(start, end, first, last)
      const shares = [cross(start, first, first, last) / area, cross(start, first, start, end) / area]
      return shares.every(share => share >= 0 && share <= 1) ? shares[0] : []
    }))
    return shares.length ? Math.min(...shares) : undefined
  }

  /**
   * A rectangle by its middle, and half its width and height.
   * @typedef {{ x: number, y: number, halfX: number, halfY: number }} Area
   */

  /** @returns {Area} A node's caption. A short one keeps the room of a usual one, so that the labels beside it stay in place. */
  captionArea(name, width = 0) {
    const { x, y, isUpper } = this.places.get(name), halfX = Math.max(2.9 * this.em, width / 2), halfY = this.captionLines * this.em / 2
    return { x: Math.max(halfX, Math.min(this.width - halfX, x)), y: y + (isUpper ? -1 : 1) * (this.radius + 8 + halfY), halfX, halfY }
  }

  /**
   * Returns the number of an area's corners that a wall separates from a point.
   * @param {Area} area
   * @param {{ x: number, y: number }} point
   */
  cornersBehindWall({ x, y, halfX, halfY }, point, walls = this.walls) {
    const corners = [[-1, -1], [-1, 1], [1, -1], [1, 1]].map(([across, down]) => ({ x: x + across * halfX, y: y + down * halfY }))
    return corners.filter(corner => this.shareAtWall([point, corner], walls) !== undefined).length
  }

  /**
   * Returns the cost of a place for a client's tag: at its node, on that side of the walls, and clear of its links.
   * @param {Area} area
   */
  tagCost(area, node) {
    const gapTo = ({ x, y }) => Math.hypot(Math.max(0, Math.abs(x - area.x) - area.halfX), Math.max(0, Math.abs(y - area.y) - area.halfY))
    const own = this.places.get(node), { em } = this
    // A client that looks for a leader stays near all nodes.
    if (!own) return [...this.places.values()].reduce((sum, place) => sum + gapTo(place) ** 2, 0)
    if (gapTo(own) > this.radius + 4 * em) return Infinity
    const crossings = this.seats.filter(other => other !== node).flatMap(other =>
      [.2, .5].filter(share => gapTo(pointBetween(...this.way(node, other), share)) < em))
    return Math.hypot(area.x - own.x, area.y - own.y) + (4 * crossings.length + 12 * this.cornersBehindWall(area, own)) * em
  }

  /**
   * Returns the cost of a place for a side's label: on that side of the walls, clear of the links, and near its nodes.
   * @param {Area} area
   */
  sideCost(area, nodes) {
    const own = nodes.map(name => this.places.get(name)), { x, y } = area
    if (this.shareAtWall([own[0], area]) !== undefined) return Infinity
    // Links run inside the ring.
    const inside = Math.max(0, 1 - Math.hypot((x - this.centre.x) / this.reach.x, (y - this.centre.y) / this.reach.y))
    const distance = Math.min(...own.map(node => Math.hypot(x - node.x, y - node.y)))
    return (this.cornersBehindWall(area, own[0]) + inside) * 30 * this.em + distance / 4
  }
}
