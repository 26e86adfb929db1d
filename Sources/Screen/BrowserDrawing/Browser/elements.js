// Elements for a scene. Text from the cluster only ever becomes text.

const htmlOf = (tag, classes = '', ...children) => {
  const element = document.createElement(tag)
  element.className = classes
  element.append(...children.filter(child => child || child === 0))
  return element
}

function svgOf(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag)
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value)
  element.append(...children.filter(Boolean))
  return element
}

/** Joins the names whose values are true, for a class attribute. */
const classesOf = (first, flags) => [first, ...Object.keys(flags).filter(name => flags[name])].join(' ')

/** Returns the longest wording with at most `letters`, or else the shortest. Wordings are listed longest first. */
const wordsWithin = (wordings, letters) => wordings.find(words => words.length <= letters) ?? wordings[wordings.length - 1]

function setText(element, text) {
  if (element.textContent !== text) element.textContent = text
}

const translationTo = ({ x, y }) => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`
const pointBetween = (one, other, share) => ({ x: one.x + (other.x - one.x) * share, y: one.y + (other.y - one.y) * share })
