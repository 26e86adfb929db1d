// The address and the browser's history. The address always opens what is on the screen. Back closes what is open, and
// then returns to the lesson or the cluster before. A frame shares its history with the page around it, and leaves it alone.

/** Returns the link in the address. Some programs encode its signs. */
const linkInAddress = () => location.hash.slice(1).replace(/%(26|2B|2C|3B|3D)/gi, decodeURIComponent) || 'v1'
/** Returns the whole address of a link. */
const addressOf = link => `${location.href.split('#')[0]}#${link}`
/** The steps of a lesson share one entry of the history, and so do the edits of given logs. */
const withoutStep = link => link.replace(/&step=\d+/, '').replace(/&futures=[^&]*/, '&futures')
const isAnythingOpen = () => !!(state.isOpen || state.isInPane || openDialog() || !$('actions').hidden)
/** The link that this page has last opened or written. */
let currentLink, isGoingBack = false

/** Browsers refuse too many changes in a short time. The dashboard works without them. */
function writeAddress(method, isOpen, link) {
  if (isFramed) return
  try { history[method]({ isOpen }, '', link === linkInAddress() ? location.href : `#${link}`) } catch {}
  currentLink = linkInAddress()
}

/** Follows the dashboard. Something that is open has an entry of its own. */
function followState(before) {
  if (isFramed || isGoingBack || !state.link) return
  const wasOpen = !!history.state?.isOpen, isNew = before.link && withoutStep(state.link) !== withoutStep(before.link)
  const isOpen = isAnythingOpen()
  if (isNew) writeAddress(wasOpen ? 'replaceState' : 'pushState', false, state.link)
  else if (isOpen && !wasOpen) writeAddress('pushState', true, state.link)
  else if (!isOpen && wasOpen && before.link) {
    isGoingBack = true
    history.back()
  } else if (state.link !== currentLink || wasOpen !== isOpen) writeAddress('replaceState', isOpen, state.link)
}

/** Opens a link. It replaces the entry of a dialog, and that of a link that never opened. */
function visit(link, options) {
  writeAddress(history.state?.isOpen || !state.link ? 'replaceState' : 'pushState', false, link)
  openLink(link, options)
}

addEventListener('popstate', () => {
  const link = linkInAddress()
  if (!engine) return
  if (isGoingBack) {
    isGoingBack = false
    currentLink = link
    followState({ link })
  } else if (link === currentLink || isAnythingOpen() && withoutStep(link) === withoutStep(currentLink)) {
    if (openDialog()) openDialog().close()
    else if (!$('actions').hidden) closeActions()
    else if (state.isOpen) trigger('close')
    else if (state.isInPane) trigger('picture')
  } else {
    currentLink = link
    openLink(link, { play: ownPlay.read(link) })
  }
})
