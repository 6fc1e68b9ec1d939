/** Thrown for a programming error such as a violated internal invariant, never for a simulated fault or bad input. */
export class AssertionError extends Error {
  override readonly name = 'AssertionError'
}

/** Throws an `AssertionError` if `ok` is false. `message` is a sentence stating what should have been true. */
export function assert(ok: boolean, message: string): asserts ok {
  if (!ok) throw new AssertionError(message)
}

/** Exhaustiveness check for a switch over a tagged union: an unhandled variant is a compile error. */
export function assertNever(value: never): never {
  throw new AssertionError(`unreachable: ${JSON.stringify(value)}`)
}

/** Returns `value`, or throws an `AssertionError` if it is null or undefined. `message` says why it must exist. */
export function defined<T>(value: T | undefined | null, message: string): T {
  if (value === undefined || value === null) throw new AssertionError(message)
  return value
}
