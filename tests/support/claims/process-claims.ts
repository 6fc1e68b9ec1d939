import type { TraceEventOf } from '../../../src/model/events/trace.ts'
import type { ClaimCheckers } from './check.ts'
import type { Disk } from '../../../src/etcd/disk/disk.ts'
import { WalRecordIndex } from '../../../src/etcd/wal/record-index.ts'
import { hasWal, readPersistedRaftState } from '../../../src/etcd/server/start/recover.ts'
import { lastStoredIndex } from '../../../src/sim/cluster/checkers/checker.ts'
import { memberHasEntry, eventsOfStep } from './sim-queries.ts'
import { verifyForcedStart } from './reason-claims.ts'
import { fileSizes } from './run-observer.ts'

/** Claim checkers for process starts and exits, and for the network. */
export const processClaimCheckers = {
  started: (claim, seen) => {
    const { sim } = seen
    const { member, restart, term, last, repairs } = claim
    const lines = eventsOfStep(claim, sim).map((event) => (event.kind === 'log-line' ? event.text : ''))
    const { server, diskState } = sim.member(member)
    const now = server?.node.currentTerm ?? diskState?.hardState.term
    return (
      now === term &&
      verifyForcedStart(claim, seen) &&
      memberHasEntry(sim, member, last) &&
      lastStoredIndex(sim.member(member)) === last.index &&
      (claim.resurrected ?? 0) === countResurrected(seen.before(member).disk) &&
      repairs.includes('log') === lines.some((line) => line.startsWith('repaired WAL')) &&
      repairs.includes('snapshot') === lines.some((line) => line.startsWith('failed to read a snap file')) &&
      // A table of logs is on the disks before the first start.
      (hasWal(seen.before(member).disk) &&
        (sim.config.logs === undefined || sim.member(member).incarnation > 1)) === restart
    )
  },
  crashed: ({ member, role, lostEntries, lostBytes }, { sim, before }) => {
    const was = before(member)
    const { status, diskState } = sim.member(member)
    const { index, term } = diskState?.entries.at(-1) ?? diskState?.snapshot ?? { index: 0, term: 0 }
    const lost = Math.max(0, (was.raft?.lastIndex ?? 0) - index)
    return (
      status === 'down' &&
      was.raft?.role === role &&
      // The disk may still hold entries from an older leader. Entries lost to deliberate damage do not count as lost by
      // the crash.
      (sim.tampered ||
        sim.member(member).diskTampered ||
        lostEntries === lost ||
        (term < was.raft.lastTerm && lostEntries > lost)) &&
      lostBytes === countLostBytes(fileSizes(was.disk), fileSizes(sim.member(member).disk))
    )
  },
  stopped: ({ member, why, text, cause, ...pos }, seen) => {
    const { sim } = seen
    const isLogged = eventsOfStep(pos, sim).some(
      (event) => event.kind === 'log-line' && event.member === member && event.text === text,
    )
    const { status } = sim.member(member)
    const isAsked = cause >= sim.trace.firstRetainedId && sim.trace.at(cause).kind === 'input'
    const reason = text !== '' ? 'fatal' : seen.wasRemoved(member) && !isAsked ? 'removed' : 'clean'
    return status === 'down' && why === reason && isLogged === (why === 'fatal')
  },
  closing: ({ member, clients, at, until }, { sim }) => {
    const listening = [...sim.clients.values()].filter(({ requests }) =>
      requests.some(
        ({ what, to, state, accepted }) =>
          to === member &&
          state === 'waiting' &&
          accepted &&
          ['watch', 'lease-keep-alive'].includes(what.verb),
      ),
    )
    return (
      clients.length > 0 &&
      listening.map(({ name }) => name).join() === clients.join() &&
      sim.member(member).status === 'running' &&
      at === sim.pos.at &&
      until === at + sim.member(member).clock.toSimDuration(5_000_000 + 2000 * sim.config.electionMs)
    )
  },
  paused: ({ member }, { sim }) => sim.member(member).status === 'paused',
  resumed: ({ member }, { sim, before }) =>
    sim.member(member).status === 'running' && before(member).status === 'paused',
  partitioned: ({ groups }, { sim }) => {
    const { links } = sim
    const names = groups.flat()
    return (
      JSON.stringify(links.groups) === JSON.stringify(groups) &&
      sim.members.every(
        ({ name, membershipStatus }) => membershipStatus === 'removed' || names.includes(name),
      ) &&
      groups.every((group, i) =>
        groups.every(
          (other, j) => i === j || group.every((from) => other.every((to) => links.isCut(from, to))),
        ),
      )
    )
  },
  healed: (_, { sim }) =>
    sim.members.every(({ name: from }) => sim.members.every(({ name: to }) => !sim.links.isCut(from, to))),
  'link-cut': ({ from, to }, { sim }) =>
    sim.links.cuts.some((cut) => cut.from === from && cut.to === to) && sim.links.isCut(from, to),
  'link-restored': ({ from, to, stillPartitioned, cause }, { sim }) => {
    const { input } = sim.trace.at(cause) as TraceEventOf<'input'>
    return (
      input.kind === 'restore-link' &&
      input.from === from &&
      input.to === to &&
      sim.links.isCut(from, to) === stillPartitioned
    )
  },
  dropped: ({ msg, sent, type, from, to, why }, { sim }) => {
    const was = sim.trace.at(sent)
    const isManual = sim.trace
      .since(sent)
      .some((event) => event.kind === 'input' && event.input.kind === 'drop' && event.input.message === msg)
    return (
      was.kind === 'sent' &&
      was.msg === msg &&
      was.type === type &&
      was.from === from &&
      was.to === to &&
      (why === 'user') === (isManual || was.why === 'user') &&
      (why === 'address') === (was.why === 'address' && !isManual) &&
      (why !== 'cluster-mismatch' ||
        sim.member(to).identity.clusterId !== sim.member(from).identity.clusterId)
    )
  },
} satisfies Partial<ClaimCheckers>

function countLostBytes(before: ReadonlyMap<string, number>, after: ReadonlyMap<string, number>): number {
  return [...before].reduce((sum, [path, bytes]) => sum + Math.max(0, bytes - (after.get(path) ?? 0)), 0)
}

/** Counts the entries after the snapshot that a later record, of an entry or of a snapshot from another term, has replaced. */
function countResurrected(disk: Disk): number {
  const log = new WalRecordIndex(disk)
  const { snapshot, entries } = readPersistedRaftState(disk)
  let terms: number[] = []
  for (let row = 0; row < log.length; row++) {
    const [type, index, term] = [log.type(row), log.index(row), log.term(row)]
    if (type === 'entry') terms.length = Math.min(terms.length, index)
    else if (type !== 'snapshot' || index !== snapshot.index) continue
    else if ((terms[index] ?? terms[index + 1] ?? term) < term) terms = []
    terms[index] = term
  }
  return entries.filter(({ index, term }) => terms[index] !== term).length
}
