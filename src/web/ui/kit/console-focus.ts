const FOCUS_EVENT = 'etcdscope-console'
let isPending = false

/** Requests focus for the console prompt. The request stays pending if the console panel has not loaded yet. */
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
