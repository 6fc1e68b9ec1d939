let waiting: string | null = null

/** Leaves a text for the Inspect lens, which reads it when it is shown next: lenses do not know each other. */
export function leaveForInspect(text: string): void {
  waiting = text
}

/** What was left, once; null when there is nothing. */
export function takeForInspect(): string | null {
  const text = waiting
  waiting = null
  return text
}
