import { EMPTY_BYTES } from '../../base/bytes.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { decodeMember, computeInitialMemberId, type Member } from '../../model/pb/membership.ts'
import { EMPTY_HARD_STATE } from '../../model/pb/raftpb.ts'
import {
  type ClusterConfig,
  defaultClusterConfig,
  type ConfiguredMember,
} from '../../model/recording/config.ts'
import type { DataDirFileBytes, DataDirMember } from '../../model/data-dirs/data-dirs.ts'
import { MAX_DATA_DIRS_BYTES } from '../../model/data-dirs/parse-data-dirs.ts'
import { encodeDataDirs } from '../../model/data-dirs/encode-data-dirs.ts'
import { isValidMemberName, validateClusterConfig } from '../../model/recording/settings.ts'
import { getBucketRows } from './db-file.ts'
import { type ParsedMemberDir, findMemberName } from './parsed-member.ts'
import { membershipAtIndex } from './known-members.ts'
import { walSegmentUsedBytes } from './used-bytes.ts'
import { detectRelease } from './detect-release.ts'

const MAX_MEMBERS = 9
const TOO_LARGE = 'these files are too large to simulate: the limit is 128 MB, not counting WAL padding'

/**
 * Builds a cluster config that simulates the given data directories. Members keep their real IDs, names and URLs,
 * uploaded files become their disks, and all other settings are etcd's defaults. Corrupt files are left as they are, so
 * the simulated process reports its fatal error.
 * `alone` is the index of the member to start with --force-new-cluster, or null to start all members unchanged.
 */
export function configFromDataDirs(
  members: readonly ParsedMemberDir[],
  alone: number | null,
): Result<ClusterConfig> {
  const dirs = members.filter(({ wal }) => wal.segments.length > 0)
  const [first] = dirs
  if (first === undefined) return err('a data dir needs a WAL to be simulated, and there is none here')
  const clusters = new Set(dirs.flatMap(({ wal }) => wal.metadata?.clusterId ?? []))
  if (clusters.size > 1)
    return err('these data dirs belong to different clusters: choose those of one cluster')
  const known = findLatestMembership(dirs)
  const owners = dirs.map((dir) => findMemberOfDataDir(dir, known.members))
  if (new Set(owners.map(({ id }) => id)).size < dirs.length)
    return err('two of these data dirs belong to the same member: choose one of them')
  const nonMembers = owners.filter(({ id }) => !known.members.some((member) => member.id === id))
  const all = [...known.members, ...nonMembers]
  if (all.length > MAX_MEMBERS)
    return err(
      `the simulator supports clusters of at most ${MAX_MEMBERS} members, this one has ${all.length}`,
    )
  const names = assignMemberNames(all)
  const files = dirs.map(listFilesToCopy)
  const sizes = files.flat().reduce((sum, { size }) => sum + size, 0)
  if (sizes > MAX_DATA_DIRS_BYTES) return err(TOO_LARGE)
  const dirMembers = all.map((member, i): DataDirMember => {
    const dir = owners.findIndex(({ id }) => id === member.id)
    const isNonMember = nonMembers.includes(member)
    const membership = isNonMember ? 'removed' : member.isLearner ? 'learner' : 'voter'
    const unstarted = dir < 0 && member.name === ''
    const own = (files[dir] ?? []).map(({ path, read }): DataDirFileBytes => ({ path, bytes: read() }))
    return { name: names[i] ?? '', id: member.id, membership, unstarted, files: own }
  })
  const chosen = alone === null ? undefined : members[alone]
  const forcedIndex = chosen === undefined ? -1 : dirs.indexOf(chosen)
  if (chosen !== undefined && forcedIndex < 0)
    return err('that member has no WAL to start a new cluster from')
  const text = encodeDataDirs({
    clusterId: [...clusters][0] ?? ID_NONE,
    confChangeIndex: known.to,
    forceNewClusterMember:
      forcedIndex < 0 ? '' : (dirMembers.find(({ id }) => id === owners[forcedIndex]?.id)?.name ?? ''),
    members: dirMembers,
  })
  if (!text.ok) return text
  const initialCluster = all.map((member, i) => toConfiguredMember(member, names[i] ?? '', i))
  const config: ClusterConfig = {
    ...defaultClusterConfig(1, detectRelease(members)),
    initialCluster,
    dataDirs: text.value,
  }
  const error = validateClusterConfig(config)
  return error === null ? ok(config) : err(error)
}

/**
 * Returns the membership at the highest commit index among the directories, and that index. If nothing is committed,
 * falls back to the whole WAL and then to the db.
 */
export function findLatestMembership(dirs: readonly ParsedMemberDir[]): {
  readonly members: readonly Member[]
  readonly to: number
} {
  const commitOf = ({ wal }: ParsedMemberDir): number => (wal.hardState ?? EMPTY_HARD_STATE).commit
  const [best] = [...dirs].sort((a, b) => commitOf(b) - commitOf(a))
  if (best === undefined) return { members: [], to: 0 }
  const to = commitOf(best)
  const stored = new Map<Id64, Member>()
  for (const { value } of dirs.flatMap(({ db }) =>
    db?.ok === true ? getBucketRows(db.value, 'members') : [],
  )) {
    const member = decodeMember(value)
    if (member.ok) stored.set(member.value.id, member.value)
  }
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
export function findMemberOfDataDir(dir: ParsedMemberDir, members: readonly Member[]): Member {
  const name = findMemberName(dir) ?? dir.dir.name
  const id = dir.wal.metadata?.nodeId
  const known = members.find((member) => (id === undefined ? member.name === name : member.id === id))
  if (known !== undefined) return known
  const peerURLs: readonly string[] = []
  return { id: id ?? computeInitialMemberId([name], ''), name, peerURLs, clientURLs: [], isLearner: false }
}

/** Returns a unique name for each member: its real name if the simulator accepts it, otherwise `m1`, `m2` and so on. */
export function assignMemberNames(members: readonly Member[]): readonly string[] {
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

export function toConfiguredMember(member: Member, name: string, i: number): ConfiguredMember {
  const placeholderUrls = (port: number): readonly string[] => [`http://127.0.0.1:${(i + 1) * 1000 + port}`]
  const [peers, clients] = [member.peerURLs, member.clientURLs].map((urls) => urls.filter(isUrl).slice(0, 8))
  return {
    name,
    peerURLs: peers === undefined || peers.length === 0 ? placeholderUrls(380) : peers,
    clientURLs: clients === undefined || clients.length === 0 ? placeholderUrls(379) : clients,
  }
}

function isUrl(url: string): boolean {
  return url.length <= 200 && /^https?:\/\/[^\s/]+:\d{1,5}$/.test(url)
}

interface FileToCopy {
  readonly path: string
  readonly size: number
  readonly read: () => Uint8Array
}

/**
 * Lists the files to copy to a simulated disk. Skips files that etcd ignores, such as `.broken` copies and temporary
 * files.
 */
function listFilesToCopy({ dir }: ParsedMemberDir): readonly FileToCopy[] {
  const out: FileToCopy[] = []
  for (const [name, { source }] of dir.wal) {
    const size = name.endsWith('.wal') ? walSegmentUsedBytes(source) : -1
    if (size >= 0) out.push({ path: `member/wal/${name}`, size, read: () => source.read(0, size) })
  }
  for (const [name, { source }] of dir.snap) {
    const { size } = source
    if (name === 'db' || /\.snap(\.db)?$/.test(name))
      out.push({
        path: `member/snap/${name}`,
        size,
        read: () => (size === 0 ? EMPTY_BYTES : source.read(0, size)),
      })
  }
  return out.filter(({ path }) => /^member\/(wal|snap)\/[\w.-]{1,100}$/.test(path))
}
