// A task's goals, its verdict and its hints, as `Controls+JSON.swift` encodes them.

/** The JSON that is on the screen. A screen reader would announce it again after each change of its elements. */
let shownGoals

function goalOf({ text, log, isMet }) {
  return htmlOf('li', isMet ? 'met' : '', htmlOf('b', '', isMet ? '✓' : '○'), ' ', text, ' ',
    ...log.map(entry => htmlOf('i', entry.ink, entry.text)), isMet && htmlOf('span', 'unseen', ' (met)'))
}

function showGoals() {
  $('standing').hidden = !state.task || controls.chosenLesson !== null
  if (!state.task || JSON.stringify(state.task) === shownGoals) return
  shownGoals = JSON.stringify(state.task)
  const { goals, score, verdict, sequel, isSolved, hasTrouble, hints, newHint, hintLabel } = state.task
  $('goals').replaceChildren(...goals.map(goalOf))
  $('hints').replaceChildren(...hints.map(hint => make('p', hint)))
  $('showHint').disabled = !hintLabel
  $('playSolution').hidden = !state.task.offersSolution
  // A phone has room for the next goal, and for the wanted logs.
  const next = goals.find(goal => !goal.isMet), near = goals.filter(goal => goal === next || goal.log.length)
  $('standing').className = classesOf('', { solved: isSolved, trouble: hasTrouble })
  $('standing').replaceChildren(
    verdict ? make('strong', verdict) : htmlOf('ul', 'goals', make('li', `${score}:`), ...near.map(goalOf)),
    sequel ? ` ${sequel}` : '', newHint ? make('p', `Hint: ${newHint}`) : '')
}

$('showHint').onclick = () => trigger('hint')

$('playSolution').onclick = () => {
  $('task').close()
  trigger('solution')
}
