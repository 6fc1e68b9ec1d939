/**
 * What one client did to one key, and what its answer says of that key's value. A register is a key that nobody deletes. Times
 * are of any clock that the clients share; operations that touch in one moment overlap.
 */
export interface Operation {
  readonly client: string
  readonly key: string
  readonly call: number
  /** When the answer came; null: never. Then it was done or not, at any time since. */
  readonly end: number | null
  /** In its client's words, with the answer. */
  readonly what: string
  /** The value that it found, null for no key; absent when it did not look. */
  readonly found?: string | null
  /** A value that was not there. */
  readonly missed?: string | null
  /** The value that it wrote; null: it deleted the key. */
  readonly wrote?: string | null
  /** What it put behind the value that was there. */
  readonly added?: string
  /** Writes since the key was created, this one included. */
  readonly version?: number
}

/** A key at one moment. `version` stays 0 in a history that tells none. */
export interface KeyState {
  readonly value: string | null
  readonly version: number
}

export const NO_KEY: KeyState = { value: null, version: 0 }

export function isWrite({ wrote, added }: Operation): boolean {
  return wrote !== undefined || added !== undefined
}

/** The key behind the operation, the same object when it is as it was; null when it would have been answered otherwise. */
export function after(state: KeyState, operation: Operation, countsVersions: boolean): KeyState | null {
  const { found, missed, wrote, added, version } = operation
  if (found !== undefined && found !== state.value) return null
  if (missed !== undefined && missed === state.value) return null
  const value = wrote !== undefined ? wrote : added === undefined ? state.value : (state.value ?? '') + added
  const written = wrote === null ? 0 : state.version + 1
  const now = countsVersions && isWrite(operation) ? written : state.version
  if (countsVersions && version !== undefined && version !== now) return null
  return value === state.value && now === state.version ? state : { value, version: now }
}
