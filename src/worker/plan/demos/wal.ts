import { err, ok, type Result } from '../../../base/result.ts'
import { listWalSegments } from '../../../etcd/wal/segments.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { PlanObstacle } from '../../../model/steps/plan.ts'
import type { DemoId } from '../../../model/steps/demos.ts'
import {
  NOT_FOUND,
  type PlanResult,
  type Rehearsal,
  listEvents,
  recordEvents,
  type EventFinder,
  type Attempt,
  type DemoScript,
} from '../rehearsal.ts'
import { MAX_WRITES, requireSmallLimits, sampleWrite, writeUntil } from '../writes.ts'
import {
  CITY_WRITE,
  crashAndRestart,
  endSetup,
  GAP_MS,
  insideMember,
  playHold,
  QUIET_MICROS,
  writeAndSettle,
  type FollowedWrite,
} from './inside.ts'
import { RECOVERY_DEMO } from './recovery.ts'
import { shareAfter, shareWhenSettled } from '../../../playback/motions.ts'

/** The points within a hold at which the steps end. */
const SHARES = {
  written: shareAfter('wal', 'written', ['write']),
  synced: shareWhenSettled('wal', 'synced'),
  due: shareAfter('wal', 'snapshot-saved', ['db']),
  swept: shareAfter('wal', 'snapshot-saved', ['db', 'sweep']),
  planted: shareAfter('wal', 'snapshot-saved', ['db', 'sweep', 'flag']),
  saved: shareWhenSettled('wal', 'snapshot-saved'),
  fired: shareAfter('wal', 'purged', ['timer']),
  purged: shareWhenSettled('wal', 'purged'),
  crashed: shareWhenSettled('wal', 'memory-lost'),
  replayed: shareAfter('wal', 'replayed', ['replay']),
}
/** A `snapshotCount` that no demo reaches. */
const NO_SNAPSHOTS = 100_000
/** Real milliseconds for the db's sweep over the entries that a snapshot covers. */
const SWEEP_MS = 3600
/** Real milliseconds in which the snapshot's flag rises. */
const FLAG_MS = 2600
/** Real milliseconds in which the purged segments go, and the others close up. */
const PURGE_MS = 4500
/** The writes that are shown before a snapshot, and also after it. */
const SNAPSHOT_WRITES = 2
/** The changes to `snapshotCount` to try, in order. */
const SNAPSHOT_SHIFTS = [0, -2, -3, -4, 2, 4, 6]
/** The value of a write that does not fit, as a share of the segment's size. */
const OVERSIZE_SHARE = 0.75
/** Real milliseconds for an fsync, a look at a result, naming a new segment, and the purge's countdown. */
const [FSYNC_MS, LOOK_MS, NAMING_MS, COUNTDOWN_MS] = [300, 1000, 900, 1600]
/** Real milliseconds for a segment to close, and for a snapshot's write to reach the WAL and then the db file. */
const [CLOSING_MS, APPEND_MS, STORING_MS] = [2600, 800, 1000]

/** The messages between the members would only distract from the files. */
const QUIET_WAL = { focus: 'wal', messages: [] } as const

export const WAL_DEMOS: Readonly<Record<DemoId<'wal'>, DemoScript>> = {
  'wal-rotation': {
    parts: ['open-segment'],
    obstacle: (from) => requireSmallLimits(from, 'walSegmentBytes'),
    attempt: insideMember(QUIET_WAL, showRotation),
    whatIf: insideMember(QUIET_WAL, showOversizedWrite),
  },
  snapshot: {
    parts: ['snapshot'],
    obstacle: (from) => requireSmallLimits(from, 'snapshotCount'),
    attempt: aroundSnapshot(showSnapshot),
    whatIf: aroundSnapshot(showRestartFromSnapshot),
  },
  purge: {
    parts: ['purge'],
    obstacle: (from) =>
      requireSmallLimits(from, 'walSegmentBytes', 'snapshotCount') ??
      (from.sim.config.maxWals === 0 ? { why: 'maxWals', limit: 0 } : null),
    attempt: insideMember(QUIET_WAL, showPurge),
    whatIf: insideMember(QUIET_WAL, showPurgeWithoutSnapshot),
  },
  'crash-recovery': RECOVERY_DEMO,
}

function setSnapshotCount(rehearsal: Rehearsal, value: number): void {
  rehearsal.act({ kind: 'limit', setting: 'snapshotCount', value })
}

/** Plays a write's record and its fsync, as far as they come before the instant `until`. */
function playAppend(rehearsal: Rehearsal, { written, synced }: FollowedWrite, until = Infinity): void {
  if (written.at < until) playHold(rehearsal, written, SHARES.written)
  if (synced.at < until) playHold(rehearsal, synced, SHARES.synced, FSYNC_MS)
}

/**
 * Writes until one of the next `lead` writes would cause an event. Returns the rehearsal before those writes, or the obstacle.
 */
function writeUntilBefore(
  from: Rehearsal,
  member: Name,
  kind: 'wal-cut' | 'snapshot-saved',
  lead: number,
): PlanResult {
  const ahead = from.clone()
  let count = 0
  for (let isDone = false; !isDone; count++) {
    const find = recordEvents(ahead, member)
    const result = count < MAX_WRITES ? writeAndSettle(ahead, member) : NOT_FOUND
    if (!result.ok) return result
    isDone = find(kind) !== undefined
  }
  // The simulation is deterministic, so the same writes succeed again.
  for (let i = lead; i < count; i++) writeAndSettle(from, member)
  return ok(from)
}

function showRotation(rehearsal: Rehearsal, member: Name): PlanResult {
  setSnapshotCount(rehearsal, NO_SNAPSHOTS)
  const [before, lead] = [rehearsal.now, 2]
  const filled = writeUntilBefore(rehearsal, member, 'wal-cut', lead)
  if (!filled.ok) return filled
  if (rehearsal.now > before) endSetup(rehearsal, { kind: 'rotation-setup' })
  const cut = playUntilFull(rehearsal, member, lead, sampleWrite)
  if (cut === undefined) return NOT_FOUND
  rehearsal.endStep({ kind: 'rotation-cause' })
  playRotation(rehearsal, member, cut)
  const next = writeAndSettle(rehearsal, member)
  if (!next.ok) return next
  playAppend(rehearsal, next.value)
  rehearsal.endStep({ kind: 'rotation-rule' }, cut.event)
  rehearsal.whatIf = { kind: 'rotation-what-if' }
  return ok(rehearsal)
}

/** Returns the points within a cut's hold, which begins by writing an entry or only a HardState record. */
function listCutShares(write: 'write' | 'writeHardState') {
  return {
    full: shareAfter('wal', 'wal-cut', [write, 'full']),
    rotated: shareAfter('wal', 'wal-cut', [write, 'full', 'rotate']),
    named: shareWhenSettled('wal', 'wal-cut', [write, 'full', 'rotate', 'name']),
  }
}

interface Cut {
  readonly event: TraceEventOf<'wal-cut'>
  readonly shares: ReturnType<typeof listCutShares>
}

/** Plays the step in which the full segment closes, and the next one opens. */
function playRotation(rehearsal: Rehearsal, member: Name, { event, shares }: Cut): void {
  playHold(rehearsal, event, shares.rotated, CLOSING_MS)
  playHold(rehearsal, event, shares.named, NAMING_MS)
  rehearsal.endStep({ kind: 'rotation-effect', member })
}

/** Plays up to `most` writes, until the segment is full. Returns the cut, and the points within its hold. */
function playUntilFull(
  rehearsal: Rehearsal,
  member: Name,
  most: number,
  nextWrite: (rehearsal: Rehearsal) => ClientRequest,
): Cut | undefined {
  const find = recordEvents(rehearsal, member)
  for (let i = 0; i < most; i++) {
    const result = writeAndSettle(rehearsal, member, nextWrite(rehearsal))
    if (!result.ok) return undefined
    const event = find('wal-cut')
    playAppend(rehearsal, result.value, event?.at)
    if (event === undefined) continue
    const shares = listCutShares(event.at === result.value.written.at ? 'write' : 'writeHardState')
    playHold(rehearsal, event, shares.full, LOOK_MS)
    return { event, shares }
  }
  return undefined
}

function showOversizedWrite(rehearsal: Rehearsal, member: Name): PlanResult {
  setSnapshotCount(rehearsal, NO_SNAPSHOTS)
  const before = rehearsal.now
  const filled = writeUntilBefore(rehearsal, member, 'wal-cut', 3)
  if (!filled.ok) return filled
  if (rehearsal.now > before) endSetup(rehearsal, { kind: 'rotation-setup' })
  const value = 'x'.repeat(OVERSIZE_SHARE * rehearsal.sim.config.walSegmentBytes)
  const cut = playUntilFull(rehearsal, member, 1, () => ({ ...CITY_WRITE, value }))
  if (cut === undefined) return NOT_FOUND
  rehearsal.endStep({ kind: 'oversize-cause', member })
  playRotation(rehearsal, member, cut)
  // The key gets a short value again.
  const next = writeAndSettle(rehearsal, member, CITY_WRITE)
  if (!next.ok) return next
  playAppend(rehearsal, next.value)
  rehearsal.endStep({ kind: 'oversize-rule' })
  return ok(rehearsal)
}

/** A rehearsal that has run through a snapshot and two more writes. */
interface SnapshotRun {
  readonly rehearsal: Rehearsal
  readonly saved: TraceEventOf<'snapshot-saved'>
  /** `snapshotCount` at the time of the snapshot. */
  readonly limit: number
  /** The time at which the writes of the set-up end, or null if there are none. */
  readonly filledAt: SimMicros | null
  readonly earlier: readonly FollowedWrite[]
  readonly later: readonly FollowedWrite[]
  readonly hasRotated: boolean
}

/**
 * Plays a script around a snapshot, which is moved by a few entries if the WAL would rotate at about the same time. The
 * limit changes before the close-up opens, so that the reader sees only one.
 */
function aroundSnapshot(script: (run: SnapshotRun, member: Name) => PlanResult): Attempt {
  return (from, inside) => {
    for (const shift of SNAPSHOT_SHIFTS) {
      const shifted = from.clone()
      if (shift !== 0) setSnapshotCount(shifted, Math.max(1, from.sim.config.snapshotCount + shift))
      let hasRotated = false
      const result = insideMember(QUIET_WAL, (rehearsal, member) => {
        const run = writeThroughSnapshot(rehearsal, member)
        if (!run.ok) return run
        hasRotated = run.value.hasRotated
        return script(run.value, member)
      })(shifted, inside)
      const isFinal = result.ok ? !hasRotated : result.error.why !== 'not-found'
      if (isFinal || shift === SNAPSHOT_SHIFTS.at(-1)) return result
    }
    return NOT_FOUND
  }
}

function writeThroughSnapshot(rehearsal: Rehearsal, member: Name): Result<SnapshotRun, PlanObstacle> {
  const start = rehearsal.now
  const filled = writeUntilBefore(rehearsal, member, 'snapshot-saved', SNAPSHOT_WRITES)
  if (!filled.ok) return filled
  const [limit, filledAt] = [rehearsal.sim.config.snapshotCount, rehearsal.now > start ? rehearsal.now : null]
  const find = recordEvents(rehearsal, member)
  const writeWhile = (isWanted: () => boolean): readonly FollowedWrite[] =>
    Array.from({ length: SNAPSHOT_WRITES }, () =>
      isWanted() ? writeAndSettle(rehearsal, member) : null,
    ).flatMap((one) => (one?.ok === true ? one.value : []))
  const earlier = writeWhile(() => find('snapshot-saved') === undefined)
  // The later writes and a restart's entries must not trigger another snapshot.
  if (limit <= 2 * SNAPSHOT_WRITES) setSnapshotCount(rehearsal, NO_SNAPSHOTS)
  const later = writeWhile(() => true)
  const saved = find('snapshot-saved')
  const hasRotated = find('wal-cut') !== undefined
  return saved === undefined
    ? err({ why: 'not-found' })
    : ok({ rehearsal, saved, limit, filledAt, earlier, later, hasRotated })
}

/** Plays a write's record, and the quiet time in which the backend commits it, as far as they come before `until`. */
function playIntoDb(rehearsal: Rehearsal, { written, applied }: FollowedWrite, until = Infinity): void {
  if (written.at < until) playHold(rehearsal, written, SHARES.written, APPEND_MS)
  if (applied.at + QUIET_MICROS >= until) return
  const { at: flushedAt = applied.at } =
    listEvents(rehearsal, 'db-committed', applied.id).find(({ member }) => member === applied.member) ?? {}
  rehearsal.play(GAP_MS, Math.min(flushedAt, applied.at + QUIET_MICROS) - 1)
  rehearsal.play(STORING_MS, applied.at + QUIET_MICROS)
}

function showSnapshot(run: SnapshotRun, member: Name): PlanResult {
  const { rehearsal, saved, limit, filledAt, earlier, later } = run
  const { index } = saved
  if (filledAt !== null) endSetup(rehearsal, { kind: 'snapshot-setup' }, filledAt)
  for (const appended of earlier) playIntoDb(rehearsal, appended, saved.at)
  playHold(rehearsal, saved, SHARES.due)
  rehearsal.endStep({ kind: 'snapshot-due', limit })
  playHold(rehearsal, saved, SHARES.swept, SWEEP_MS)
  rehearsal.endStep({ kind: 'snapshot-cause', index })
  playHold(rehearsal, saved, SHARES.planted, FLAG_MS)
  playHold(rehearsal, saved, SHARES.saved)
  rehearsal.endStep({ kind: 'snapshot-effect', member, index })
  for (const appended of later) playIntoDb(rehearsal, appended)
  rehearsal.endStep({ kind: 'snapshot-rule', index }, saved)
  rehearsal.whatIf = { kind: 'snapshot-what-if', member }
  return ok(rehearsal)
}

function showRestartFromSnapshot({ rehearsal }: SnapshotRun, member: Name): PlanResult {
  endSetup(rehearsal, { kind: 'restart-setup' })
  const { lost, replayed } = crashAndRestart(rehearsal, member)
  if (lost === undefined || replayed === undefined || replayed.last <= replayed.snapshot) return NOT_FOUND
  const { snapshot: index, last } = replayed
  playHold(rehearsal, lost, SHARES.crashed)
  rehearsal.endStep({ kind: 'restart-crash', member })
  playHold(rehearsal, replayed, SHARES.replayed)
  rehearsal.endStep({ kind: 'restart-replay', member, index })
  rehearsal.endStep({ kind: 'restart-rule', replayed: last - index, last }, replayed)
  return ok(rehearsal)
}

/** Returns whether each of a member's segments is still needed, oldest first. */
function listLocks({ sim }: Rehearsal, member: Name): readonly boolean[] {
  const { disk, server } = sim.member(member)
  return listWalSegments(disk).map(({ path }) => server?.wal.isLocked(path) !== false)
}

/** Writes until the locks of the segments are as wanted. */
function writeUntilLocks(
  rehearsal: Rehearsal,
  member: Name,
  isWanted: (locks: readonly boolean[]) => boolean,
): PlanObstacle | null {
  const before = rehearsal.inputs.length
  const obstacle = writeUntil(rehearsal, member, () => isWanted(listLocks(rehearsal, member)))
  if (obstacle !== null && rehearsal.inputs.length - before === MAX_WRITES)
    return { why: 'maxWals', limit: rehearsal.sim.config.maxWals }
  // A segment that has just been opened gets an entry, which ends the explanation of its name.
  if (obstacle === null) writeAndSettle(rehearsal, member)
  return obstacle
}

/** Runs until just after a member's next purge, and returns its time. */
function waitForPurge(rehearsal: Rehearsal, member: Name): SimMicros {
  const dueAt = rehearsal.sim.timerDueAt(member, 'purge') ?? rehearsal.now
  rehearsal.wait(dueAt - rehearsal.now + QUIET_MICROS)
  return dueAt
}

function findPurge(find: EventFinder): TraceEventOf<'purged'> | undefined {
  return find('purged', ({ path }) => path.endsWith('.wal'))
}

function showPurge(rehearsal: Rehearsal, member: Name): PlanResult {
  const { maxWals: keep } = rehearsal.sim.config
  const hasSurplus = (locks: readonly boolean[]): boolean => locks.length > keep && locks[0] === false
  const [inputs, { length: since }] = [rehearsal.inputs.length, rehearsal.sim.trace]
  // A purge may come just after the last write, so a second round can be needed.
  for (let i = 0; i < 2 && !hasSurplus(listLocks(rehearsal, member)); i++) {
    const obstacle = writeUntilLocks(rehearsal, member, hasSurplus)
    if (obstacle !== null) return err(obstacle)
  }
  const saved = listEvents(rehearsal, 'snapshot-saved', since).findLast((event) => event.member === member)
  if (rehearsal.inputs.length > inputs)
    endSetup(rehearsal, { kind: 'purge-setup' }, saved === undefined ? rehearsal.now : saved.at - 1)
  // The two conditions for a deletion come one after the other: the snapshot, and then one segment too many.
  if (saved !== undefined) {
    playHold(rehearsal, saved, SHARES.saved, SWEEP_MS)
    rehearsal.play(CLOSING_MS)
    rehearsal.endStep({ kind: 'purge-snapshot', index: saved.index })
  }
  const [find, count] = [recordEvents(rehearsal, member), listLocks(rehearsal, member).length]
  waitForPurge(rehearsal, member)
  const purged = findPurge(find)
  if (purged === undefined) return NOT_FOUND
  rehearsal.play(COUNTDOWN_MS, purged.at - 1)
  playHold(rehearsal, purged, SHARES.fired)
  rehearsal.endStep({ kind: 'purge-cause', keep })
  playHold(rehearsal, purged, SHARES.purged, PURGE_MS)
  rehearsal.endStep({ kind: 'purge-effect', member, count: count - listLocks(rehearsal, member).length })
  rehearsal.endStep({ kind: 'purge-rule' }, purged)
  rehearsal.whatIf = { kind: 'purge-what-if' }
  return ok(rehearsal)
}

function showPurgeWithoutSnapshot(rehearsal: Rehearsal, member: Name): PlanResult {
  const { maxWals: keep } = rehearsal.sim.config
  setSnapshotCount(rehearsal, NO_SNAPSHOTS)
  const obstacle = writeUntilLocks(rehearsal, member, (locks) => locks.filter(Boolean).length > keep + 1)
  if (obstacle !== null) return err(obstacle)
  // Segments that an earlier snapshot has released go first.
  if (listLocks(rehearsal, member)[0] === false) waitForPurge(rehearsal, member)
  endSetup(rehearsal, { kind: 'no-snapshot-setup' })
  const find = recordEvents(rehearsal, member)
  const dueAt = waitForPurge(rehearsal, member)
  if (findPurge(find) !== undefined) return NOT_FOUND
  rehearsal.play(COUNTDOWN_MS, dueAt - 1)
  rehearsal.endStep({ kind: 'purge-cause', keep })
  rehearsal.play()
  rehearsal.endStep({ kind: 'no-snapshot-effect', count: listLocks(rehearsal, member).length })
  rehearsal.endStep({ kind: 'no-snapshot-rule' })
  return ok(rehearsal)
}
