import { dyingLine } from '../../model/releases/dying-line.ts'
import { tellLine } from './log-lines.ts'
import { assert } from '../../base/assert.ts'
import type { StopReason } from '../../model/events/trace.ts'
import type { SurvivingBytes } from '../../etcd/disk/disk.ts'
import { readKept } from '../../etcd/server/start/recover.ts'
import { stopServer } from '../../etcd/server/server.ts'
import { lastWords, type ServerLogLine } from '../../etcd/server/server-log-line.ts'
import type { ServerState } from '../../etcd/server/server-state.ts'
import type { Cluster } from './cluster.ts'
import type { KeptState, SimMember } from './member.ts'
import { dropFlight, relayLost } from './network.ts'
import { breakConnections } from './reconnect.ts'

/** What it takes to put another etcd in the place of one that has ended. */
const REPLACED_MICROS = 1_000_000

/** The power is gone: the process, and with it what no fsync had covered, but for what `surviving` names. */
export function crashProcess(
  cluster: Cluster,
  member: SimMember,
  surviving: readonly SurvivingBytes[] = [],
): void {
  const { name, server } = member
  assert(server !== null, 'only a process can crash')
  const { role } = server.node.status()
  const { lostBytes, shrankBy } = member.disk.crash(surviving)
  const kept = readKept(member.disk)
  const lostEntries = lostBy(server, kept)
  cluster.emit({ kind: 'crashed', member: name, role, lostEntries, lostBytes, shrankBy })
  endProcess(cluster, member, kept)
}

/** The process ends in good order. */
export function stopProcess(cluster: Cluster, member: SimMember, why: Exclude<StopReason, 'fatal'>): void {
  const { server } = member
  assert(server !== null, 'only a process can stop')
  stopServer(server)
  cluster.emit({ kind: 'stopped', member: member.name, why, text: '' })
  const { isReplaced } = member
  endProcess(cluster, member, readKept(member.disk))
  if (isReplaced)
    cluster.schedule(cluster.at + REPLACED_MICROS, cluster.cause, { kind: 'start', member: member.name })
}

/** The process ends with a line that says why; what it had written is still there. `lines`: the last of its server's log. */
export function diedProcess(
  cluster: Cluster,
  member: SimMember,
  line: string,
  lines?: readonly ServerLogLine[],
): void {
  const { name } = member
  const text = dyingLine(line, member.release ?? cluster.config.release)
  cluster.emit({ kind: 'stopped', member: name, why: 'fatal', text })
  for (const one of lines ?? [lastWords(text)]) tellLine(cluster, member, one)
  endProcess(cluster, member, readKept(member.disk))
}

function endProcess(cluster: Cluster, member: SimMember, kept: KeptState): void {
  const { name, server } = member
  member.status = 'down'
  member.server = null
  member.kept = kept
  if (server !== null && server.kv.rev >= (member.had?.rev ?? 0)) member.had = server.kv
  member.sync = null
  member.tearsNext = false
  member.isReplaced = false
  member.closes = false
  const { parked } = member
  member.parked = []
  cluster.queue.retain((task) => !('member' in task) || task.member !== name)
  breakConnections(cluster, member)
  for (const task of parked) if (task.kind === 'arrive') dropFlight(cluster, task.flight, 'down')
  // What others had handed on to it, and it could not answer yet.
  for (const { asked } of server?.api.relays ?? [])
    if (asked.via !== null) relayLost(cluster, cluster.memberOf(asked.via), asked.request)
}

/** Entries that were written, or only in memory, and that the disk did not keep. */
function lostBy(server: ServerState, kept: KeptState): number {
  const { lastIndex } = server.node.status()
  const unsynced = server.saving?.entries ?? []
  const rewritten = unsynced.filter(
    ({ index, term }) => kept.entries[index - kept.snapshot.index - 1]?.term !== term,
  )
  const written = unsynced.at(-1)?.index ?? server.durable
  return rewritten.length + Math.max(0, lastIndex - written)
}
