import { ok } from '../../../base/result.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'
import { shareAfter, shareWhenSettled } from '../../../playback/motions.ts'
import { NOT_FOUND, recordEvents, type DemoScript, type PlanResult, type Rehearsal } from '../rehearsal.ts'
import {
  CITY_WRITE,
  crashAndRestart,
  followWrite,
  insideMember,
  playHold,
  QUIET_MICROS,
  writeAndSettle,
} from './inside.ts'

/** The most real milliseconds in which the write reaches the member. */
const ARRIVAL_MS = 1200
/** Real milliseconds for applying the write, for the moment before the crash, and for the db to catch up afterward. */
const [APPLY_MS, BEFORE_CRASH_MS, CATCH_UP_MS] = [2500, 300, 1500]
/** Real milliseconds for a look at the empty memory above the intact disk. */
const DOWN_MS = 2200
/** Real milliseconds in which a restart rebuilds the key index and the log. */
const REPLAY_MS = 5800
/** Times to try a crash, and the delay that moves each try against the backend's commit interval. */
const [CRASH_TRIES, CRASH_DELAY_MICROS]: readonly [number, SimMicros] = [8, 30_000]
/** A faster disk leaves no moment between a write and its fsync. */
const MIN_FSYNC_MICROS: SimMicros = 1000

export const RECOVERY_DEMO: DemoScript = {
  parts: ['storage'],
  attempt: insideMember({ focus: null, prefersFollower: true }, retrying(showRecovery)),
  whatIf: insideMember({ focus: 'wal', prefersFollower: true }, retrying(showCrashBeforeFsync)),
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

/** Crashes a member after a write has succeeded, but before the backend commit that would put it in the db file. */
function showRecovery(rehearsal: Rehearsal, member: Name): PlanResult {
  const first = followWrite(rehearsal, member, CITY_WRITE)
  if (!first.ok) return first
  const { index } = first.value.applied
  const { lost, replayed, find } = crashAndRestart(rehearsal, member)
  const findApplied = () => find('applied', (event) => event.index === index)
  if (lost === undefined || replayed === undefined || lost.consistentIndex >= index) return NOT_FOUND
  rehearsal.waitUntil(() => findApplied() !== undefined, 5 * rehearsal.electionMicros)
  rehearsal.wait(2 * QUIET_MICROS)
  const applied = findApplied()
  if (applied === undefined || lost.last < index) return NOT_FOUND
  rehearsal.view = {
    inside: member,
    focus: null,
    entry: index,
    subject: member,
    messages: ['ClientRequest', 'ClientReply', 'MsgProp', 'MsgApp'],
  }
  rehearsal.play([0, ARRIVAL_MS], first.value.applied.at - 1)
  playHold(rehearsal, first.value.applied, shareWhenSettled('overview', 'applied'), APPLY_MS)
  rehearsal.play([0, BEFORE_CRASH_MS], lost.at - 1)
  rehearsal.endStep({ kind: 'recovery-setup', member })
  const crashed = shareWhenSettled('overview', 'memory-lost')
  playHold(rehearsal, lost, crashed)
  playHold(rehearsal, lost, (crashed + 1) / 2, DOWN_MS)
  rehearsal.endStep({ kind: 'recovery-crash', member, index })
  playHold(rehearsal, replayed, shareWhenSettled('overview', 'replayed', ['rebuild', 'replay']), REPLAY_MS)
  rehearsal.endStep({ kind: 'recovery-restart', member })
  // If the WAL also has the commit index, the restart itself applies the entry.
  if (applied.at > replayed.at) {
    playHold(rehearsal, applied, shareWhenSettled('overview', 'applied'))
    rehearsal.endStep({ kind: 'recovery-apply', member, index, key: CITY_WRITE.key, value: CITY_WRITE.value })
  }
  // The row reaches the db file. The demo ends before the unrelated entry in which the member publishes its URLs.
  const unrelated = find('written', ({ last }) => last > index)
  rehearsal.view = { ...rehearsal.view, messages: [] }
  rehearsal.play(CATCH_UP_MS, unrelated === undefined ? rehearsal.now : unrelated.at - 1)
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
  playHold(rehearsal, written, shareAfter('wal', 'written', ['write']))
  rehearsal.endStep({ kind: 'unsynced-append', member, index })
  playHold(rehearsal, lost, shareWhenSettled('wal', 'memory-lost'))
  rehearsal.endStep({ kind: 'unsynced-crash', index })
  playHold(rehearsal, replayed, shareAfter('wal', 'replayed', ['replay']))
  rehearsal.endStep({ kind: 'unsynced-restart', member, last: replayed.last })
  rehearsal.endStep({ kind: 'unsynced-rule', member, index }, lost)
  return ok(rehearsal)
}
