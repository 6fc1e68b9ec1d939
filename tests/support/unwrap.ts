import type { Result } from '../../src/base/result.ts'

/** Returns a result's value, or throws its error. */
export function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error)
  return result.value
}
