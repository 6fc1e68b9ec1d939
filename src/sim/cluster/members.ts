import type { Id64 } from '../../base/id64.ts'
import type { ConfState } from '../../model/pb/raftpb.ts'
import type { Name } from '../../model/input/input.ts'
import { quorumIn } from '../../model/recording/quorum-in.ts'
import { factsOf } from '../../model/releases/releases.ts'
import type { SimMicros } from '../../model/position.ts'
import type { MemberChange } from '../../etcd/server/membership/membership.ts'
import type { Cluster } from './cluster.ts'
import { UNREACHABLE_AFTER_MICROS } from './links.ts'
import type { SimMember } from './member.ts'

/**
 * Since when two members have connections both ways, as the first one knows; null when they have none. A fresh cut is not noticed yet,
 * and by most newer releases not for minutes, nor is a process that stands still. DIFF(etcd): here they never notice it.
 */
export function connectedSince(cluster: Cluster, one: SimMember, other: SimMember): SimMicros | null {
  const { links } = cluster
  if (!noticesSilence(cluster, one)) {
    if (one.status === 'down' || other.status === 'down') return null
    const started = metAt(one, other)
    if (started === null) return null
    const there = links.patientSince(one.name, other.name, started)
    const back = links.patientSince(other.name, one.name, started)
    return there === null || back === null ? null : Math.max(there, back)
  }
  const started = heardSince(cluster.at, one, other)
  if (started === null) return null
  const there = links.connectedSince(one.name, other.name, cluster.at)
  const back = links.connectedSince(other.name, one.name, cluster.at)
  return there === null || back === null ? null : Math.max(started, there, back)
}

/** Where silence breaks a connection: since when neither process has stood still for so long. null: one does now, or is down. */
function heardSince(now: SimMicros, one: SimMember, other: SimMember): SimMicros | null {
  const met = one.status === 'down' || other.status === 'down' ? null : metAt(one, other)
  const silent = [one, other]
    .flatMap(({ stood }) => stood ?? [])
    .filter(({ from, until }) => (until ?? now) - from >= UNREACHABLE_AFTER_MICROS)
  if (met === null || silent.some(({ until }) => until === null)) return null
  return Math.max(met, ...silent.map(({ until }) => until ?? met))
}

/** When both processes ran for the first time: one that stands still keeps its connections, but takes no new ones. null: not yet. */
function metAt(one: SimMember, other: SimMember): SimMicros | null {
  const started = Math.max(one.startedAt, other.startedAt)
  const stood = [one, other].flatMap((member) => member.stood ?? []).filter(({ from }) => from < started)
  if (stood.some(({ until }) => until === null)) return null
  return Math.max(started, ...stood.map(({ until }) => until ?? started))
}

export function noticesSilence({ config }: Cluster, { release }: SimMember): boolean {
  return !factsOf(release ?? config.release).has('ignores-silence')
}

/** Whether a question that one member asks another now comes back answered. */
export function reaches({ links }: Cluster, one: SimMember, other: SimMember): boolean {
  const isWhole = !links.isCut(one.name, other.name) && !links.isCut(other.name, one.name)
  return one.status === 'running' && other.status === 'running' && isWhole
}

/** Who runs behind a peer URL, when a question from `from` comes back answered. */
export function reachesAt({ links, members }: Cluster, from: SimMember, url: string): SimMember | undefined {
  return members.find(
    (one) =>
      one.status === 'running' &&
      one.listens.includes(url) &&
      !links.isCut(from.name, one.name) &&
      !links.isCut(one.name, from.name),
  )
}

/**
 * Whether `from` finds `to` at an address that its membership tells. Streams are opened by the one who reads, so only what is
 * posted needs this: a snapshot, the question for a version, a request that is handed on.
 */
export function listensWhereTold(from: SimMember, to: SimMember): boolean {
  const told = from.server?.membership.member(to.id)?.peerURLs
  return told === undefined || to.listens.length === 0 || told.some((url) => to.listens.includes(url))
}

/** A configuration was applied at `by`: the first time anywhere it takes effect on the machines too. */
export function membersChanged(
  cluster: Cluster,
  by: SimMember,
  index: number,
  changes: readonly MemberChange[],
  state: ConfState,
): void {
  const { clusterId } = by.identity
  if (index <= (cluster.configuredTo.get(clusterId) ?? 0)) return
  cluster.configuredTo = new Map(cluster.configuredTo).set(clusterId, index)
  cluster.leastVoters = Math.min(cluster.leastVoters, state.voters.length)
  for (const change of changes) memberChanged(cluster, by, change, state)
  const joint = state.votersOutgoing.length > 0
  if (joint === cluster.joint) return
  cluster.joint = joint
  // Where histories have forked, it was the other one that was joint: a change of one member leaves nothing.
  if (by.server?.node.entry(index)?.type === 'EntryConfChange') return
  const names = (ids: readonly Id64[]): readonly Name[] =>
    cluster.members.filter((one) => ids.includes(one.id)).map(({ name }) => name)
  cluster.emit({
    kind: 'joint',
    member: by.name,
    index,
    stage: joint ? 'entered' : 'left',
    voters: names(state.voters),
    outgoing: names(state.votersOutgoing),
    auto: state.autoLeave,
  })
}

function memberChanged(cluster: Cluster, by: SimMember, change: MemberChange, state: ConfState): void {
  const { index, id, kind } = change
  const subject = cluster.memberOf(id) ?? newcomer(cluster, by, change)
  subject.standing = kind === 'removed' ? 'removed' : state.learners.includes(id) ? 'learner' : 'voter'
  cluster.emit({
    kind: 'configured',
    member: by.name,
    index,
    change: kind,
    subject: subject.name,
    voters: state.voters.length,
    quorum: quorumIn(cluster.config, state.voters.length),
    learners: state.learners.length,
  })
}

/** No new member's machine can be called so. */
export function isTaken(cluster: Cluster, name: Name): boolean {
  const known = cluster.find(name)
  return cluster.clients.has(name) || (known !== undefined && !isFree(known))
}

/** A machine that a member was removed from: another may be started on it, under the same name. */
export function isFree({ standing, status }: SimMember): boolean {
  return standing === 'removed' && status === 'down'
}

/** It stands on the side of the wall where the one stands that knows of it first. */
function newcomer(cluster: Cluster, by: SimMember, { id }: MemberChange): SimMember {
  const wanted = cluster.introduced.get(id) ?? id
  const known = cluster.find(wanted)
  const name = known === undefined || isFree(known) ? wanted : id
  const peerURLs = by.server?.membership.member(id)?.peerURLs ?? []
  const { clusterId } = by.identity
  const clientURLs = peerURLs.map(clientUrlOf)
  const member = cluster.addMember({
    name,
    etcdName: name,
    id,
    clusterId,
    clientURLs,
    joins: true,
    flags: null,
  })
  const { links, at } = cluster
  if (links.groups === null || links.groups.flat().includes(name)) return member
  links.groups = links.groups.map((group) => (group.includes(by.name) ? [...group, name] : group))
  links.settleCuts(
    cluster.members.map((one) => one.name),
    at,
  )
  return member
}

/** The port before the peers' one, as in etcd's defaults 2379 and 2380. */
function clientUrlOf(peerURL: string): string {
  return peerURL.replace(/:(\d+)$/, (_, port) => `:${Number(port) - 1}`)
}
