import type { Name } from '../../model/input/input.ts'
import { Disk } from '../../etcd/disk/disk.ts'
import { readKept } from '../../etcd/server/start/recover.ts'
import { walIds } from '../../etcd/wal/wal-ids.ts'
import { saveFile } from './clients.ts'
import type { Cluster } from './cluster.ts'
import type { SimMember } from './member.ts'

/**
 * Files as the tools of a client see them. Clients and members share one working directory, as on a laptop: `n1.etcd` is the data dir that
 * n1's process runs on, all else is the client's own.
 */

interface HasFiles {
  readonly members: readonly SimMember[]
  readonly clients: ReadonlyMap<Name, { readonly files: ReadonlyMap<string, Uint8Array> }>
}

/** null when there is none. */
export function readFile(cluster: HasFiles, client: Name, path: string): Uint8Array | null {
  const own = cluster.clients.get(client)?.files.get(path)
  if (own !== undefined) return own
  const place = placeOn(cluster, path)
  return place?.member.disk.has(place.path) === true ? place.member.disk.read(place.path) : null
}

/** All files below a directory, by their paths there. */
export function filesBelow(cluster: HasFiles, client: Name, dir: string): ReadonlyMap<string, Uint8Array> {
  const found = new Map<string, Uint8Array>()
  const prefix = `${dir}/`
  for (const [path, bytes] of cluster.clients.get(client)?.files ?? [])
    if (path.startsWith(prefix)) found.set(path.slice(prefix.length), bytes)
  const owner = cluster.members.find(({ dataDir }) => dataDir === dir)
  for (const path of owner?.disk.paths() ?? [])
    if (owner !== undefined) found.set(path, owner.disk.read(path))
  return found
}

/** Data dirs that tools of clients made, `yesterday` of `yesterday/member/snap/db`, by who made them. */
export function madeDirs({ clients }: Pick<HasFiles, 'clients'>): ReadonlyMap<string, Name> {
  const made = new Map<string, Name>()
  for (const [client, { files }] of clients)
    for (const path of files.keys()) {
      const end = path.indexOf('/member/')
      if (end > 0) made.set(path.slice(0, end), client)
    }
  return made
}

/** What a tool writes into a data dir is whole and durable. Nobody may run there. */
export function writeFiles(
  cluster: Cluster,
  client: Name,
  dir: string,
  files: readonly { readonly path: string; readonly bytes: Uint8Array }[],
): void {
  const owner = cluster.members.find(({ dataDir }) => dataDir === dir)
  if (owner === undefined) {
    for (const { path, bytes } of files) saveFile(cluster, client, `${dir}/${path}`, bytes)
    return
  }
  for (const { path, bytes } of files) {
    if (owner.disk.has(path)) owner.disk.remove(path)
    owner.disk.create(path)
    owner.disk.append(path, bytes)
    owner.disk.fsync(path)
  }
  owner.disk.fsyncDir()
  filesChanged(cluster, owner)
}

/** The next process runs on the data dir `dir`: on one of before, on what a client's tool made there, or on an empty one. */
export function useDataDir(cluster: Cluster, member: SimMember, dir: string, client: Name | null): void {
  if (dir === member.dataDir) return
  const made = client === null ? new Map<string, Uint8Array>() : filesBelow(cluster, client, dir)
  const before = member.otherDirs.get(dir)
  const others = new Map(member.otherDirs).set(member.dataDir, member.disk)
  others.delete(dir)
  member.otherDirs = others
  member.dataDir = dir
  member.disk = before?.clone() ?? new Disk()
  if (before !== undefined || made.size === 0) return filesChanged(cluster, member)
  writeFiles(
    cluster,
    client ?? '',
    dir,
    [...made].map(([path, bytes]) => ({ path, bytes })),
  )
}

/** Other files lie in the data dir of a member that is down. */
export function filesChanged(cluster: Cluster, member: SimMember): void {
  member.kept = readKept(member.disk)
  member.had = null
  member.untrue = true
  const begun = walIds(member.disk)?.clusterId
  const runs = cluster.members.some(
    ({ status, identity }) => status !== 'down' && identity.clusterId === begun,
  )
  if (begun === undefined || runs) return
  // A backup may begin a cluster under the id of the one that it is of.
  cluster.configuredTo = new Map([...cluster.configuredTo].filter(([id]) => id !== begun))
}

/** Who runs on the data dir that a path lies in; null when nobody does. */
export function userOf(cluster: HasFiles, path: string): Name | null {
  const member = cluster.members.find(({ dataDir }) => `${path}/`.startsWith(`${dataDir}/`))
  return member === undefined || member.status === 'down' ? null : member.name
}

function placeOn(
  { members }: HasFiles,
  path: string,
): { readonly member: SimMember; readonly path: string } | null {
  const member = members.find(({ dataDir }) => path.startsWith(`${dataDir}/`))
  return member === undefined ? null : { member, path: path.slice(member.dataDir.length + 1) }
}
