import { hexOf, type Id64 } from '../../../base/id64.ts'
import type { Member } from '../../../model/pb/membership.ts'
import {
  differentUrls,
  parseInitialCluster,
  hasUrlTwice,
  type InitialMember,
} from '../../../model/recording/initial-cluster.ts'
import type { InputOf } from '../../../model/input/input.ts'
import { advertisesOtherwise, missesLocalName } from '../../../etcd/etcdctl/peer-urls.ts'
import { foundersByFlags } from '../../../etcd/server/initial-members.ts'
import { hasWal } from '../../../etcd/server/start/recover.ts'
import { DB_PATH } from '../../../etcd/server/storage/backend.ts'
import { createdDb } from '../../../etcd/server/storage/backend-changes.ts'
import type { Cluster } from '../cluster.ts'
import { useDataDir } from '../data-files.ts'
import type { SimMember } from '../member.ts'
import { reachesAt } from '../members.ts'
import { diedProcess } from '../process-end.ts'
import { startProcess } from '../process-life.ts'
import { noMember, runsAlready, type Fault } from './fault.ts'

/** A start by flags that are right in themselves; whether they fit the cluster is seen here. */
export const launch: Fault<InputOf<'launch'>> = {
  refuses(cluster, { member }) {
    const missing = noMember(cluster, member)
    if (missing !== null) return missing
    return runsAlready(cluster, member)
  },
  apply(cluster, input) {
    const member = cluster.member(input.member)
    const { clientURLs, dir, client, quotaBytes, forceNewCluster } = input
    const { name: etcdName = member.name } = input
    if (dir !== undefined) useDataDir(cluster, member, dir, client ?? null)
    if (clientURLs !== undefined) cluster.identify(member, { clientURLs: clientURLs.split(',') })
    if (quotaBytes !== undefined) member.quotaBytes = quotaBytes
    member.flags = input.flags ?? {}
    const told = parseInitialCluster(input.cluster)
    const own = input.peerURLs?.split(',') ?? told.find(({ name }) => name === etcdName)?.peerURLs ?? []
    const inUse = cluster.members
      .filter(({ status }) => status !== 'down')
      .flatMap(({ listens }) => own.find((url) => listens.includes(url)) ?? [])[0]
    if (inUse !== undefined) {
      const address = inUse.replace(/^\w+:\/\//, '')
      return diedProcess(
        cluster,
        member,
        `discovery failed: listen tcp ${address}: bind: address already in use`,
      )
    }
    member.listens = own
    if (!hasWal(member.disk)) {
      const joins = input.joins === true
      const before = member.identity
      cluster.identify(member, { flags: { members: told, token: input.token }, joins })
      const problem =
        refusesFlags(etcdName, told, own, joins) ??
        (joins ? joinByFlags(cluster, member, told, input.token) : null)
      if (problem !== null) {
        cluster.identify(member, before)
        leaveDb(member)
        return diedProcess(cluster, member, `discovery failed: ${problem}`)
      }
    }
    if (etcdName !== member.identity.etcdName) cluster.identify(member, { etcdName })
    cluster.tampered ||= forceNewCluster === true
    startProcess(cluster, member, forceNewCluster)
  },
}

/** What is wrong with flags that no server could begin with (etcd's VerifyBootstrap and VerifyJoinExisting); null when they are right. */
function refusesFlags(
  name: string,
  told: readonly InitialMember[],
  advertised: readonly string[],
  joins: boolean,
): string | null {
  const own = told.find((one) => one.name === name)
  if (own === undefined) return missesLocalName(name)
  const mismatch = joins ? null : advertisesOtherwise(name, own.peerURLs, advertised)
  return mismatch ?? hasUrlTwice(told)
}

/** The db is made before the flags are looked at, and stays. */
function leaveDb({ disk }: SimMember): void {
  if (disk.has(DB_PATH)) return
  disk.create(DB_PATH)
  disk.append(DB_PATH, createdDb().bytes())
  disk.fsync(DB_PATH)
  disk.fsyncDir()
}

/** The others tell who belongs to the cluster; the flags must name the same (etcd's ValidateClusterAndAssignIDs). null when they do. */
function joinByFlags(
  cluster: Cluster,
  member: SimMember,
  told: readonly InitialMember[],
  token: string,
): string | null {
  const own = member.listens
  const asked = told.flatMap(({ peerURLs }) => peerURLs).filter((url) => !own.includes(url))
  const peer = asked.map((url) => reachesAt(cluster, member, url)).find((one) => one !== undefined)
  const known = peer?.server?.membership
  if (peer === undefined || known === undefined)
    return 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs'
  const { clusterId } = peer.identity
  const invalid = (why: string): string =>
    `error validating peerURLs ${shown(clusterId, known.members, known.removed)}: ${why}`
  if (known.members.length !== told.length) return invalid('member count is unequal')
  const inOrder = foundersByFlags(told, token)
  for (const { id, peerURLs } of known.members) {
    const differ = inOrder.map((one) => differentUrls(peerURLs, one.peerURLs))
    if (!differ.includes(null))
      return invalid(
        `PeerURLs: no match found for existing member (${hexOf(id)}, [${peerURLs.join(' ')}]), last resolver error (${differ.at(-1)})`,
      )
  }
  const self = known.members.find(({ peerURLs }) => differentUrls(peerURLs, own) === null)
  if (self !== undefined) cluster.identify(member, { id: self.id, clusterId })
  return null
}

/** As Go prints the cluster that a peer told. */
function shown(cluster: Id64, members: readonly Member[], removed: readonly Id64[]): string {
  const list = members.map(
    ({ id, peerURLs, isLearner, name, clientURLs }) =>
      `&{ID:${hexOf(id)} RaftAttributes:{PeerURLs:[${peerURLs.join(' ')}] IsLearner:${isLearner}} Attributes:{Name:${name} ClientURLs:[${clientURLs.join(' ')}]}}`,
  )
  return `{ClusterID:${hexOf(cluster)} Members:[${list.join(' ')}] RemovedMemberIDs:[${removed.map(hexOf).join(' ')}]}`
}
