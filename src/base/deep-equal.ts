/** Compares two plain values structurally, ignoring key order and undefined fields. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a) !== Array.isArray(b)) return false
  const [one, other] = [definedFields(a), definedFields(b)]
  return (
    one.size === other.size &&
    [...one].every(([key, value]) => other.has(key) && deepEqual(value, other.get(key)))
  )
}

function definedFields(value: object): ReadonlyMap<string, unknown> {
  return new Map(Object.entries(value).filter(([, field]) => field !== undefined))
}
