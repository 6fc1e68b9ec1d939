import { isWrite, type Operation } from './operation.ts'

/** What each operation cannot be judged without. */
export interface Sources {
  /**
   * Every write that may have been the last before it, if it tells of one. When none may have been, the latest of the value that it
   * found, and one that replaced it.
   */
  readonly of: ReadonlyMap<Operation, readonly Operation[]>
  /** Answers that found a value that no write can have left there. */
  readonly impossible: ReadonlySet<Operation>
}

/** Operations are in order of their calls. */
export function sourcesOf(operations: readonly Operation[]): Sources {
  const of = new Map<Operation, readonly Operation[]>()
  const impossible = new Set<Operation>()
  /** Writes that no other has surely replaced yet. */
  let standing: Operation[] = []
  let open: Operation[] = []
  for (const operation of operations) {
    const { call, found } = operation
    const ended = open.filter(({ end }) => end !== null && end < call)
    open = open.filter(({ end }) => end === null || end >= call)
    for (const other of ended.filter(isWrite))
      standing = standing.filter(({ end }) => end === null || end >= other.call)
    const own = standing.filter((write) => mayMeet(operation, write))
    of.set(operation, own)
    if (own.length === 0 && found !== undefined && found !== null) impossible.add(operation)
    if (isWrite(operation)) {
      for (const other of open) {
        if (!mayMeet(other, operation)) continue
        of.set(other, [...(of.get(other) ?? []), operation])
        impossible.delete(other)
      }
      standing.push(operation)
    }
    open.push(operation)
  }
  for (const one of impossible) of.set(one, replacedBefore(one, operations))
  return { of, impossible }
}

/** The last write that left what the operation found, and the first that surely replaced it before that; none when nobody wrote it. */
function replacedBefore(operation: Operation, operations: readonly Operation[]): readonly Operation[] {
  const before = operations.filter(
    (other) => isWrite(other) && other.end !== null && other.end < operation.call,
  )
  const old = before.findLast((write) => mayMeet(operation, write))
  const by = before.find(({ call }) => old !== undefined && old.end !== null && old.end < call)
  return [old, by].filter((write) => write !== undefined)
}

/** What the operation tells does not rule out that the write came right before it. */
function mayMeet({ found, missed, added }: Operation, write: Operation): boolean {
  if (found !== undefined)
    return write.added === undefined ? write.wrote === found : (found ?? '').endsWith(write.added)
  if (missed !== undefined) return write.added !== undefined || write.wrote !== missed
  return added !== undefined
}
