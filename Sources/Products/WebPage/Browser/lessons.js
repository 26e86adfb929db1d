// The course, and a student's progress on it.

/** The names of the items that were finished in this browser. Private windows and some frames have no storage. */
const finishedLessons = {
  key: 'raft-tui lessons',
  names: new Set(),
  read() {
    try { for (const name of localStorage.getItem(this.key)?.split('\n') ?? []) this.names.add(name) } catch {}
    return [...this.names]
  },
  add(names) {
    // Another tab may have finished lessons, too.
    const known = this.read()
    if (names.every(name => known.includes(name))) return
    for (const name of names) this.names.add(name)
    try { localStorage.setItem(this.key, [...this.names].join('\n')) } catch {}
  },
}

const itemsOf = chapter => controls.lessons.filter(item => item.chapter === chapter)

/** Starts the first lesson. A student who has finished some sees the list, where the next one is chosen. */
function learn() {
  if (controls.lessons.some(lesson => lesson.isFinished)) trigger('lessons')
  else engine.send('lesson', controls.lessons[0].name)
}

/** Shows the list of lessons or of questions over the scene, if one is open. */
function showLists() {
  const { lessons, chosenLesson, questions } = controls, isOpen = chosenLesson !== null || !!questions
  finishedLessons.add(lessons.filter(lesson => lesson.isFinished).map(lesson => lesson.name))
  $('lessons').hidden = !isOpen
  $('scene').style.visibility = isOpen ? 'hidden' : ''
  if (!isOpen) return
  $('lessons').replaceChildren(...questions ? questionList(questions) : lessonList(lessons, chosenLesson))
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

function lessonList(lessons, chosenLesson) {
  const item = lesson => {
    const { name, title, kind, isFinished } = lesson, index = lessons.indexOf(lesson)
    return startingLesson(name, htmlOf('button', classesOf('', { chosen: index === chosenLesson, finished: isFinished }),
      htmlOf('b', '', isFinished ? '✓' : index + 1), ' ', kind === 'lesson' ? title : `${capitalized(kind)}: ${title}`,
      isFinished && htmlOf('span', 'unseen', ' (finished)')))
  }
  const group = (title, own) => [
    make('h2', title, ' ', make('small', `${own.filter(lesson => lesson.isFinished).length} of ${own.length} finished`)), make('div', ...own.map(item)),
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
