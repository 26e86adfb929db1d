// Takes the picture of the page in a browser.
import { pageAddress, startChromium } from '../../Products/WebPage/chromium.mjs'

const browser = startChromium()
const tab = await browser.open(`${pageAddress}#v1&lesson=split-brain&step=4`, { width: 1280, height: 720 })
await tab.prefer('light')
await tab.until("state.lesson && document.documentElement.dataset.theme === 'light' && document.querySelector('.wall')")
await tab.until('!document.getAnimations().some(animation => animation.playState === "running")')
await tab.savePicture('assets/browser.png')
await browser.close()
