import { assert } from '../../base/assert.ts'
import type { Member } from '../../model/pb/membership.ts'
import type { Name } from '../../model/input/input.ts'
import { serverConfig } from '../../model/recording/server-settings.ts'
import { factsOf } from '../../model/releases/releases.ts'
import { memberEntries } from '../../etcd/server/initial-members.ts'
import { entryFacts } from '../../etcd/server/payload.ts'
import { hasWal } from '../../etcd/server/start/recover.ts'
import { runServer, startServer } from '../../etcd/server/server.ts'
import { REMOVED, REMOVED_LINES } from '../../etcd/server/server-log.ts'
import type { Cluster } from './cluster.ts'
import { tellFound } from './found-log.ts'
import { dialPeers } from './dial.ts'
import { drive } from './member-host.ts'
import { tellLine } from './log-lines.ts'
import type { SimMember } from './member.ts'
import { diedProcess } from './process-end.ts'
import { nameOfId } from './raft-trace.ts'
import type { Task } from './task.ts'
import { beginCluster, takeIdsOfFlags, takeIdsOfLog } from './whose-cluster.ts'

/** A process starts on its member's disk: the first time it boots, later it rebuilds itself from the WAL. */
export function startProcess(cluster: Cluster, member: SimMember, forceNewCluster = false): void {
  assert(member.status === 'down', 'only a member that is down starts')
  const restart = hasWal(member.disk)
  // Who has just been added, perhaps in place of another, has promised nothing yet.
  if (!restart && member.incarnation === member.ranBefore) member.untrue = false
  else cluster.tampered ||= member.untrue
  if (restart && !takeIdsOfLog(cluster, member)) return startsUnderOldId(cluster, member)
  const founders = restart ? [] : takeIdsOfFlags(cluster, member)
  const { name, etcdName, id, clusterId, clientURLs, joins } = member.identity
  member.incarnation++
  member.status = 'running'
  member.startedAt = cluster.at
  member.stood = null
  member.kept = null
  member.listens = addressesOf(cluster, member)
  const rng = cluster.chances.root.fork(`raft/${name}/${member.incarnation}`)
  const options = {
    id,
    clusterId,
    founders,
    name: etcdName,
    clientURLs,
    joins,
    bootstrapped: isKnown(cluster, member),
    forceNewCluster,
    etcd: factsOf(member.release ?? cluster.config.release),
    config: serverConfig(cluster.config, member.flags),
    quotaBytes: member.quotaBytes ?? cluster.config.quotaBytes,
    rng,
  }
  const { skipsFsync } = options.config
  if (skipsFsync || member.skipsFsync) member.disk.lies = skipsFsync
  member.skipsFsync = skipsFsync
  member.untrue ||= skipsFsync
  const now = member.clock.shows(cluster.at)
  const wallMillis = cluster.config.epochMs + Math.floor(now / 1000)
  const started = startServer(options, member.disk, now, wallMillis)
  if (!started.ok) return diedProcess(cluster, member, started.error)
  const { server, lines, mended } = started.value
  member.server = server
  const { term, lastTerm, lastIndex, committed } = server.node.status()
  const last = { term: lastTerm, index: lastIndex }
  cluster.emit({
    kind: 'started',
    member: name,
    restart,
    term,
    last,
    commit: committed,
    mended,
    release: member.release,
    db: server.backend.size,
    quotaBytes: options.quotaBytes,
  })
  const { membership, applied } = server
  const begins = beginCluster(
    cluster,
    member,
    restart ? membership.members : founders,
    applied || founders.length,
  )
  if (founders.length > 0) tellBootstrap(cluster, member, founders, begins || member.index === 0)
  if (restart && member.incarnation === 1) tellFound(cluster, member)
  for (const line of lines) tellLine(cluster, member, line)
  drive(cluster, member, (started, host) => runServer(started, restart, host))
  if (member.server === null) return
  scheduleTick(cluster, member)
  dialPeers(cluster, member)
}

/**
 * The data dir is that of a member that was removed, and the name has been given to another since: etcd goes by the id in the
 * WAL. DIFF(etcd): it hears from its peers that it was removed; here it dies at once, whether it would reach one or not.
 */
function startsUnderOldId(cluster: Cluster, member: SimMember): void {
  member.status = 'down'
  diedProcess(cluster, member, REMOVED, REMOVED_LINES)
}

/** An operator starts a member under the addresses that the others know, which are its first ones before anybody does. */
function addressesOf(cluster: Cluster, member: SimMember): readonly string[] {
  const leader = cluster.members.find(({ server }) => server?.isLeader === true)
  const told = leader?.server?.membership.member(member.id)?.peerURLs
  const first = cluster.config.initialCluster.find(({ name }) => name === member.name)?.peerURLs ?? []
  return told ?? (member.listens.length > 0 ? member.listens : first)
}

/** A peer that can be asked tells of this member that it has published its addresses (etcd's `isMemberBootstrapped`). */
function isKnown(cluster: Cluster, member: SimMember): boolean {
  return cluster.members.some(({ name, status, server }) => {
    if (name === member.name || status !== 'running' || server === null) return false
    const { links } = cluster
    if (links.isCut(name, member.name) || links.isCut(member.name, name)) return false
    return (server.membership.member(member.id)?.clientURLs.length ?? 0) > 0
  })
}

/** The process stops running but keeps its memory; what arrives waits. */
export function pauseProcess(cluster: Cluster, member: SimMember): void {
  member.status = 'paused'
  member.stood = { from: cluster.at, until: null }
  cluster.queue.retain((task) => task.kind !== 'tick' || task.member !== member.name)
  cluster.emit({ kind: 'paused', member: member.name })
}

export function resumeProcess(cluster: Cluster, member: SimMember): void {
  member.status = 'running'
  if (member.stood !== null) member.stood = { ...member.stood, until: cluster.at }
  cluster.emit({ kind: 'resumed', member: member.name })
  const { parked } = member
  member.parked = []
  // Proposals that others handed on wait in a queue of their own (rafthttp's propc): by then the member knows who leads now.
  const isProposal = (task: Task): boolean =>
    task.kind === 'arrive' && cluster.flights.get(task.flight)?.type === 'MsgProp'
  for (const task of parked) if (!isProposal(task)) cluster.reschedule(task, cluster.at)
  for (const task of parked) if (isProposal(task)) cluster.reschedule(task, cluster.at)
  scheduleTick(cluster, member)
}

export function scheduleTick(cluster: Cluster, member: SimMember): void {
  member.nextTickAt = member.tickAfter(cluster.at)
  cluster.scheduleTick(member)
}

/** Everybody boots with the same entries; what they are is told once, by the first member. */
function tellBootstrap(
  cluster: Cluster,
  member: SimMember,
  founders: readonly Member[],
  isFirst: boolean,
): void {
  const entries = memberEntries(founders)
  const nameOf = nameOfId((id) => cluster.named(id))
  cluster.emit({
    kind: 'appended',
    member: member.name,
    first: 1,
    last: entries.length,
    term: 1,
    own: false,
    entries: isFirst ? entries.map((entry) => entryFacts(entry, nameOf)) : [],
  })
}

/** Names of the members that run now, in member order. */
export function runningNames(cluster: Cluster): readonly Name[] {
  return cluster.members.filter(({ status }) => status !== 'down').map(({ name }) => name)
}
