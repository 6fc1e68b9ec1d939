/**
 * One client operation on one key, with what its response reveals about the value. A register is a key that is never
 * deleted. Times come from any clock that the clients share; operations that touch at one instant are concurrent.
 */
export interface HistoryOperation {
  readonly client: string
  readonly key: string
  readonly call: number
  /**
   * Time of the response, or null if there was none. In that case the operation may take effect at any later time, or
   * never.
   */
  readonly end: number | null
  /** Human-readable description of the operation and its result. */
  readonly what: string
  /** The value read: null if the key did not exist, absent if the operation did not read. */
  readonly found?: string | null
  /** A value that the key did not have, as reported by a failed compare. */
  readonly missed?: string | null
  /** The value written, or null for a delete. */
  readonly wrote?: string | null
  /** Text appended to the existing value. */
  readonly added?: string
  /** The key's version: the number of writes since it was created, including this one. */
  readonly version?: number
}

/** The state of a key at one point. `version` stays 0 if the history has no versions. */
export interface ModelKeyState {
  readonly value: string | null
  readonly version: number
}

export const ABSENT_KEY_STATE: ModelKeyState = { value: null, version: 0 }

export function isWriteOperation({ wrote, added }: HistoryOperation): boolean {
  return wrote !== undefined || added !== undefined
}

/**
 * Returns the key's state after an operation (the same object if unchanged), or null if the operation's response is
 * impossible in this state.
 */
export function applyOperationToKeyState(
  state: ModelKeyState,
  operation: HistoryOperation,
  countsVersions: boolean,
): ModelKeyState | null {
  const { found, missed, wrote, added, version } = operation
  if (found !== undefined && found !== state.value) return null
  if (missed !== undefined && missed === state.value) return null
  const value = wrote !== undefined ? wrote : added === undefined ? state.value : (state.value ?? '') + added
  const written = wrote === null ? 0 : state.version + 1
  const now = countsVersions && isWriteOperation(operation) ? written : state.version
  if (countsVersions && version !== undefined && version !== now) return null
  return value === state.value && now === state.version ? state : { value, version: now }
}
