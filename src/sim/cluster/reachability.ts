import { getReleaseBehavior } from '../../model/releases/releases.ts'
import type { SimMicros } from '../../model/position.ts'
import type { SimClusterState } from './cluster-state.ts'
import { UNREACHABLE_AFTER_MICROS } from './append-stream.ts'
import type { SimMember } from './member.ts'

/**
 * Returns since when two members have been connected in both directions, as `one` sees it, or null if they are not. A
 * recent cut or a paused peer is not noticed yet, and most newer releases take minutes to notice. DIFF(etcd): here they
 * never do.
 */
export function connectedSince(cluster: SimClusterState, one: SimMember, other: SimMember): SimMicros | null {
  const { links } = cluster
  // Every failed dial marks the peer inactive, even while the peer's own streams carry messages.
  if (hasLostAddress(one, other)) return null
  if (!hasPeerReadTimeout(cluster)) {
    if (one.status === 'down' || other.status === 'down') return null
    const started = bothRunningSince(one, other)
    if (started === null) return null
    const there = links.connectedSinceWithoutTimeout(one.name, other.name, started)
    const back = links.connectedSinceWithoutTimeout(other.name, one.name, started)
    return there === null || back === null ? null : Math.max(there, back)
  }
  const started = responsiveSince(cluster.at, one, other)
  if (started === null) return null
  const there = links.connectedSince(one.name, other.name, cluster.at)
  const back = links.connectedSince(other.name, one.name, cluster.at)
  return there === null || back === null ? null : Math.max(started, there, back)
}

/**
 * For releases with a read timeout: returns since when neither process has been paused that long, or null if one is now
 * or is down.
 */
function responsiveSince(now: SimMicros, one: SimMember, other: SimMember): SimMicros | null {
  const met = one.status === 'down' || other.status === 'down' ? null : bothRunningSince(one, other)
  const silent = [one, other]
    .flatMap(({ lastPause }) => lastPause ?? [])
    .filter(({ from, until }) => (until ?? now) - from >= UNREACHABLE_AFTER_MICROS)
  if (met === null || silent.some(({ until }) => until === null)) return null
  return Math.max(met, ...silent.map(({ until }) => until ?? met))
}

/**
 * Returns when both processes first ran at the same time, or null if they have not. A paused process keeps its
 * connections but accepts no new ones.
 */
function bothRunningSince(one: SimMember, other: SimMember): SimMicros | null {
  const started = Math.max(one.startedAt, other.startedAt)
  const pauses = [one, other].flatMap((member) => member.lastPause ?? []).filter(({ from }) => from < started)
  if (pauses.some(({ until }) => until === null)) return null
  return Math.max(started, ...pauses.map(({ until }) => until ?? started))
}

/** Returns true if the member's release closes a peer connection that stays silent. */
export function hasPeerReadTimeout({ config }: SimClusterState): boolean {
  return !getReleaseBehavior(config.release).has('no-peer-read-timeout')
}

/** Returns true if the link between two members is up in both directions. */
export function isLinkUp({ links }: SimClusterState, one: SimMember, other: SimMember): boolean {
  return !links.isCut(one.name, other.name) && !links.isCut(other.name, one.name)
}

/** Returns true if both members are running and the link between them is up in both directions. */
export function canReach(cluster: SimClusterState, one: SimMember, other: SimMember): boolean {
  return one.status === 'running' && other.status === 'running' && isLinkUp(cluster, one, other)
}

/** Returns the running member that listens on a peer URL, if `from` can reach it in both directions. */
export function findReachableMemberByUrl(
  { links, members }: SimClusterState,
  from: SimMember,
  url: string,
): SimMember | undefined {
  return members.find(
    (one) =>
      one.status === 'running' &&
      one.listenPeerUrls.includes(url) &&
      !links.isCut(from.name, one.name) &&
      !links.isCut(one.name, from.name),
  )
}

/**
 * Returns true if `to` listens on a peer URL in `from`'s member list. Streams are dialed by the reading side, so by
 * itself this matters only for one-off HTTP requests: snapshots, version checks and forwarded requests.
 */
export function listensOnAdvertisedUrl(from: SimMember, to: SimMember): boolean {
  const advertised = from.server?.membership.member(to.id)?.peerURLs
  return (
    advertised === undefined ||
    to.listenPeerUrls.length === 0 ||
    advertised.some((url) => to.listenPeerUrls.includes(url))
  )
}

/**
 * Returns whether `from` has no stream to `to` and cannot dial one, because `to` listens elsewhere. Changing the member
 * list alone does not close streams that are open.
 */
function hasLostAddress(from: SimMember, to: SimMember): boolean {
  return (
    (from.hasOwnPeerUrls || to.hasOwnPeerUrls) &&
    !listensOnAdvertisedUrl(from, to) &&
    to.peerUrlReplacedAt <= Math.max(from.startedAt, to.startedAt)
  )
}

/**
 * Returns whether two members have no connection at all, because neither listens where the other dials. One right address
 * is enough: that side's messages go by HTTP requests, and the other's over the stream that it opens.
 */
export function haveLostEachOthersAddress(one: SimMember, other: SimMember): boolean {
  return hasLostAddress(one, other) && hasLostAddress(other, one)
}
