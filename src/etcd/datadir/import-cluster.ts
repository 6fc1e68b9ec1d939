import { isValidMemberName } from '../../model/input/member-name.ts'
import { isUsableMemberUrl } from '../../model/input/member-url.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { computeInitialMemberId, type Member } from '../pb/membership.ts'
import { EMPTY_HARD_STATE } from '../pb/raftpb.ts'
import {
  type ClusterConfig,
  defaultClusterConfig,
  type ConfiguredMember,
} from '../../model/recording/config.ts'
import type { DataDirFileBytes, DataDirMember, DataDirProblem } from '../../model/recording/data-dirs.ts'
import { encodeDataDirs, MAX_MEMBERS } from './parse-data-dirs.ts'
import { validateClusterConfig } from '../../model/recording/settings.ts'
import { type ParsedMemberDir, findMemberName, isEntryKindReleaseDependent } from './parsed-member.ts'
import { listFilesToCopy } from './member-dirs.ts'
import { EMPTY_BYTES } from '../../base/bytes.ts'
import { applyEntryToMembership } from '../server/membership/replay-membership.ts'
import { Membership } from '../server/membership/membership.ts'
import { decodeV2Store } from '../server/storage/v2-store.ts'
import { decodeEntryPayload } from '../pb/etcdserverpb-codec.ts'
import { type MinorVersion, minorNumberOf, MINOR_VERSIONS } from '../../model/releases/releases.ts'
import type { WalRecordIndex } from '../wal/record-index.ts'

/**
 * Builds a cluster config that simulates the given data directories. Members keep their real IDs, names and URLs,
 * their files become their disks, and all other settings are etcd's defaults. Corrupt files are left as they are, so
 * the simulated process reports its fatal error.
 * `alone` is the index of the member to start with --force-new-cluster, or null to start all members unchanged.
 */
export function configFromDataDirs(
  dirs: readonly ParsedMemberDir[],
  alone: number | null,
): Result<ClusterConfig, DataDirProblem> {
  const clusters = new Set(dirs.flatMap(({ wal }) => wal.metadata?.clusterId ?? []))
  if (clusters.size > 1) return err('mixed-clusters')
  const known = findLatestMembership(dirs)
  const owners = dirs.map((dir) => findMemberOfDataDir(dir, known.members))
  if (new Set(owners.map(({ id }) => id)).size < dirs.length) return err('duplicate-member')
  const nonMembers = owners.filter(({ id }) => !known.members.some((member) => member.id === id))
  const all = [...known.members, ...nonMembers]
  if (all.length > MAX_MEMBERS) return err('too-many-members')
  const names = assignMemberNames(all)
  const files = dirs.map(({ dir }) => [...listFilesToCopy(dir)])
  const dirMembers = all.map((member, i): DataDirMember => {
    const dir = owners.findIndex(({ id }) => id === member.id)
    const isNonMember = nonMembers.includes(member)
    const membership = isNonMember ? 'removed' : member.isLearner ? 'learner' : 'voter'
    const unstarted = dir < 0 && member.name === ''
    const own = (files[dir] ?? []).map(({ path, read }): DataDirFileBytes => ({ path, bytes: read() }))
    return { name: names[i] ?? '', id: member.id, membership, unstarted, files: own }
  })
  const text = encodeDataDirs({
    clusterId: [...clusters][0] ?? ID_NONE,
    confChangeIndex: known.to,
    forceNewClusterMember:
      alone === null ? '' : (dirMembers.find(({ id }) => id === owners[alone]?.id)?.name ?? ''),
    members: dirMembers,
  })
  if (!text.ok) return text
  const initialCluster = all.map((member, i) => toConfiguredMember(member, names[i] ?? '', i))
  const config: ClusterConfig = {
    ...defaultClusterConfig(1, detectRelease(dirs)),
    initialCluster,
    dataDirs: text.value,
  }
  return validateClusterConfig(config) === null ? ok(config) : err('unreadable')
}

/** Returns whether a data directory's own log says that its member is a learner. */
export function isLearnerDir(dir: ParsedMemberDir): boolean {
  return findMemberOfDataDir(dir, findLatestMembership([dir]).members).isLearner
}

/**
 * Returns the membership at the highest commit index among the directories, and that index. If nothing is committed,
 * falls back to the whole WAL and then to the db.
 */
function findLatestMembership(dirs: readonly ParsedMemberDir[]): {
  readonly members: readonly Member[]
  readonly to: number
} {
  const commitOf = ({ wal }: ParsedMemberDir): number => (wal.hardState ?? EMPTY_HARD_STATE).commit
  const [best] = [...dirs].sort((a, b) => commitOf(b) - commitOf(a))
  if (best === undefined) return { members: [], to: 0 }
  const to = commitOf(best)
  const stored = new Map<Id64, Member>(
    dirs.flatMap(({ db }) => db?.known.membership.members ?? []).map((member) => [member.id, member]),
  )
  for (const until of [to, Infinity]) {
    const found = membershipAtIndex(best, until).members
    // In a data directory restored from a backup, only the db has the member names.
    const named = found.map((member) => (member.name === '' ? (stored.get(member.id) ?? member) : member))
    if (found.length > 0) return { members: named, to }
  }
  return { members: [...stored.values()], to }
}

/**
 * Finds the member that owns a data directory, by the ID in its WAL or else by name. Returns a placeholder member if
 * none matches.
 */
function findMemberOfDataDir(dir: ParsedMemberDir, members: readonly Member[]): Member {
  const name = findMemberName(dir) ?? dir.dir.name
  const id = dir.wal.metadata?.nodeId
  const known = members.find((member) => (id === undefined ? member.name === name : member.id === id))
  if (known !== undefined) return known
  const peerURLs: readonly string[] = []
  return { id: id ?? computeInitialMemberId([name], ''), name, peerURLs, clientURLs: [], isLearner: false }
}

/** Returns a unique name for each member: its real name if the simulator accepts it, otherwise `m1`, `m2` and so on. */
function assignMemberNames(members: readonly Member[]): readonly string[] {
  const names: string[] = []
  for (const [i, { name }] of members.entries()) {
    names.push(isValidMemberName(name) && !names.includes(name) ? name : findUnusedName(names, members, i))
  }
  return names
}

function findUnusedName(taken: readonly string[], members: readonly Member[], i: number): string {
  for (let n = i + 1; ; n++) {
    const name = `m${n}`
    if (!taken.includes(name) && !members.some((member) => member.name === name)) return name
  }
}

function toConfiguredMember(member: Member, name: string, i: number): ConfiguredMember {
  const placeholderUrls = (port: number): readonly string[] => [`http://127.0.0.1:${(i + 1) * 1000 + port}`]
  const [peers, clients] = [member.peerURLs, member.clientURLs].map((urls) =>
    urls.filter(isUsableMemberUrl).slice(0, 8),
  )
  return {
    name,
    peerURLs: peers === undefined || peers.length === 0 ? placeholderUrls(380) : peers,
    clientURLs: clients === undefined || clients.length === 0 ? placeholderUrls(379) : clients,
  }
}

/**
 * Reconstructs the cluster membership, including removed members, as of entry `until` from the snapshots and the WAL.
 */
function membershipAtIndex({ wal, snapshots }: ParsedMemberDir, until: number): Membership {
  const last = snapshots.findLast(({ metadata }) => metadata.index <= until)
  const from = last?.metadata.index ?? 0
  const store = decodeV2Store(last?.data ?? EMPTY_BYTES)
  let members = store.ok ? store.value.membership : Membership.EMPTY
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    const index = wal.index(row)
    const kind = wal.kind(row)
    if (index <= from || index > until || !MEMBERSHIP_ENTRY_KINDS.has(kind)) continue
    const entry = wal.entry(row)
    if (entry !== null) members = applyEntryToMembership(members, entry)
  }
  return members
}

const MEMBERSHIP_ENTRY_KINDS: ReadonlySet<string> = new Set([
  'conf_change',
  'v2:PUT',
  'v3:cluster_member_attr_set',
])

/**
 * Infers the etcd minor release from the highest version in the files: the storage version, or the cluster version in
 * the db or WAL.
 */
export function detectRelease(members: readonly ParsedMemberDir[]): MinorVersion {
  const versions = members.flatMap(({ db, wal }) => [
    db?.storageVersion ?? null,
    db?.known.clusterVersion ?? null,
    ...findClusterVersions(wal),
  ])
  const newest = Math.max(...versions.map((version) => (version === null ? 0 : minorNumberOf(version))))
  return MINOR_VERSIONS.findLast((release) => minorNumberOf(release) <= newest) ?? '3.4'
}

function findClusterVersions(wal: WalRecordIndex): readonly string[] {
  const versions: string[] = []
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    if (!isEntryKindReleaseDependent(wal.kind(row))) continue
    const payload = decodeEntryPayload(wal.entry(row)?.data ?? null)
    if (!payload.ok || payload.value.kind === 'empty') continue
    const { value } = payload
    if (value.kind === 'v2' && value.request.path === '/0/version') versions.push(value.request.val)
    if (value.kind === 'v3') versions.push(value.request.clusterVersionSet?.ver ?? '')
  }
  return versions.filter((version) => /^\d+\.\d+/.test(version))
}
