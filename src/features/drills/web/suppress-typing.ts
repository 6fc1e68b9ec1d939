const PAUSE_MS = 1000

/**
 * Swallows keystrokes until typing pauses, so that console input in progress when a drill ends does not trigger
 * shortcuts. Returns a function that stops it early.
 */
export function swallowKeysUntilTypingStops(): () => void {
  let last = performance.now()
  const end = (): void => removeEventListener('keydown', onKeyDown, true)
  const onKeyDown = (event: KeyboardEvent): void => {
    // Pressing Tab shows that the user has noticed the new screen.
    if (event.key === 'Tab' || event.timeStamp - last > PAUSE_MS) return end()
    last = event.timeStamp
    if (event.key.length > 1 && event.key !== 'Enter' && event.key !== 'Backspace') return
    event.preventDefault()
    event.stopPropagation()
  }
  addEventListener('keydown', onKeyDown, true)
  return end
}
