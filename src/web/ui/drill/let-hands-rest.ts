const RESTED_MS = 1000

/**
 * Whoever was typing when the cover went does not mean the page's keys: what is typed counts again after a pause. Returns what ends
 * it early.
 */
export function letHandsRest(): () => void {
  let last = performance.now()
  const end = (): void => removeEventListener('keydown', pressed, true)
  const pressed = (event: KeyboardEvent): void => {
    // Who moves on by Tab has seen where he is.
    if (event.key === 'Tab' || event.timeStamp - last > RESTED_MS) return end()
    last = event.timeStamp
    if (event.key.length > 1 && event.key !== 'Enter' && event.key !== 'Backspace') return
    event.preventDefault()
    event.stopPropagation()
  }
  addEventListener('keydown', pressed, true)
  return end
}
