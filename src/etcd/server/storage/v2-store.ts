import { decodeUtf8, encodeUtf8 } from '../../../base/bytes.ts'
import { idToHex, parseId64, type Id64 } from '../../../base/id64.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import { decodeMemberAttributes, encodeMemberAttributes, toGoJson, type Member } from '../../pb/membership.ts'
import { type RecoveredClusterInfo, Membership } from '../membership/membership.ts'

/**
 * A JSON node of the v2 store. Older releases keep the cluster membership in that store, and all releases use its
 * format for snapshot data.
 */

type Node = { readonly [field: string]: unknown }
const NO_EXPIRY = '0001-01-01T00:00:00Z'

/**
 * Encodes the membership and cluster version as v2 store JSON, which is a snapshot's data. DIFF(etcd): omits the
 * watcher hub's last 1000 events and the counters, which etcd does not need to start, and the index at which each node
 * was written.
 */
export function encodeV2Store({ membership, clusterVersion }: RecoveredClusterInfo): Uint8Array {
  const members = membership.members.map((member) => {
    const path = `/0/members/${idToHex(member.id)}`
    const { name, clientURLs, peerURLs, isLearner } = member
    const raft = toGoJson(isLearner ? { peerURLs, isLearner } : { peerURLs })
    const files = [file(`${path}/raftAttributes`, raft)]
    if (name !== '') files.unshift(file(`${path}/attributes`, encodeMemberAttributes(name, clientURLs)))
    return directory(path, files)
  })
  const removed = membership.removed.map((id) => file(`/0/removed_members/${idToHex(id)}`, 'removed'))
  const below0 = [directory('/0/members', members)]
  if (removed.length > 0) below0.push(directory('/0/removed_members', removed))
  if (clusterVersion !== null) below0.push(file('/0/version', clusterVersion))
  const root = directory('/', [directory('/0', below0), directory('/1', [])])
  return encodeUtf8(toGoJson({ Root: root, CurrentIndex: 0, CurrentVersion: 2 }))
}

/** Decodes the membership and cluster version from v2 store JSON. Fails if the JSON is malformed. */
export function decodeV2Store(data: Uint8Array): Result<RecoveredClusterInfo> {
  try {
    return ok(readClusterInfo(asObject(asObject(JSON.parse(decodeUtf8(data))).Root)))
  } catch (error) {
    return err(error instanceof Error ? error.message : 'not JSON')
  }
}

function readClusterInfo(root: Node): RecoveredClusterInfo {
  const members: Member[] = []
  const removed: Id64[] = []
  for (const [name, node] of childrenOf(root, '0', 'members')) {
    const id = parseId64(name)
    if (id !== undefined) members.push(readMemberNode(id, node))
  }
  for (const [name] of childrenOf(root, '0', 'removed_members')) removed.push(parseId64(name) ?? ('' as Id64))
  const version = childOf(childOf(root, '0'), 'version').Value
  const clusterVersion = typeof version === 'string' ? version : null
  return { membership: Membership.of(members, removed), clusterVersion }
}

function readMemberNode(id: Id64, node: Node): Member {
  const raft = asObject(JSON.parse(nodeValue(childOf(node, 'raftAttributes')) ?? '{}'))
  const { name, clientURLs } = decodeMemberAttributes(nodeValue(childOf(node, 'attributes')) ?? '{}')
  const peerURLs = Array.isArray(raft.peerURLs) ? raft.peerURLs.filter((url) => typeof url === 'string') : []
  return { id, name, clientURLs, peerURLs, isLearner: raft.isLearner === true }
}

function file(path: string, value: string): Node {
  return { ...head(path), Value: value, Children: null }
}

function directory(path: string, children: readonly Node[]): Node {
  const byName = children.map((child) => [
    String(child.Path).slice(String(child.Path).lastIndexOf('/') + 1),
    child,
  ])
  return { ...head(path), Value: '', Children: Object.fromEntries(byName) as Node }
}

function head(path: string): Node {
  return { Path: path, CreatedIndex: 0, ModifiedIndex: 0, ExpireTime: NO_EXPIRY }
}

function childrenOf(root: Node, ...path: readonly string[]): readonly (readonly [string, Node])[] {
  const node = path.reduce(childOf, root)
  return Object.entries(asObject(node.Children)).map(([name, child]) => [name, asObject(child)])
}

function childOf(node: Node, name: string): Node {
  return asObject(asObject(node.Children)[name])
}

function nodeValue({ Value }: Node): string | null {
  return typeof Value === 'string' ? Value : null
}

function asObject(value: unknown): Node {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Node) : {}
}
