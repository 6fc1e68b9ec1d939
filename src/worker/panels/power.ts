import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { hasWal, findStartSnapshot } from '../../etcd/server/start/recover.ts'
import { findWalSegmentsFromIndex } from '../../etcd/wal/segments.ts'
import { parseWalSegmentPath } from '../../etcd/wal/segment-name.ts'
import type { PowerLossPrediction, StartupOutcome } from '../../model/protocol/view/disk.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import { scanWal } from './wal-chain.ts'

/** Builds the *If it lost power now* preview by crashing and restarting the member in a clone of the simulation. */
export function predictPowerLoss(sim: Simulation, { name }: SimMember): PowerLossPrediction | null {
  const trial = sim.clone()
  const member = trial.member(name)
  if (member.unstarted) return null
  const running = member.status !== 'down'
  const lost = running ? lostRecords(member) : NOTHING_LOST
  const ackedIndex = running ? highestAcknowledgedIndex(sim, sim.member(name)) : 0
  if (running) trial.apply({ kind: 'crash', member: name })
  const start = simulateRestart(trial, name)
  const last = start.kind === 'runs' ? start.last.index : 0
  return {
    running,
    ...lost,
    start,
    ackedIndex,
    firstLostAckedIndex: ackedIndex > last ? last + 1 : null,
    committed: running ? committedLost(sim, sim.member(name), last) : null,
  }
}

/** Restarts a stopped member and returns the outcome. */
export function simulateRestart(trial: Simulation, name: string): StartupOutcome {
  const { disk } = trial.member(name)
  const fresh = !hasWal(disk)
  const snapshot = findStartSnapshot(disk)?.index ?? 0
  const segments = findWalSegmentsFromIndex(disk, snapshot).map(
    ({ path }) => parseWalSegmentPath(path)?.seq ?? 0,
  )
  const traceStart = trial.trace.length
  trial.apply({ kind: 'restart', member: name })
  return startupOutcomeFromEvents(trial.trace.since(traceStart), name, { snapshot, segments, fresh })
}

/** Derives the outcome of a member's start from its trace events. */
export function startupOutcomeFromEvents(
  events: readonly TraceEvent[],
  name: string,
  from: { readonly snapshot: number; readonly segments: readonly number[]; readonly fresh: boolean },
): StartupOutcome {
  let end = { kind: 'dies', text: '' } as StartupOutcome
  for (const event of events) {
    if (event.kind === 'started' && event.member === name) {
      const { term, last, commit } = event
      end = { kind: 'runs', term, last, commit, ...from, repaired: false }
    } else if (event.kind === 'stopped' && event.member === name) {
      return { kind: 'dies', text: event.text }
    } else if (event.kind === 'log-line' && event.member === name && end.kind === 'runs') {
      if (event.text.startsWith('repaired WAL')) end = { ...end, repaired: true }
    }
  }
  return end
}

const NOTHING_LOST = { lostRecords: 0, lostBytes: 0, lost: null } as const

function lostRecords({ disk }: SimMember): Pick<PowerLossPrediction, 'lostRecords' | 'lostBytes' | 'lost'> {
  let [records, bytes, first, last] = [0, 0, 0, 0]
  for (const { scan, durableBytes } of scanWal(disk)) {
    bytes += Math.max(0, scan.file.length - durableBytes)
    for (let i = scan.records.length - 1; i >= 0; i--) {
      const record = scan.records[i]
      if (record === undefined || record.offset + record.bytes <= durableBytes) break
      records++
      if (record.type !== 'entry') continue
      first = first === 0 ? record.index : Math.min(first, record.index)
      last = Math.max(last, record.index)
    }
  }
  return { lostRecords: records, lostBytes: bytes, lost: first === 0 ? null : { first, last } }
}

/**
 * Returns the highest index that a member has acknowledged to a leader, including responses in flight. A leader
 * acknowledges to itself.
 */
function highestAcknowledgedIndex(sim: Simulation, { name, id, server }: SimMember): number {
  if (server === null) return 0
  const term = server.node.status().term
  let highest = 0
  for (const { server: other } of sim.members) {
    const status = other?.node.status()
    if (status?.role !== 'leader' || status.term !== term) continue
    highest = Math.max(highest, status.progress.find((progress) => progress.id === id)?.match ?? 0)
  }
  for (const { type, from, message } of sim.flights.values()) {
    if (
      type === 'MsgAppResp' &&
      from === name &&
      message !== null &&
      !message.reject &&
      message.term === term
    )
      highest = Math.max(highest, message.index)
  }
  return highest
}

/**
 * Returns the last committed entry that this disk would lose and the number of voters that still have it durably, or
 * null if it loses none.
 */
function committedLost(sim: Simulation, lacking: SimMember, last: number): PowerLossPrediction['committed'] {
  const leader = sim.leader() ?? lacking
  const status = leader.server?.node.status()
  const commit = Math.max(0, ...sim.members.map(({ server }) => server?.node.status().committed ?? 0))
  const index = Math.min(commit, lacking.server?.node.status().lastIndex ?? 0)
  if (status === undefined || index <= last) return null
  const term = leader.server?.node.term(index)
  const copies = sim.members.filter(({ id, name, server, diskState }) => {
    if (name === lacking.name || !status.voters.includes(id)) return false
    if (server !== null) return server.durableIndex >= index && server.node.term(index) === term
    return (diskState?.snapshot.index ?? 0) >= index || (diskState?.entries.at(-1)?.index ?? 0) >= index
  }).length
  return { index, copies, quorum: status.quorum }
}
