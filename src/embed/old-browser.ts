/** `<etcd-scope>` in a browser that is too old to run it. Use only APIs that browsers had in 2020. */
import { OLDEST_BROWSERS } from './browsers.ts'
import { getElementLang, getElementTexts } from './element-texts.ts'
import { figureName, stillPath } from './frame-url.ts'

/** Returns the sentence that says which browsers can play a figure. */
export function describeOldBrowser(element: Element): string {
  return getElementTexts(element).oldBrowser({ browsers: OLDEST_BROWSERS })
}

/**
 * Shows the figure's still above that sentence. The styles are inline, because constructed style sheets are too recent.
 * @param site The URL of the folder that contains `etcd-scope.js`.
 */
export function showStillOnly(element: HTMLElement, root: ShadowRoot, site: string): void {
  const box = create('div', 'display:flex;flex-direction:column;justify-content:center;height:100%')
  const sentence = create(
    'p',
    'display:flex;align-items:center;min-height:44px;margin:0;font-size:14px;line-height:18px',
  )
  sentence.textContent = describeOldBrowser(element)
  const name = figureName((attribute) => element.getAttribute(attribute))
  if (element.querySelector('img,svg') !== null) box.append(create('slot', 'display:block;flex:1'))
  else if (name !== null) {
    const image = create('img', 'flex:1;width:100%;min-height:0')
    const alt = element.title || getElementTexts(element).title
    const src = site + stillPath(getElementLang(element), name)
    box.append(Object.assign(image, { loading: 'lazy', alt, src, onerror: () => image.remove() }))
  }
  box.append(sentence)
  root.firstChild?.remove()
  root.append(box)
}

function create(tag: string, style: string): HTMLElement {
  const element = document.createElement(tag)
  element.style.cssText = style
  return element
}
