import { useEffect, useLayoutEffect, useRef, type RefObject } from 'react'

/** Focuses an element while it is mounted. The focus then returns to where it was or, if that is gone, to the play button. */
export function useBorrowedFocus(ref: RefObject<HTMLElement | null>): void {
  const opener = useRef<Element | null>(null)
  useLayoutEffect(() => {
    opener.current ??= document.activeElement
    ref.current?.focus({ preventScroll: true })
  }, [ref])
  // A layout effect is cleaned up too early, while the element still has the focus.
  useEffect(() => {
    const button = opener.current
    return () => {
      if (document.activeElement !== document.body) return
      if (button instanceof HTMLButtonElement && button.isConnected) button.focus({ preventScroll: true })
      else focusPlayButton()
    }
  }, [])
}

/**
 * Focuses the play button (marked `data-plays`), so that after picking a moment from a list, Space plays instead of
 * reopening the list.
 */
function focusPlayButton(): void {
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

const FOCUS_EVENT = 'etcdscope-console'
/** The longest time for which keys are collected, in case no prompt appears. */
const MAX_TYPE_AHEAD_MS = 5000
/** The focus request that no prompt has handled yet, with the text typed since. */
let pending: { text: string; readonly listeners: AbortController } | null = null

/**
 * Requests focus for the console prompt. The request stays pending if the console panel has not loaded yet. Text typed
 * in the meantime is kept for the prompt, and does not act as shortcuts.
 */
export function requestConsoleFocus(): void {
  const request = { text: '', listeners: new AbortController() }
  pending = request
  const stop = (): void => request.listeners.abort()
  const collect = (event: KeyboardEvent): void => {
    if (event.key === 'Shift') return
    if (event.ctrlKey || event.metaKey || !/^(.|Backspace)$/.test(event.key)) return stop()
    request.text = event.key === 'Backspace' ? request.text.slice(0, -1) : request.text + event.key
    event.preventDefault()
  }
  const options = { capture: true, signal: request.listeners.signal }
  addEventListener('keydown', collect, options)
  addEventListener('pointerdown', stop, options)
  setTimeout(stop, MAX_TYPE_AHEAD_MS)
  dispatchEvent(new Event(FOCUS_EVENT))
}

/** Calls `focus` for any pending and all future console focus requests. Returns an unsubscribe function. */
export function onConsoleFocusRequest(focus: (typedAhead: string) => void): () => void {
  const handleRequest = (): void => {
    if (pending === null) return
    const { text, listeners } = pending
    pending = null
    listeners.abort()
    focus(text)
  }
  handleRequest()
  addEventListener(FOCUS_EVENT, handleRequest)
  return () => removeEventListener(FOCUS_EVENT, handleRequest)
}
