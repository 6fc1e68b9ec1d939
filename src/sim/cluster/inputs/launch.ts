import { idToHex, type Id64 } from '../../../base/id64.ts'
import type { Member } from '../../../etcd/pb/membership.ts'
import {
  describeUrlMismatch,
  parseInitialCluster,
  validateUniquePeerUrls,
  type InitialMember,
} from '../../../model/recording/initial-cluster.ts'
import type { SimInputOfKind } from '../../../model/input/input.ts'
import { validateAdvertisedPeerUrls, nameNotInInitialClusterError } from '../../../etcd/etcdctl/peer-urls.ts'
import { membersFromInitialCluster } from '../../../etcd/server/initial-members.ts'
import { hasWal } from '../../../etcd/server/start/recover.ts'
import { DB_PATH } from '../../../etcd/server/storage/backend.ts'
import { createInitialBoltDb } from '../../../etcd/server/storage/backend-changes.ts'
import type { SimClusterState } from '../cluster-state.ts'
import { switchDataDir } from '../data-files.ts'
import type { SimMember } from '../member.ts'
import { findReachableMemberByUrl } from '../reachability.ts'
import { exitWithFatalError } from '../process-exit.ts'
import { startProcess } from '../process-lifecycle.ts'
import { validateMemberExists, validateMemberNotRunning, type SimInputHandler } from './input-handler.ts'

/** Starts a member from already parsed command-line flags. Checks here whether they match the cluster. */
export const launchMemberHandler: SimInputHandler<SimInputOfKind<'launch'>> = {
  validate(cluster, { member }) {
    const missing = validateMemberExists(cluster, member)
    if (missing !== null) return missing
    return validateMemberNotRunning(cluster, member)
  },
  apply(cluster, input) {
    const member = cluster.member(input.member)
    const { clientURLs, dir, client, quotaBytes } = input
    const { name: etcdName = member.name } = input
    if (dir !== undefined) switchDataDir(cluster, member, dir, client ?? null)
    if (clientURLs !== undefined) cluster.updateIdentity(member, { clientURLs: clientURLs.split(',') })
    member.quotaBytes = quotaBytes ?? null
    member.flags = input.flags ?? {}
    const initialMembers = parseInitialCluster(input.cluster)
    const own =
      input.peerURLs?.split(',') ?? initialMembers.find(({ name }) => name === etcdName)?.peerURLs ?? []
    const inUse = cluster.members
      .filter(({ status }) => status !== 'down')
      .flatMap(({ listenPeerUrls }) => own.find((url) => listenPeerUrls.includes(url)) ?? [])[0]
    if (inUse !== undefined) {
      const address = inUse.replace(/^\w+:\/\//, '')
      return exitWithFatalError(
        cluster,
        member,
        `discovery failed: listen tcp ${address}: bind: address already in use`,
      )
    }
    const { listenPeerUrls: before } = member
    const moves = before.length > 0 && !own.some((url) => before.includes(url))
    member.hasOwnPeerUrls ||= hasWal(member.disk) && (moves || input.peerURLs !== undefined)
    member.listenPeerUrls = own
    if (!hasWal(member.disk)) {
      const joins = input.joins === true
      const { identity } = member
      cluster.updateIdentity(member, { flags: { members: initialMembers, token: input.token }, joins })
      const problem =
        validateBootstrapFlags(etcdName, initialMembers, own, joins) ??
        (joins ? joinExistingCluster(cluster, member, initialMembers, input.token) : null)
      if (problem !== null) {
        cluster.updateIdentity(member, identity)
        createEmptyDb(member)
        return exitWithFatalError(cluster, member, `discovery failed: ${problem}`)
      }
    }
    if (etcdName !== member.identity.etcdName) cluster.updateIdentity(member, { etcdName })
    // The flag applies to the data dir that the process opens, and only if that has a WAL.
    const forceNewCluster = input.forceNewCluster === true && hasWal(member.disk)
    cluster.tampered ||= forceNewCluster
    startProcess(cluster, member, forceNewCluster)
  },
}

/** Returns the error for invalid bootstrap flags (etcd's VerifyBootstrap and VerifyJoinExisting), or null. */
function validateBootstrapFlags(
  name: string,
  initialMembers: readonly InitialMember[],
  advertised: readonly string[],
  joins: boolean,
): string | null {
  const own = initialMembers.find((one) => one.name === name)
  if (own === undefined) return nameNotInInitialClusterError(name)
  const mismatch = joins ? null : validateAdvertisedPeerUrls(name, own.peerURLs, advertised)
  return mismatch ?? validateUniquePeerUrls(initialMembers)
}

/** Creates an empty db, which etcd does before it validates the flags and leaves behind on failure. */
function createEmptyDb({ disk }: SimMember): void {
  if (disk.has(DB_PATH)) return
  disk.create(DB_PATH)
  disk.append(DB_PATH, createInitialBoltDb().bytes())
  disk.fsync(DB_PATH)
  disk.fsyncDir()
}

/**
 * Fetches the member list from a peer and checks the flags against it (etcd's ValidateClusterAndAssignIDs). Returns the
 * error, or null.
 */
function joinExistingCluster(
  cluster: SimClusterState,
  member: SimMember,
  initialMembers: readonly InitialMember[],
  token: string,
): string | null {
  const own = member.listenPeerUrls
  const remoteUrls = initialMembers.flatMap(({ peerURLs }) => peerURLs).filter((url) => !own.includes(url))
  const peer = remoteUrls
    .map((url) => findReachableMemberByUrl(cluster, member, url))
    .find((one) => one !== undefined)
  const known = peer?.server?.membership
  if (peer === undefined || known === undefined)
    return 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs'
  const { clusterId } = peer.identity
  const invalid = (why: string): string =>
    `error validating peerURLs ${formatGoCluster(clusterId, known.members, known.removed)}: ${why}`
  if (known.members.length !== initialMembers.length) return invalid('member count is unequal')
  const inOrder = membersFromInitialCluster(initialMembers, token)
  for (const { id, peerURLs } of known.members) {
    const differ = inOrder.map((one) => describeUrlMismatch(peerURLs, one.peerURLs))
    if (!differ.includes(null))
      return invalid(
        `PeerURLs: no match found for existing member (${idToHex(id)}, [${peerURLs.join(' ')}]), last resolver error (${differ.at(-1)})`,
      )
  }
  const self = known.members.find(({ peerURLs }) => describeUrlMismatch(peerURLs, own) === null)
  if (self !== undefined) cluster.updateIdentity(member, { id: self.id, clusterId })
  return null
}

/** Formats a peer's view of the cluster the way Go prints it. */
function formatGoCluster(cluster: Id64, members: readonly Member[], removed: readonly Id64[]): string {
  const list = members.map(
    ({ id, peerURLs, isLearner, name, clientURLs }) =>
      `&{ID:${idToHex(id)} RaftAttributes:{PeerURLs:[${peerURLs.join(' ')}] IsLearner:${isLearner}} Attributes:{Name:${name} ClientURLs:[${clientURLs.join(' ')}]}}`,
  )
  return `{ClusterID:${idToHex(cluster)} Members:[${list.join(' ')}] RemovedMemberIDs:[${removed.map(idToHex).join(' ')}]}`
}
