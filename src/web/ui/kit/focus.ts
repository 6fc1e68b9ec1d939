/**
 * Focuses the play button (marked `data-plays`), so that after picking a moment from a list, Space plays instead of
 * reopening the list.
 */
export function focusPlayButton(): void {
  document.querySelector<HTMLElement>('[data-plays]')?.focus()
}

/** Focuses a member's button, or with null that of the first member. */
export function focusMember(name: string | null): void {
  const buttons = [...document.querySelectorAll<HTMLElement>('button[data-member]')]
  buttons.find(({ dataset }) => name === null || dataset.member === name)?.focus()
}

/** Moves the keyboard's focus from a control that is about to disappear to a member or, in a view without any, to the play button. */
export function passFocusToMember(name: string | null): void {
  const control = document.activeElement
  if (control?.matches(':focus-visible') !== true) return
  focusMember(name)
  if (document.activeElement === control) focusPlayButton()
}

/** Focuses an element that is not a control, without adding a tab stop. */
export function focusRegion(region: HTMLElement, options?: FocusOptions): void {
  if (!region.hasAttribute('tabindex')) {
    region.tabIndex = -1
    region.addEventListener('blur', () => region.removeAttribute('tabindex'), { once: true })
  }
  region.focus(options)
}

const FOCUS_EVENT = 'etcdscope-console'
let isPending = false

/** Requests focus for the console prompt. The request stays pending until the prompt is mounted. */
export function requestConsoleFocus(): void {
  isPending = true
  dispatchEvent(new Event(FOCUS_EVENT))
}

/** Calls `focus` for any pending and all future console focus requests. Returns an unsubscribe function. */
export function onConsoleFocusRequest(focus: () => void): () => void {
  const handleRequest = (): void => {
    if (!isPending) return
    isPending = false
    focus()
  }
  handleRequest()
  addEventListener(FOCUS_EVENT, handleRequest)
  return () => removeEventListener(FOCUS_EVENT, handleRequest)
}
