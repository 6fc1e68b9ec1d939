import { assert } from '../../base/assert.ts'
import type { Id64 } from '../../base/id64.ts'
import type { Member } from '../../etcd/pb/membership.ts'
import { resolveServerConfig } from '../../model/recording/server-settings.ts'
import { getReleaseBehavior } from '../../model/releases/releases.ts'
import { serverFlagType } from '../../model/releases/server-flags.ts'
import { bootstrapEntries } from '../../etcd/server/initial-members.ts'
import { summarizeEntryPayload } from '../../etcd/server/payload.ts'
import { hasWal } from '../../etcd/server/start/recover.ts'
import { runServerStartupTasks, startServer } from '../../etcd/server/server.ts'
import { MEMBER_REMOVED_ERROR, MEMBER_REMOVED_LOG_LINES } from '../../etcd/server/server-log.ts'
import type { SimClusterState } from './cluster-state.ts'
import { emitInitialLogEntries } from './initial-log.ts'
import { dialPeers } from './peer-dial.ts'
import { withMemberServer } from './member-host.ts'
import { emitLogLine } from './log-lines.ts'
import type { SimMember } from './member.ts'
import { exitWithFatalError } from './process-exit.ts'
import { createMemberNameResolver } from './raft-trace.ts'
import { findClientRequest } from './clients/request-outcomes.ts'
import type { SimTask } from './task.ts'
import { registerCluster, adoptIdsFromFlags, adoptIdsFromWal } from './cluster-identity.ts'

/** Starts a member's process. It bootstraps if the disk has no WAL, and otherwise recovers from the WAL. */
export function startProcess(cluster: SimClusterState, member: SimMember, forceNewCluster = false): void {
  assert(member.status === 'down', 'only a member that is down can start')
  const { release } = cluster.config
  // A recording may give a member a flag that its release lacks.
  const unknown = Object.keys(member.flags).find((flag) => serverFlagType(flag, release) === null)
  if (unknown !== undefined)
    return exitWithFatalError(cluster, member, `flag provided but not defined: -${unknown}`)
  const restart = hasWal(member.disk)
  // A newly added member, even on a reused machine, has no durable state to lose yet.
  if (!restart && member.incarnation === member.priorIncarnations) member.diskTampered = false
  else cluster.tampered ||= member.diskTampered
  if (restart && !adoptIdsFromWal(cluster, member)) return exitAsRemoved(cluster, member)
  const initialMembers = restart ? [] : adoptIdsFromFlags(cluster, member)
  const { name, etcdName, id, clusterId, clientURLs, joins: joinsExisting } = member.identity
  member.incarnation++
  member.status = 'running'
  member.startedAt = cluster.at
  member.fatalError = null
  member.lastPause = null
  member.diskState = null
  if (!member.hasOwnPeerUrls) member.listenPeerUrls = listenUrlsFor(cluster, member)
  member.updatedPeerUrls = null
  const rng = cluster.rngs.root.fork(`raft/${name}/${member.incarnation}`)
  const options = {
    id,
    clusterId,
    initialMembers,
    name: etcdName,
    clientURLs,
    joinsExisting,
    bootstrapped: isMemberBootstrapped(cluster, member),
    forceNewCluster,
    etcd: getReleaseBehavior(release),
    config: resolveServerConfig(cluster.config, member.flags),
    quotaBytes: member.quotaBytes ?? cluster.config.quotaBytes,
    rng,
  }
  const { skipsFsync } = options.config
  if (skipsFsync || member.skipsFsync) member.disk.ignoresFsync = skipsFsync
  member.skipsFsync = skipsFsync
  member.diskTampered ||= skipsFsync
  const now = member.clock.toLocalTime(cluster.at)
  const wallMillis = cluster.config.epochMs + Math.floor(now / 1000)
  const started = startServer(options, member.disk, now, wallMillis)
  if (!started.ok) return exitWithFatalError(cluster, member, started.error)
  const { server, lines, repairs, resurrected, forced } = started.value
  const names = (ids: readonly Id64[]) =>
    ids.map(createMemberNameResolver((one) => cluster.resolveId(one))).sort()
  cluster.hasResurrectedEntries ||= resurrected > 0
  member.server = server
  const { term, lastTerm, lastIndex, committed } = server.node.status()
  const last = { term: lastTerm, index: lastIndex }
  // A given log is where the run begins, not something that the member recovers.
  const recovers = restart && (member.incarnation > 1 || cluster.config.logs === undefined || cluster.at > 0)
  cluster.emit({
    kind: 'started',
    member: name,
    restart: recovers,
    term,
    last,
    commit: committed,
    repairs,
    ...(resurrected > 0 && { resurrected }),
    ...(forced && { forced: { removed: names(forced.removed), keptLearners: names(forced.keptLearners) } }),
  })
  const { membership, applied, consistentIndex } = server
  if (recovers) {
    const [next, isRepaired] = [Math.max(applied, consistentIndex) + 1, repairs.includes('log')]
    cluster.emit({
      kind: 'replayed',
      member: name,
      snapshot: applied,
      last: lastIndex,
      next,
      isRepaired,
      ...(resurrected > 0 && { resurrected }),
    })
  }
  const begins = registerCluster(
    cluster,
    member,
    restart ? membership.members : initialMembers,
    applied || initialMembers.length,
  )
  if (initialMembers.length > 0 && cluster.config.paper !== true)
    emitBootstrapEntries(cluster, member, initialMembers, begins || member.index === 0)
  if (restart && member.incarnation === 1) emitInitialLogEntries(cluster, member)
  for (const line of lines) emitLogLine(cluster, member, line)
  withMemberServer(cluster, member, (started, host) => runServerStartupTasks(started, restart, host))
  if (member.server === null) return
  scheduleTick(cluster, member)
  dialPeers(cluster, member)
}

/**
 * Fails a start on a removed member's data dir whose name has been reused: etcd takes its ID from the WAL. DIFF(etcd):
 * it learns of its removal from its peers; here it exits immediately, even if none is reachable.
 */
function exitAsRemoved(cluster: SimClusterState, member: SimMember): void {
  member.status = 'down'
  exitWithFatalError(cluster, member, MEMBER_REMOVED_ERROR, MEMBER_REMOVED_LOG_LINES)
}

/**
 * Returns the peer URLs to listen on: those in the leader's member list, or else the member's updated, previous or
 * initial ones.
 */
function listenUrlsFor(cluster: SimClusterState, member: SimMember): readonly string[] {
  const leader = cluster.members.find(({ server }) => server?.isLeader === true)
  const advertised = leader?.server?.membership.member(member.id)?.peerURLs
  const first = cluster.config.initialCluster.find(({ name }) => name === member.name)?.peerURLs ?? []
  return (
    advertised ?? member.updatedPeerUrls ?? (member.listenPeerUrls.length > 0 ? member.listenPeerUrls : first)
  )
}

/**
 * Returns true if a reachable peer reports that this member has published its client URLs (etcd's
 * `isMemberBootstrapped`).
 */
function isMemberBootstrapped(cluster: SimClusterState, member: SimMember): boolean {
  if (cluster.config.paper === true) return member.incarnation > 1 && !member.identity.joins
  return cluster.members.some(({ name, status, server }) => {
    if (name === member.name || status !== 'running' || server === null) return false
    const { links } = cluster
    if (links.isCut(name, member.name) || links.isCut(member.name, name)) return false
    return (server.membership.member(member.id)?.clientURLs.length ?? 0) > 0
  })
}

/** Pauses a process. It keeps its memory, and incoming messages queue up. */
export function pauseProcess(cluster: SimClusterState, member: SimMember): void {
  member.status = 'paused'
  member.lastPause = { from: cluster.at, until: null }
  cluster.queue.retain((task) => task.kind !== 'tick' || task.member !== member.name)
  cluster.emit({ kind: 'paused', member: member.name })
}

export function resumeProcess(cluster: SimClusterState, member: SimMember): void {
  member.status = 'running'
  if (member.lastPause !== null) member.lastPause = { ...member.lastPause, until: cluster.at }
  cluster.emit({ kind: 'resumed', member: member.name })
  const { deferredTasks } = member
  member.deferredTasks = []
  // Forwarded proposals wait in their own queue (rafthttp's propc), so the member learns the current leader before it
  // handles them.
  const isProposal = (task: SimTask): boolean =>
    task.kind === 'arrive' && cluster.flights.get(task.flight)?.type === 'MsgProp'
  const early = pickEarlyQueries(cluster, member, deferredTasks)
  const rank = (task: SimTask): number => (early.includes(task) ? 0 : isProposal(task) ? 2 : 1)
  for (const task of deferredTasks.toSorted((a, b) => rank(a) - rank(b))) cluster.reschedule(task, cluster.at)
  scheduleTick(cluster, member)
}

/**
 * Returns the queued client requests that a resumed leader answers before it reads its peers' messages. TimeToLive and
 * Status need no quorum, so in etcd they race with the news of a new leader. If they win, they report the old term, and
 * a TTL that kept running during the pause and may be negative. They win on even seeds, so that the next seed
 * always shows the other outcome.
 */
function pickEarlyQueries(
  cluster: SimClusterState,
  member: SimMember,
  tasks: readonly SimTask[],
): readonly SimTask[] {
  if (member.server?.isLeader !== true || cluster.seed % 2 !== 0) return []
  return tasks.filter((task) => {
    const flight = task.kind === 'arrive' ? cluster.flights.get(task.flight) : undefined
    if (flight?.type !== 'ClientRequest' || cluster.find(flight.from) !== undefined) return false
    const opened = findClientRequest(cluster, flight.request)?.opened
    return opened?.state === 'waiting' && ['lease-timetolive', 'status'].includes(opened.what.verb)
  })
}

/** Replaces the pending tick of a member whose tick interval has changed. */
export function rescheduleTick(cluster: SimClusterState, member: SimMember): void {
  member.tickPhase %= member.tickMicros
  if (member.status !== 'running') return
  cluster.queue.retain((task) => task.kind !== 'tick' || task.member !== member.name)
  scheduleTick(cluster, member)
}

function scheduleTick(cluster: SimClusterState, member: SimMember): void {
  member.nextTickAt = member.tickAfter(cluster.at)
  cluster.scheduleTick(member)
}

/** Emits the bootstrap entries. They are the same on all members, so only the first member's event lists them. */
function emitBootstrapEntries(
  cluster: SimClusterState,
  member: SimMember,
  founders: readonly Member[],
  isFirst: boolean,
): void {
  const entries = bootstrapEntries(founders)
  const nameOf = createMemberNameResolver((id) => cluster.resolveId(id))
  cluster.emit({
    kind: 'appended',
    member: member.name,
    first: 1,
    last: entries.length,
    term: 1,
    own: false,
    entries: isFirst ? entries.map((entry) => summarizeEntryPayload(entry, nameOf)) : [],
  })
}
