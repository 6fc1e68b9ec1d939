/**
 * Returns `before` if it is deeply equal to `next`, and otherwise `next`, so that unchanged parts of a view keep their
 * identity.
 */
export function reuseIfEqual<T>(before: T | undefined, next: T): T {
  return before !== undefined && isUnchanged(before, next) ? before : next
}

/**
 * Returns whether plain data `b` is structurally the same as its earlier version `a`. This runs for every frame, so
 * unlike `deepEqual` in `base`, it builds no maps of fields. It also compares with `Object.is`, and counts a new field
 * as a change even if its value is undefined.
 */
function isUnchanged(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a)) {
    return Array.isArray(b) && a.length === b.length && a.every((element, i) => isUnchanged(element, b[i]))
  }
  const left = a as Readonly<Record<string, unknown>>
  const right = b as Readonly<Record<string, unknown>>
  for (const key in left) if (!isUnchanged(left[key], right[key])) return false
  for (const key in right) if (!(key in left)) return false
  return true
}
