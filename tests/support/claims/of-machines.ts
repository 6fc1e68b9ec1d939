import type { TraceOf } from '../../../src/model/events/trace.ts'
import type { Holds } from './check.ts'
import { hasWal } from '../../../src/etcd/server/start/recover.ts'
import { storedLast } from '../../../src/sim/cluster/checkers/log-terms.ts'
import { hasEntry, stepOf } from './raft-of.ts'
import { filesOf } from './witness.ts'

/** Processes that start and end, and the network between them. */
export const ofMachines = {
  started: (claim, seen) => {
    const { sim } = seen
    const { member, restart, term, last, mended } = claim
    const lines = stepOf(claim, sim).map((event) => (event.kind === 'log-line' ? event.text : ''))
    const { server, kept } = sim.member(member)
    const now = server?.node.currentTerm ?? kept?.hardState.term
    return (
      now === term &&
      hasEntry(sim, member, last) &&
      storedLast(sim.member(member)) === last.index &&
      mended.includes('log') === lines.some((line) => line.startsWith('repaired WAL')) &&
      mended.includes('snapshot') === lines.some((line) => line.startsWith('failed to read a snap file')) &&
      hasWal(seen.before(member).disk) === restart
    )
  },
  crashed: ({ member, role, lostEntries, lostBytes }, { sim, before }) => {
    const was = before(member)
    const { status, kept } = sim.member(member)
    const { index, term } = kept?.entries.at(-1) ?? kept?.snapshot ?? { index: 0, term: 0 }
    const lost = Math.max(0, (was.raft?.lastIndex ?? 0) - index)
    return (
      status === 'down' &&
      was.raft?.role === role &&
      // On the disk there may still be what an older leader had written.
      // What somebody damaged was not lost by the crash.
      (sim.tampered ||
        sim.member(member).untrue ||
        lostEntries === lost ||
        (term < was.raft.lastTerm && lostEntries > lost)) &&
      lostBytes === lostOf(filesOf(was.disk), filesOf(sim.member(member).disk))
    )
  },
  stopped: ({ member, why, text, cause, ...pos }, seen) => {
    const { sim } = seen
    const isLogged = stepOf(pos, sim).some(
      (event) => event.kind === 'log-line' && event.member === member && event.text === text,
    )
    const { status } = sim.member(member)
    const isAsked = cause >= sim.trace.firstHeld && sim.trace.at(cause).kind === 'input'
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
      until === at + sim.member(member).clock.lasts(5_000_000 + 2000 * sim.config.electionMs)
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
      sim.members.every(({ name, standing }) => standing === 'removed' || names.includes(name)) &&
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
  'link-mended': ({ from, to, apart, cause }, { sim }) => {
    const { input } = sim.trace.at(cause) as TraceOf<'input'>
    return (
      input.kind === 'mend' && input.from === from && input.to === to && sim.links.isCut(from, to) === apart
    )
  },
  dropped: ({ msg, sent, type, from, to, why }, { sim }) => {
    const was = sim.trace.at(sent)
    const byHand = sim.trace
      .since(sent)
      .some((event) => event.kind === 'input' && event.input.kind === 'drop' && event.input.message === msg)
    return (
      was.kind === 'sent' &&
      was.msg === msg &&
      was.type === type &&
      was.from === from &&
      was.to === to &&
      (why === 'reader') === (byHand || was.why === 'reader') &&
      (why !== 'stranger' || sim.member(to).identity.clusterId !== sim.member(from).identity.clusterId)
    )
  },
} satisfies Partial<Holds>

function lostOf(before: ReadonlyMap<string, number>, after: ReadonlyMap<string, number>): number {
  return [...before].reduce((sum, [path, bytes]) => sum + Math.max(0, bytes - (after.get(path) ?? 0)), 0)
}
