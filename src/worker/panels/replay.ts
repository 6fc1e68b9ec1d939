import type { TermAndIndex } from '../../model/pb/raft-state.ts'
import { idToHex } from '../../base/id64.ts'
import type { Disk } from '../../etcd/disk/disk.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { hasWal, findStartSnapshot } from '../../etcd/server/start/recover.ts'
import { findWalSegmentsFromIndex } from '../../etcd/wal/segments.ts'
import type { WalStripRecord } from '../../model/protocol/view/bytes.ts'
import type {
  WalReplayEffect,
  WalReplayView,
  WalReplayQuery,
  WalReplayStep,
} from '../../model/protocol/view/disk.ts'
import type { Pos } from '../../model/position.ts'
import { simulateRestart } from './power.ts'
import { type MemberIdToName, buildWalStripRecord } from './record-item.ts'
import { type ScannedWalSegment, scanWal } from './wal-chain.ts'

/** Maximum number of replay steps per response. */
const MAX_STEPS = 200

/**
 * Lists the WAL records that a member's last start read, in order, with the effect of each. For a member that has not
 * restarted since going down, lists those a start would read. `past` returns the simulation at an earlier position.
 * Returns null if the member bootstrapped on an empty disk or never started.
 */
export function buildWalReplayView(
  sim: Simulation,
  member: SimMember,
  { from, count }: WalReplayQuery,
  past: (pos: Pos) => Simulation,
): WalReplayView | null {
  if (member.unstarted) return null
  const before = lastStart(sim, member)
  if (before === null && member.status !== 'down') return null
  const trial = before === null ? sim.clone() : past(before).clone()
  const { disk } = trial.member(member.name)
  if (!hasWal(disk)) return null
  const nameOf: MemberIdToName = (id) => trial.memberById(id)?.name ?? idToHex(id)
  const read = replayRange(disk)
  const end = simulateRestart(trial, member.name)
  const steps = stepsOf(read, nameOf, from, from + Math.min(count, MAX_STEPS))
  return { before, total: read.total, from, steps, end }
}

/**
 * Returns the position just before a member's last restart attempt, or null if it bootstrapped or has gone down since.
 */
function lastStart(sim: Simulation, { name, startedAt, status }: SimMember): Pos | null {
  const { trace } = sim
  for (let id = trace.length - 1; id >= trace.firstRetainedId; id--) {
    const event = trace.at(id)
    if (event.at < startedAt) return null
    if (event.kind === 'crashed' && event.member === name && status === 'down') return null
    if (event.kind === 'stopped' && event.member === name && status === 'down' && event.at !== startedAt)
      return null
    if (event.kind === 'input' && event.input.kind === 'restart' && event.input.member === name)
      return { at: event.at, seq: event.seq - 1 }
  }
  return null
}

interface ReplayRange {
  readonly chain: readonly ScannedWalSegment[]
  readonly snapshot: TermAndIndex
  readonly total: number
}

/** Returns the WAL segments that a start reads, up to the record at which it stops. */
function replayRange(disk: Disk): ReplayRange {
  const snapshot = findStartSnapshot(disk) ?? { index: 0, term: 0 }
  const paths = new Set(findWalSegmentsFromIndex(disk, snapshot.index).map(({ path }) => path))
  const all = scanWal(disk).filter(({ path }) => paths.has(path))
  const broken = all.findIndex(({ scan }) => scan.end.kind !== 'clean')
  const chain = broken < 0 ? all : all.slice(0, broken + 1)
  return { chain, snapshot, total: chain.reduce((sum, { scan }) => sum + scan.records.length, 0) }
}

function stepsOf(
  { chain, snapshot }: ReplayRange,
  nameOf: MemberIdToName,
  from: number,
  to: number,
): readonly WalReplayStep[] {
  const steps: WalReplayStep[] = []
  const known = { term: 0, vote: null as string | null, commit: 0, last: snapshot }
  let index = 0
  for (const { path, scan } of chain) {
    if (index >= to) break
    const file = scan.file.read()
    for (const record of scan.records) {
      if (index >= to) break
      const isOnPage = index++ >= from
      // Records before the requested page are only counted, but a HardState must still be decoded.
      const item =
        isOnPage || record.type === 'state'
          ? buildWalStripRecord(file, record, 'durable', nameOf)
          : plainItem(record)
      const effect = effectOf(item, record.index, snapshot, known.last)
      if (item.state !== null) Object.assign(known, item.state)
      if (effect.kind === 'append' || effect.kind === 'replace')
        known.last = { index: record.index, term: record.term }
      if (isOnPage) steps.push({ path, item, effect, ...known })
    }
  }
  return steps
}

function plainItem({
  offset,
  bytes,
  type,
  index,
  term,
}: ScannedWalSegment['scan']['records'][number]): WalStripRecord {
  const kind = typeof type === 'number' ? 'unknown' : type
  const entry =
    kind === 'entry' ? ({ index, term, kind: 'other', key: '', value: '', subject: '' } as const) : null
  return { offset, bytes, kind, status: 'durable', crc: '', entry, state: null, snapshot: null }
}

function effectOf(
  item: WalStripRecord,
  index: number,
  snapshot: TermAndIndex,
  last: TermAndIndex,
): WalReplayEffect {
  switch (item.kind) {
    case 'metadata':
      return { kind: 'identity' }
    case 'crc':
    case 'unknown':
      return { kind: 'chain' }
    case 'state':
      return { kind: 'state' }
    case 'snapshot':
      return {
        kind: 'snapshot',
        used: item.snapshot?.index === snapshot.index && item.snapshot.term === snapshot.term,
      }
    case 'entry':
      if (index <= snapshot.index) return { kind: 'passed' }
      return index > last.index ? { kind: 'append' } : { kind: 'replace', entries: last.index - index + 1 }
  }
}
