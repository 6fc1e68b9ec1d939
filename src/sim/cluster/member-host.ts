import { machineName } from '../../model/input/machine-name.ts'
import { ID_NONE, parseId64, type Id64 } from '../../base/id64.ts'
import type { ConfState, Message } from '../../model/pb/raftpb.ts'
import type { ResponseHeader } from '../../model/pb/rpcpb.ts'
import type { MemberRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/input/input.ts'
import { compareReleases, type Release } from '../../model/releases/releases.ts'
import type { SimMicros } from '../../model/position.ts'
import type { FileContent } from '../../etcd/disk/disk.ts'
import type { MemberChange } from '../../etcd/server/membership/membership.ts'
import { alarmOf } from '../../etcd/server/payload.ts'
import { reportUnreachable } from '../../etcd/server/server.ts'
import type {
  PeerHash,
  PeerReleases,
  AppliedEvent,
  ServerAnswer,
  ServerEvent,
  ServerHost,
  ServerTimer,
} from '../../etcd/server/server-host.ts'
import { headerOf } from '../../etcd/server/rpc/header.ts'
import { hashKv } from '../../etcd/server/rpc/maintenance.ts'
import type { ServerLogLine } from '../../etcd/server/server-log-line.ts'
import type { ServerState } from '../../etcd/server/server-state.ts'
import type { RaftEvent } from '../../etcd/raft/raft-event.ts'
import type { Cluster } from './cluster.ts'
import { tellLine } from './log-lines.ts'
import type { SimMember } from './member.ts'
import { isTaken, connectedSince, listensWhereTold, membersChanged, reaches } from './members.ts'
import { sendMessage, sendOutside } from './network.ts'
import { diedProcess } from './process-end.ts'
import { nameOfId, raftFacts } from './raft-trace.ts'
import { ownerOf } from './requests.ts'
import { tearIfWanted } from './torn-write.ts'
import { tellEntry, toldEntries } from './whose-entry.ts'
import { startWorkload } from './workload-clock.ts'

/**
 * Lets `act` drive a member's server, then tells the server of the peers that its messages did not reach.
 * `act` is a call, not state.
 */
export function drive(
  cluster: Cluster,
  member: SimMember,
  act: (server: ServerState, host: ServerHost) => void,
): void {
  const { server } = member
  if (server === null) return
  let host = cluster.hosts.get(member)
  if (host === undefined) {
    host = new MemberHost(cluster, member)
    cluster.hosts.set(member, host)
  }
  act(server, host)
  while (cluster.unreachable.length > 0) {
    const missed = new Set(cluster.unreachable.filter(({ from }) => from === member).map(({ peer }) => peer))
    cluster.unreachable = []
    for (const peer of missed) reportUnreachable(server, peer, host)
  }
  const { dying } = cluster
  cluster.dying = []
  for (const { member: dead, text } of dying) diedProcess(cluster, dead, text)
}

/** So long a member waits before it hands a request on once more. */
const TRIES_AGAIN_MICROS = 50_000

/** What surrounds one member's server: the simulation's answer to each of its wishes. */
class MemberHost implements ServerHost {
  private readonly nameOf: (id: Id64) => Name

  constructor(
    private readonly cluster: Cluster,
    private readonly member: SimMember,
  ) {
    this.nameOf = nameOfId((id) => cluster.named(id))
  }

  /** The server's times are those of its machine's own clock. */
  get now(): SimMicros {
    return this.member.clock.shows(this.cluster.at)
  }

  raft(events: readonly RaftEvent[]): void {
    for (const event of events) {
      const facts = raftFacts(this.member.name, event, this.nameOf, this.tell)
      if (facts === null) continue
      this.cluster.emit(facts)
      if (event.kind === 'role' && event.to === 'leader') startWorkload(this.cluster)
    }
  }

  /** Entries are told once, by the leader that appends them, and again when they are struck. */
  private readonly tell: Parameters<typeof raftFacts>[3] = (event) => {
    if (event.kind === 'truncated') return toldEntries(this.cluster.trace, event.entries)
    return event.kind === 'proposal-dropped' || event.own
      ? event.entries.map((entry) => tellEntry(this.cluster, entry))
      : []
  }

  event(event: ServerEvent): void {
    const member = this.member.name
    if (event.kind === 'believed') {
      const lead = event.lead === ID_NONE ? null : this.nameOf(event.lead)
      this.cluster.emit({ kind: 'believed', member, lead })
      return
    }
    if (event.kind === 'snapshot-sent') {
      this.cluster.emit({ member, ...event, to: this.nameOf(event.to) })
      return
    }
    if (event.kind === 'snapshot-received') {
      this.cluster.emit({ member, ...event, from: this.nameOf(event.from) })
      return
    }
    if (event.kind === 'compacted' || event.kind === 'alarm') return this.applied(event)
    if (event.kind === 'member-refused') {
      const subject = subjectOf(event.what, this.nameOf)
      const connected = event.connected.map(this.nameOf)
      const missing = event.missing.map(this.nameOf)
      this.cluster.emit({ member, ...event, subject, connected, missing })
      return
    }
    if (event.kind !== 'proposed') {
      this.cluster.emit({ member, ...event })
      return
    }
    const lead = this.member.server?.nodeLead
    const leader = lead === undefined ? undefined : this.cluster.memberOf(lead)
    this.cluster.emit({ member, ...event, lead: leader?.name ?? null })
  }

  /** Every member applies it: the first tells. */
  private applied(event: AppliedEvent): void {
    const { cluster, member } = this
    const entry = `${event.term}·${event.index}`
    if (cluster.effectsTold.has(entry)) return
    cluster.effectsTold = new Set(cluster.effectsTold).add(entry)
    if (event.kind === 'alarm') {
      const { kind, subject, alarm, raised, left } = event
      cluster.emit({
        kind,
        member: member.name,
        subject: alarmOf({ memberId: subject }, this.nameOf),
        alarm,
        raised,
        left,
      })
      return
    }
    const { kind, revision } = event
    const asked = cluster.members.find(({ server }) => server?.compactor.asked?.revision === revision)
    cluster.emit({ kind, member: (asked ?? member).name, revision, auto: asked !== undefined })
  }

  log(line: ServerLogLine): void {
    tellLine(this.cluster, this.member, line)
  }

  send(messages: readonly Message[]): void {
    for (const m of messages) sendMessage(this.cluster, this.member, m)
  }

  sendSnapshot(message: Message, db: FileContent): void {
    sendMessage(this.cluster, this.member, message, db)
  }

  die(text: string): void {
    this.cluster.dying.push({ member: this.member, text })
  }

  get fsyncMicros(): SimMicros {
    return this.member.clock.measures(this.member.syncTakes)
  }

  beginSync(): void {
    const { cluster, member } = this
    const doneAt = cluster.at + member.syncTakes
    member.sync = { startedAt: cluster.at, doneAt }
    // The event just told is the write that must become durable.
    cluster.schedule(doneAt, cluster.trace.length - 1, { kind: 'disk-done', member: member.name })
    tearIfWanted(cluster, member)
  }

  answer(request: number, answer: ServerAnswer): void {
    const client = ownerOf(this.cluster, request)
    if (client !== null) sendOutside(this.cluster, this.member.name, client, request, answer)
  }

  wake(at: SimMicros, timer: ServerTimer): void {
    const { cluster, member } = this
    // A slow clock has shown the same for some microseconds already.
    const due = Math.max(cluster.at, member.clock.whenShows(at))
    cluster.schedule(due, cluster.cause, { kind: 'server-timer', member: member.name, timer })
  }

  unwake(timer: ServerTimer): void {
    const { name } = this.member
    this.cluster.queue.retain(
      (task) => task.kind !== 'server-timer' || task.member !== name || task.timer !== timer,
    )
  }

  askPeers(): PeerReleases | null {
    const { links, members, config } = this.cluster
    const { name, server } = this.member
    let longest = 0
    const heard: Release[] = [server?.options.etcd.release ?? config.release]
    for (const peer of members) {
      if (peer === this.member || server?.membership.member(peer.id) === undefined) continue
      if (!listensWhereTold(this.member, peer)) return null
      if (peer.status !== 'running' || links.isCut(name, peer.name) || links.isCut(peer.name, name))
        return null
      const round = links.latencyMicros(name, peer.name) + links.latencyMicros(peer.name, name)
      longest = Math.max(longest, round + 2 * links.jitterMicros)
      if (peer.server !== null) heard.push(peer.server.options.etcd.release)
    }
    const inOrder = heard.toSorted(compareReleases)
    const micros = this.member.clock.measures(longest)
    return { micros, oldest: inOrder[0] ?? config.release, newest: inOrder.at(-1) ?? config.release }
  }

  peerHashes(revision: number): readonly PeerHash[] {
    const { cluster, member } = this
    return (member.server?.membership.members ?? []).flatMap(({ id }) => {
      const peer = cluster.memberOf(id)
      if (peer === undefined || peer === member || !reaches(cluster, member, peer)) return []
      const told = peer.server === null ? '' : hashKv(peer.server, revision)
      if (typeof told === 'string' || told.kind !== 'hash-kv') return []
      const { hash, compactRevision, header } = told
      return [{ id, revision, hash, compactRevision, newestRevision: header.revision }]
    })
  }

  peerHeader(id: Id64): ResponseHeader | null {
    const server = this.cluster.memberOf(id)?.server ?? null
    return server === null ? null : headerOf(server)(server.kv.rev)
  }

  connectedSince(id: Id64): SimMicros | null {
    const peer = this.cluster.memberOf(id)
    const since = peer === undefined ? null : connectedSince(this.cluster, this.member, peer)
    return since === null ? null : this.member.clock.shows(since)
  }

  introduce(id: Id64, name: Name): void {
    const { cluster } = this
    const machine = machineName(name, (one) => isTaken(cluster, one))
    cluster.introduced = new Map(cluster.introduced).set(id, machine)
  }

  // DIFF(etcd): a member hands a promotion on over HTTP and passes the answer back; here the leader answers the client.
  relay(request: number, to: Id64): boolean {
    const { cluster, member } = this
    const leader = cluster.memberOf(to)
    if (leader === undefined || !reaches(cluster, member, leader)) return false
    if (!listensWhereTold(member, leader)) return false
    sendOutside(cluster, member.name, leader.name, request, null)
    return true
  }

  handBack(request: number, to: Id64): void {
    const { cluster, member } = this
    const asker = cluster.memberOf(to)
    if (asker === undefined) return
    const due = cluster.at + cluster.links.latencyMicros(member.name, asker.name) + TRIES_AGAIN_MICROS
    cluster.schedule(due, cluster.cause, { kind: 'relay-lost', request, member: asker.name })
  }

  configured(index: number, changes: readonly MemberChange[], state: ConfState): void {
    membersChanged(this.cluster, this.member, index, changes, state)
  }
}

/** Whom a change is about; nobody, for a list. */
function subjectOf(what: MemberRequest, nameOf: (id: Id64) => Name): Name {
  if (what.verb === 'member-add') return what.name
  const id = what.verb === 'member-list' ? undefined : parseId64(what.id)
  return id === undefined ? '' : nameOf(id)
}
