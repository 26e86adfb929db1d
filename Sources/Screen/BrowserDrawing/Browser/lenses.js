// A node's own view, and the checks of a decision.

/** One node, and what it has heard from each other node. A click on one of those changes to its view. */
class ViewpointView {
  #node = new NodeView()
  #peers = htmlOf('ul')
  #doubt = htmlOf('p', 'doubt')
  #actions
  element = htmlOf('div', 'viewpoint', htmlOf('div', 'known', htmlOf('div', 'self', this.#node.element), this.#peers), this.#doubt)

  constructor(actions) { this.#actions = actions }

  /** Rows are changed, not replaced, so that a button keeps the focus and a finger that is on it. */
  show({ node, peers, doubt }) {
    this.#node.show(node, { lines: 2 })
    setText(this.#doubt, doubt)
    const rows = this.#peers.children
    while (rows.length > peers.length) this.#peers.lastChild.remove()
    while (rows.length < peers.length) {
      this.#peers.append(htmlOf('li', '', htmlOf('i'), htmlOf(this.#actions ? 'button' : 'b', 'peer'), htmlOf('p', '', htmlOf('b'), ' ', htmlOf('span'))))
    }
    peers.forEach(({ name, contact, isSilent, wasHeard, lastMessage, belief }, index) => {
      const [, disc, words] = rows[index].children
      rows[index].className = classesOf('', { silent: isSilent, heard: wasHeard })
      setText(disc, name + (isSilent ? '?' : ''))
      setText(words.firstChild, contact + (belief ? `, ${belief}` : ''))
      setText(words.lastChild, lastMessage ? `last message: ${lastMessage}` : '')
      if (!this.#actions) return
      disc.title = `Show what ${name} knows`
      disc.onclick = () => this.#actions.select(name)
    })
  }
}

function checkList({ title, ink, age, steps, outcome }) {
  const step = ({ answer, look, text, detail, section }) => htmlOf('li', look,
    htmlOf('b', '', answer), ' ', htmlOf('p', '', text, ' ', htmlOf('span', '', detail)), ' ', htmlOf('small', '', section))
  return htmlOf('div', 'checks', htmlOf('h3', ink, title, ' ', age && htmlOf('small', '', age)),
    htmlOf('ol', '', ...steps.map(step)), htmlOf('p', 'outcome', outcome))
}
