import { vi } from 'vitest'

/** Waits until a condition holds, for as long as a busy machine may need. */
export function until(condition: () => unknown): Promise<unknown> {
  return vi.waitUntil(condition, { timeout: 100_000, interval: 5 })
}
