let pending: string | null = null

/** Stores text for the Inspect page to read when it is next shown. Panels do not import each other. */
export function setPendingInspectText(text: string): void {
  pending = text
}

/** Returns and clears the text stored for the Inspect page, or null if there is none. */
export function takePendingInspectText(): string | null {
  const text = pending
  pending = null
  return text
}
