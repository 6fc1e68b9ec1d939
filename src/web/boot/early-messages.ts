declare global {
  /** Stops holding messages and returns those that have arrived. Set by the boot script. */
  var etcdscopeTakeMessages: (() => readonly MessageEvent<unknown>[]) | undefined
}

/** More than the API accepts as pending, so that a flood is still answered with errors. */
const MAX_HELD_MESSAGES = 1000

/** Keeps the messages that a host page posts before the page script has loaded, so that the API can still answer them. */
export function holdEarlyMessages(): void {
  const held: MessageEvent<unknown>[] = []
  const hold = (event: MessageEvent<unknown>): void => {
    if (held.length < MAX_HELD_MESSAGES) held.push(event)
  }
  addEventListener('message', hold)
  globalThis.etcdscopeTakeMessages = () => {
    removeEventListener('message', hold)
    return held.splice(0)
  }
}
