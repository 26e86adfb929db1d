// The course, and a student's progress on it.

/** The finished items and the answers to tests, a line each. Private windows and some frames have no storage. */
const keptProgress = {
  key: 'raft-tui lessons',
  lines: new Set(),
  read() {
    try { for (const line of localStorage.getItem(this.key)?.split('\n') ?? []) this.lines.add(line) } catch {}
    return [...this.lines]
  },
  add(lines) {
    if (!lines.length) return
    // Another tab may have added lines, too.
    this.read()
    for (const line of lines) this.lines.add(line)
    try { localStorage.setItem(this.key, [...this.lines].join('\n')) } catch {}
  },
}

const itemsOf = chapter => controls.lessons.filter(item => item.chapter === chapter)

/** Starts the first lesson. A student who has finished some sees the list, where the next one is chosen. */
function learn() {
  if (controls.lessons.some(lesson => lesson.isFinished || lesson.remark)) trigger('lessons')
  else engine.send('lesson', controls.lessons[0].name)
}

/** Shows the list of lessons, the list of questions or a result over the scene, if one is open. */
function showLists() {
  const { lessons, chosenLesson, questions, report } = controls, isOpen = chosenLesson !== null || !!questions || !!report
  $('lessons').hidden = !isOpen
  $('scene').style.visibility = isOpen ? 'hidden' : ''
  if (!isOpen) return
  $('lessons').replaceChildren(...report ? reportList(report) : questions ? questionList(questions) : lessonList(lessons, chosenLesson))
  // `scrollIntoView` would also scroll the page around a frame.
  $('lessons').scrollTop = ($('lessons').querySelector('.chosen')?.offsetTop ?? 0) - $('lessons').clientHeight / 2
}

function startingLesson(name, button) {
  button.onclick = () => {
    engine.send('lesson', name)
    focusScreen()
  }
  return button
}

function questionList({ list, chosen }) {
  const items = list.map(({ name, text }, index) => startingLesson(name, htmlOf('button', index === chosen ? 'chosen' : '', text)))
  return [make('h2', 'Questions that learners ask'), items.length ? make('div', ...items) : make('p', 'No question has these words.')]
}

function reportList({ title, summary, suggestions, chosen }) {
  const items = suggestions.map(({ text, reasons }, index) => {
    const button = htmlOf('button', classesOf('suggestion', { chosen: index === chosen }), text, ...reasons.map(reason => make('small', reason)))
    button.onclick = () => {
      trigger(`suggestion ${index}`)
      focusScreen()
    }
    return button
  })
  return [make('h2', title), make('p', summary), htmlOf('div', 'report', ...items)]
}

function progressOf(items) {
  const minutes = items.reduce((sum, item) => sum + item.minutes, 0)
  return `${items.filter(item => item.isFinished).length} of ${items.length} finished, ${minutes} minutes in all`
}

function lessonList(lessons, chosenLesson) {
  const item = lesson => {
    const { name, title, kind, isFinished, remark, minutes } = lesson, index = lessons.indexOf(lesson)
    return startingLesson(name, htmlOf('button', classesOf('', { chosen: index === chosenLesson, finished: isFinished }),
      htmlOf('b', '', isFinished ? '✓' : index + 1), ' ', kind === 'lesson' ? title : `${capitalized(kind)}: ${title}`,
      make('small', `${remark ? `${remark}, ` : ''}${minutes} min`), isFinished && htmlOf('span', 'unseen', ' (finished)')))
  }
  const group = (title, own) => [
    make('h2', title, ' ', make('small', progressOf(own))), make('div', ...own.map(item)),
  ]
  const ask = Object.assign(make('button', make('b', '?'), ' Questions that learners ask, with short answers'), { onclick: showQuestions })
  const chapters = [...new Set(lessons.map(lesson => lesson.chapter))]
  return [...chapters.flatMap(chapter => group(chapter, itemsOf(chapter))), make('h2', 'Ask'), make('div', ask)]
}

function showQuestions() {
  engine.send('close')
  trigger('questions')
}
$('showQuestions').onclick = showQuestions

/** Names the place in the course. */
function showPlace() {
  const item = controls.lessons.find(({ name }) => name === state.item), items = item && itemsOf(item.chapter)
  // The numbers come first, because a phone cuts off the end.
  setText($('place'), item ? `${items.indexOf(item) + 1}/${items.length} ${item.chapter.split(' ')[0]}` : 'Raft')
}

$('showLessons').onclick = () => {
  const wasOpen = controls.chosenLesson !== null
  engine.send('close')
  if (!wasOpen) trigger('lessons')
}
