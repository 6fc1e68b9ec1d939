/** `<etcd-scope>` in a browser that is too old to run it. Use only APIs that browsers had in 2021. */
import { OLDEST_BROWSERS } from './browsers.ts'
import { create } from './cover.ts'
import { getElementLang, getElementTexts } from './element-texts.ts'
import { figureName, stillPath } from './frame-url.ts'
import { findOwnStill } from './own-stills.ts'

/** Returns the sentence that says which browsers can play a figure. */
export function describeOldBrowser(element: Element): string {
  return getElementTexts(element).oldBrowser({ browsers: OLDEST_BROWSERS })
}

/**
 * Shows the figure's still above that sentence. The styles are inline, because constructed style sheets are too recent.
 * @param site The URL of the folder that contains `etcd-scope.js`.
 */
export function showStillOnly(element: HTMLElement, root: ShadowRoot, site: string): void {
  const box = create('div')
  const sentence = create('p', { textContent: describeOldBrowser(element) })
  box.style.cssText = 'display:flex;flex-direction:column;justify-content:center;height:100%'
  sentence.style.cssText = 'margin:4px;text-align:center;font-size:14px;line-height:18px'
  const addImage = (path: string | null): void => {
    if (path === null) return
    const alt = element.title || getElementTexts(element).title
    const image = create('img', { loading: 'lazy', alt, src: site + path })
    // The still follows the system's theme, which may not be the page's.
    image.style.cssText = 'flex:1;width:100%;min-height:0;color-scheme:light dark;background:Canvas'
    image.onerror = () => image.remove()
    box.prepend(image)
  }
  box.append(sentence)
  root.replaceChildren(box)
  if (element.querySelector('img,svg') !== null) {
    const slot = create('slot')
    slot.style.cssText = 'display:block;flex:1'
    return box.prepend(slot)
  }
  const src = element.getAttribute('src')
  const name = figureName((attribute) => element.getAttribute(attribute))
  if (src === null) addImage(name && stillPath(getElementLang(element), name))
  else
    fetch(src)
      .then(async (response) => addImage(findOwnStill(await response.text())))
      .catch(console.warn)
}
