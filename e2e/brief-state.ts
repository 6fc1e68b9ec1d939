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

/** Like `watchForElement`, for a text that `root`, or its first descendant that matches `selector`, contains for a moment. */
export async function watchForText(
  root: Locator,
  text: string | RegExp,
  selector?: string,
): Promise<() => Promise<void>> {
  const watch = await root.evaluateHandle(
    (element, [wanted, within]) => {
      const state = { hasAppeared: false }
      const check = (): void => {
        const shown = (within === undefined ? element : element.querySelector(within))?.textContent ?? ''
        state.hasAppeared ||= typeof wanted === 'string' ? shown.includes(wanted) : wanted.test(shown)
      }
      new MutationObserver(check).observe(element, { subtree: true, childList: true, characterData: true })
      return state
    },
    [text, selector] as const,
  )
  return () => expect.poll(() => watch.evaluate(({ hasAppeared }) => hasAppeared), String(text)).toBe(true)
}

/**
 * Init script that keeps hovering over every notice, so that none expires before a slow test has read it.
 * `tests/component/notices.test.ts` checks the timeouts.
 */
export function keepNoticesOpen(): void {
  const hover = (): void => {
    for (const notice of document.querySelectorAll('[role=status] > p[class^=_notice]'))
      notice.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, movementX: 1 }))
  }
  new MutationObserver(hover).observe(document, { subtree: true, childList: true })
  for (const type of ['pointerout', 'focusout']) addEventListener(type, () => queueMicrotask(hover))
}
