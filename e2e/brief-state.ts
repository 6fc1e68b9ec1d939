import { expect, type Locator } from '@playwright/test'

/**
 * Starts to watch for an element in `root` that may come and go between two polls. Call it before the action that shows
 * the element. Returns a function that waits until the element has appeared.
 */
export async function watchForElement(root: Locator, selector: string): Promise<() => Promise<void>> {
  const watch = await root.evaluateHandle((element, wanted) => {
    const state = { hasAppeared: false }
    new MutationObserver(() => {
      state.hasAppeared ||= element.querySelector(wanted) !== null
    }).observe(element, { subtree: true, childList: true, attributes: true })
    return state
  }, selector)
  return () => expect.poll(() => watch.evaluate(({ hasAppeared }) => hasAppeared), selector).toBe(true)
}

/** Like `watchForElement`, for a text that `root` contains for a moment. */
export async function watchForText(root: Locator, text: string): Promise<() => Promise<void>> {
  const watch = await root.evaluateHandle((element, wanted) => {
    const state = { hasAppeared: false }
    new MutationObserver(() => {
      state.hasAppeared ||= element.textContent.includes(wanted)
    }).observe(element, { subtree: true, childList: true, characterData: true })
    return state
  }, text)
  return () => expect.poll(() => watch.evaluate(({ hasAppeared }) => hasAppeared), text).toBe(true)
}
