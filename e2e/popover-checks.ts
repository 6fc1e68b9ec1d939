import type { Page } from '@playwright/test'

/** Opens the page's menus and popover cards one by one, and reports those that fail to open or overflow the screen. */
export function findPopoverProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(openEach)
}

/** Runs in the browser, so it must be self-contained. */
async function openEach(): Promise<readonly string[]> {
  const problems: string[] = []
  const focused = document.activeElement
  const nextFrame = (): Promise<number> => new Promise((resolve) => requestAnimationFrame(resolve))
  const isOnScreen = (button: HTMLElement): boolean => {
    const box = button.getBoundingClientRect()
    const seen = box.top >= 0 && box.left >= 0 && box.bottom <= innerHeight && box.right <= innerWidth
    return box.width > 0 && seen && button.checkVisibility({ visibilityProperty: true })
  }
  const menus = [...document.querySelectorAll<HTMLElement>('button[aria-haspopup][data-state]')].filter(
    isOnScreen,
  )
  // There are many glossary terms with similar cards. Only the leftmost and rightmost are likely to overflow.
  const terms = [
    ...document.querySelectorAll<HTMLElement>('button[aria-haspopup=dialog]:not([data-state])'),
  ].filter(isOnScreen)
  const leftToRight = terms.toSorted(
    (a, b) => a.getBoundingClientRect().right - b.getBoundingClientRect().right,
  )
  for (const button of new Set([...menus, ...leftToRight.slice(0, 1), ...leftToRight.slice(-1)])) {
    if (button.ariaHasPopup === 'menu')
      button.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }))
    else button.click()
    const opened = await waitForPopover()
    const name = `"${(button.getAttribute('aria-label') ?? button.textContent).trim().slice(0, 40)}"`
    if (opened === null) {
      problems.push(`nothing opens at ${name}`)
      continue
    }
    const { left, top, right, bottom } = opened.getBoundingClientRect()
    if (left < 0 || top < 0 || right > innerWidth + 0.5 || bottom > innerHeight + 0.5)
      problems.push(`a popover outside the screen: ${name}`)
    if (opened.scrollWidth > opened.clientWidth + 1)
      problems.push(`a popover overflows horizontally: ${name}`)
    opened.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true }))
    await nextFrame()
    if (opened.isConnected) problems.push(`Escape does not close ${name}`)
    // Closing moves the focus to the button, in a timer. That would dismiss the next menu if it were already open.
    await new Promise((resolve) => setTimeout(resolve))
  }
  if (document.activeElement !== focused && document.activeElement instanceof HTMLElement)
    document.activeElement.blur()
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true })
  return problems

  /** Waits for an open popover, since a glossary card loads the guide's text first. Returns null after 120 frames. */
  async function waitForPopover(): Promise<HTMLElement | null> {
    for (let i = 0; i < 120; i++) {
      await nextFrame()
      // Radix keeps the wrapper at `translate(0, -200%)` until it has been positioned.
      const open = document.querySelector<HTMLElement>(
        '[data-radix-popper-content-wrapper]:not([style*="-200%"]) > *',
      )
      if (open !== null) return open
    }
    return null
  }
}
