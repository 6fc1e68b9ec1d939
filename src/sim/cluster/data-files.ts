import type { Name } from '../../model/name.ts'
import { Disk } from '../../etcd/disk/disk.ts'
import { readPersistedRaftState } from '../../etcd/server/start/recover.ts'
import { readWalIds } from '../../etcd/wal/read-all.ts'
import { saveClientFile } from './clients/send-requests.ts'
import type { SimClusterState } from './cluster-state.ts'
import type { SimMember } from './member.ts'

/**
 * The file system that client tools see. Clients and members share one working directory, as on a laptop: `n1.etcd` is
 * n1's data dir, and all other paths belong to the client.
 */

interface FileOwners {
  readonly members: readonly SimMember[]
  readonly clients: ReadonlyMap<Name, { readonly files: ReadonlyMap<string, Uint8Array> }>
}

/** Reads a client's file or a file in a member's data dir. Returns null if it does not exist. */
export function readClientFile(cluster: FileOwners, client: Name, path: string): Uint8Array | null {
  const own = cluster.clients.get(client)?.files.get(path)
  if (own !== undefined) return own
  const location = resolveMemberPath(cluster, path)
  return location?.member.disk.has(location.path) === true ? location.member.disk.read(location.path) : null
}

/** Returns all files under a directory, keyed by relative path. */
export function listFilesUnder(
  cluster: FileOwners,
  client: Name,
  dir: string,
): ReadonlyMap<string, Uint8Array> {
  const found = new Map<string, Uint8Array>()
  const prefix = `${dir}/`
  for (const [path, bytes] of cluster.clients.get(client)?.files ?? [])
    if (path.startsWith(prefix)) found.set(path.slice(prefix.length), bytes)
  const owner = cluster.members.find(({ dataDir }) => dataDir === dir)
  for (const path of owner?.disk.paths() ?? [])
    if (owner !== undefined) found.set(path, owner.disk.read(path))
  return found
}

/**
 * Maps each data dir created by a client tool (`yesterday` for `yesterday/member/snap/db`) to the client that created
 * it.
 */
export function clientDataDirs({ clients }: Pick<FileOwners, 'clients'>): ReadonlyMap<string, Name> {
  const made = new Map<string, Name>()
  for (const [client, { files }] of clients)
    for (const path of files.keys()) {
      const end = path.indexOf('/member/')
      if (end > 0) made.set(path.slice(0, end), client)
    }
  return made
}

/** Writes files into a directory, completely and durably. No process may be running on that directory. */
export function writeDirFiles(
  cluster: SimClusterState,
  client: Name,
  dir: string,
  files: readonly { readonly path: string; readonly bytes: Uint8Array }[],
): void {
  const owner = cluster.members.find(({ dataDir }) => dataDir === dir)
  if (owner === undefined) {
    for (const { path, bytes } of files) saveClientFile(cluster, client, `${dir}/${path}`, bytes)
    return
  }
  for (const { path, bytes } of files) {
    if (owner.disk.has(path)) owner.disk.remove(path)
    owner.disk.create(path)
    owner.disk.append(path, bytes)
    owner.disk.fsync(path)
  }
  owner.disk.fsyncDir()
  onDataDirChanged(cluster, owner)
}

/** Sets the data dir for a member's next start: one it used before, one created by a client tool, or an empty one. */
export function switchDataDir(
  cluster: SimClusterState,
  member: SimMember,
  dir: string,
  client: Name | null,
): void {
  if (dir === member.dataDir) return
  const made = client === null ? new Map<string, Uint8Array>() : listFilesUnder(cluster, client, dir)
  const before = member.otherDirs.get(dir)
  const others = new Map(member.otherDirs).set(member.dataDir, member.disk)
  others.delete(dir)
  member.otherDirs = others
  member.dataDir = dir
  member.disk = before?.clone() ?? new Disk()
  if (before !== undefined || made.size === 0) return onDataDirChanged(cluster, member)
  writeDirFiles(
    cluster,
    client ?? '',
    dir,
    [...made].map(([path, bytes]) => ({ path, bytes })),
  )
}

/** Refreshes a stopped member's cached disk state after the files in its data dir were replaced. */
function onDataDirChanged(cluster: SimClusterState, member: SimMember): void {
  member.diskState = readPersistedRaftState(member.disk)
  member.lastKvStore = null
  member.lastKnownCommit = 0
  member.diskTampered = true
  const walClusterId = readWalIds(member.disk)?.clusterId
  const runs = cluster.members.some(
    ({ status, identity }) => status !== 'down' && identity.clusterId === walClusterId,
  )
  if (walClusterId === undefined || runs) return
  // A restored backup can start a new cluster with the same ID as the original.
  cluster.configuredTo = new Map([...cluster.configuredTo].filter(([id]) => id !== walClusterId))
}

/** Returns the member whose process is using the data dir that contains `path`, or null. */
export function findMemberUsingPath(cluster: FileOwners, path: string): Name | null {
  const member = cluster.members.find(({ dataDir }) => `${path}/`.startsWith(`${dataDir}/`))
  return member === undefined || member.status === 'down' ? null : member.name
}

function resolveMemberPath(
  { members }: FileOwners,
  path: string,
): { readonly member: SimMember; readonly path: string } | null {
  const member = members.find(({ dataDir }) => path.startsWith(`${dataDir}/`))
  return member === undefined ? null : { member, path: path.slice(member.dataDir.length + 1) }
}
