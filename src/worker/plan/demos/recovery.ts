import { ok } from '../../../base/result.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'
import { shareAfter, shareWhenSettled } from '../../../playback/motions.ts'
import { NOT_FOUND, recordEvents, type DemoScript, type PlanResult, type Rehearsal } from '../rehearsal.ts'
import { CITY_WRITE, crashAndRestart, followWrite, insideMember, playHold, writeAndSettle } from './inside.ts'

/** Real milliseconds for appending the write, for its fsync, and for applying it. */
const [APPEND_MS, FSYNC_MS, APPLY_MS] = [1500, 2000, 1200]
/** Real milliseconds for the moment before the crash, and for memory to come back. */
const [BEFORE_CRASH_MS, POWER_ON_MS] = [300, 800]
/** Real milliseconds for a look at the empty memory above the intact disk. */
const DOWN_MS = 2200
/** Real milliseconds in which a restart replays the WAL. */
const REPLAY_MS = 5000
/** Times to try a crash, and the delay that moves each try against the backend's commit interval. */
const [CRASH_TRIES, CRASH_DELAY_MICROS]: readonly [number, SimMicros] = [8, 30_000]
/** A faster disk leaves no moment between a write and its fsync. */
const MIN_FSYNC_MICROS: SimMicros = 1000

/** Messages and the client's card would distract from the entry. */
const QUIET_FOLLOWER = { focus: null, prefersFollower: true, messages: [] } as const

export const RECOVERY_DEMO: DemoScript = {
  parts: ['recovery'],
  attempt: insideMember(QUIET_FOLLOWER, retrying(showRecovery)),
  whatIf: insideMember(QUIET_FOLLOWER, retrying(showCrashBeforeFsync)),
}

/** Repeats a crash, each time after one more write, until it comes at the right moment and with no rotation or snapshot. */
function retrying(script: (rehearsal: Rehearsal, member: Name) => PlanResult): typeof script {
  return (from, member) => {
    for (let i = 0; i < CRASH_TRIES; i++) {
      const rehearsal = from.clone()
      const find = recordEvents(rehearsal, member)
      const result = script(rehearsal, member)
      const isCrowded = (find('wal-cut') ?? find('snapshot-saved')) !== undefined
      if (result.ok && (!isCrowded || i >= CRASH_TRIES / 2)) return result
      if (isCrowded || i % 2 === 1) {
        const extra = writeAndSettle(from, member)
        if (!extra.ok) return extra
      }
      from.wait(CRASH_DELAY_MICROS)
    }
    return NOT_FOUND
  }
}

/** Features an entry, and plays its arrival in the member's memory. */
function playAppend(rehearsal: Rehearsal, written: TraceEventOf<'written'>, entry: number): void {
  rehearsal.view &&= { ...rehearsal.view, entry }
  playHold(rehearsal, written, shareWhenSettled('overview', 'written'), APPEND_MS)
}

function playCrash(rehearsal: Rehearsal, lost: TraceEventOf<'memory-lost'>): void {
  const crashed = shareWhenSettled('overview', 'memory-lost')
  playHold(rehearsal, lost, crashed)
  playHold(rehearsal, lost, (crashed + 1) / 2, DOWN_MS)
}

function playReplay(rehearsal: Rehearsal, replayed: TraceEventOf<'replayed'>): void {
  playHold(rehearsal, replayed, shareAfter('overview', 'replayed', ['rebuild']), POWER_ON_MS)
  playHold(rehearsal, replayed, shareWhenSettled('overview', 'replayed', ['rebuild', 'replay']), REPLAY_MS)
}

/** Crashes a member after a write has succeeded, but before the backend commit that would put it in the db file. */
function showRecovery(rehearsal: Rehearsal, member: Name): PlanResult {
  const first = followWrite(rehearsal, member, CITY_WRITE)
  if (!first.ok) return first
  const { index } = first.value.applied
  const { lost, replayed, find } = crashAndRestart(rehearsal, member)
  const findApplied = () => find('applied', (event) => event.index === index)
  if (lost === undefined || replayed === undefined || lost.consistentIndex >= index) return NOT_FOUND
  rehearsal.waitUntil(() => findApplied() !== undefined, 5 * rehearsal.electionMicros)
  rehearsal.wait(1)
  const applied = findApplied()
  if (applied === undefined || lost.last < index) return NOT_FOUND
  playAppend(rehearsal, first.value.written, index)
  playHold(rehearsal, first.value.synced, shareWhenSettled('overview', 'synced'), FSYNC_MS)
  playHold(rehearsal, first.value.applied, shareWhenSettled('overview', 'applied'), APPLY_MS)
  rehearsal.play([0, BEFORE_CRASH_MS], lost.at - 1)
  rehearsal.endStep({ kind: 'recovery-setup', member })
  playCrash(rehearsal, lost)
  rehearsal.endStep({ kind: 'recovery-crash', member, index })
  playReplay(rehearsal, replayed)
  rehearsal.endStep({ kind: 'recovery-restart', member })
  // If the WAL also has the commit index, the restart itself applies the entry.
  if (applied.at > replayed.at) {
    playHold(rehearsal, applied, shareWhenSettled('overview', 'applied'))
    rehearsal.endStep({ kind: 'recovery-apply', member, index })
  }
  rehearsal.endStep({ kind: 'recovery-rule' }, replayed)
  rehearsal.whatIf = { kind: 'recovery-what-if' }
  return ok(rehearsal)
}

function showCrashBeforeFsync(rehearsal: Rehearsal, member: Name): PlanResult {
  const isEntry = ({ last }: TraceEventOf<'written'>): boolean => last > 0
  if (rehearsal.sim.member(member).fsyncMicros < MIN_FSYNC_MICROS)
    rehearsal.act({ kind: 'slow-disk', member, micros: MIN_FSYNC_MICROS })
  const findBefore = recordEvents(rehearsal, member)
  rehearsal.send(CITY_WRITE, rehearsal.sim.leader()?.name ?? member)
  rehearsal.waitUntil(() => findBefore('written', isEntry) !== undefined, rehearsal.electionMicros)
  const written = findBefore('written', isEntry)
  const { lost, replayed } = crashAndRestart(rehearsal, member)
  if (written === undefined || lost === undefined || replayed === undefined) return NOT_FOUND
  const index = written.last
  if (replayed.last >= index) return NOT_FOUND
  playAppend(rehearsal, written, index)
  rehearsal.endStep({ kind: 'unsynced-append', member, index })
  playCrash(rehearsal, lost)
  rehearsal.endStep({ kind: 'unsynced-crash', index })
  playReplay(rehearsal, replayed)
  rehearsal.endStep({ kind: 'unsynced-restart', member, last: replayed.last })
  rehearsal.endStep({ kind: 'unsynced-rule', member, index }, lost)
  return ok(rehearsal)
}
