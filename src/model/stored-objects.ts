/**
 * Hides the objects that Kubernetes stores, which are unreadable and may be Secrets, and names them by their keys instead.
 * This is the core's only knowledge of their format. It is not in the feature, because hiding must hold without it.
 */
import { decodeUtf8 } from '../base/bytes.ts'

/** The key of an object is `/registry/[GROUP/]RESOURCE/[NAMESPACE/]NAME`. */
export const OBJECT_KEY_PREFIX = '/registry/'

const KINDS = `Pod Deployment ReplicaSet StatefulSet DaemonSet Job CronJob ControllerRevision ConfigMap Secret Namespace
  Event Lease ServiceAccount Role RoleBinding ClusterRole ClusterRoleBinding EndpointSlice PersistentVolume CSINode
  PersistentVolumeClaim PodDisruptionBudget HorizontalPodAutoscaler ResourceQuota LimitRange FlowSchema ServiceCIDR
  PriorityLevelConfiguration APIService CustomResourceDefinition`

/** The kinds of the built-in objects, by the resource in their keys. */
const KIND_BY_RESOURCE: ReadonlyMap<string, string> = new Map([
  ...KINDS.split(/\s+/).map((kind) => [`${kind.toLowerCase()}s`, kind] as const),
  ['minions', 'Node'],
  ['services/specs', 'Service'],
  ['services/endpoints', 'Endpoints'],
  ['ingress', 'Ingress'],
  ['ipaddresses', 'IPAddress'],
  ['networkpolicies', 'NetworkPolicy'],
  ['priorityclasses', 'PriorityClass'],
  ['storageclasses', 'StorageClass'],
])

/** Enough for the longest key of an object, and for the start of a value. */
const HEAD_BYTES = 400
const OBJECT_KEY = /^\/registry\/(?:api\w+\.k8s\.io\/)?((?:services\/)?\w+)\/((?:[^/]+\/)?([^/]+))$/

export function isObjectKey(key: string): boolean {
  return key.startsWith(OBJECT_KEY_PREFIX)
}

export function isSecretKey(key: string): boolean {
  return key.startsWith(`${OBJECT_KEY_PREFIX}secrets/`)
}

function parseKey(key: string): { kind: string; path: string; name: string } | null {
  const [, resource = '', path = '', name = ''] = OBJECT_KEY.exec(key) ?? []
  const kind = KIND_BY_RESOURCE.get(resource)
  return kind === undefined ? null : { kind, path, name }
}

/** Returns `Pod web`, or in the full form `Pod default/web`. The key of an unknown kind is returned unchanged. */
export function labelObjectKey(key: string, form: 'brief' | 'full' = 'brief'): string {
  const parsed = parseKey(key)
  return parsed === null ? key : `${parsed.kind} ${form === 'full' ? parsed.path : parsed.name}`
}

/** Returns whether a value, of which the start suffices, is a stored object. Any value of a Secret's key counts as one. */
function isObjectValue(key: string, value: string): boolean {
  if (value.startsWith('k8s\0') || value.startsWith('k8s:enc:')) return true
  if (isSecretKey(key)) return value !== ''
  if (!value.startsWith('{')) return false
  return (isObjectKey(key) ? /"(kind|apiVersion)":/ : /"kind":\s*"Secret"/).test(value)
}

/** Replaces a stored object, which is unreadable or secret, with a placeholder such as `<Pod>`. Other values are unchanged. */
export function maskObjectValue(key: string, value: string): string {
  return isObjectValue(key, value) ? `<${parseKey(key)?.kind ?? 'object'}>` : value
}

/** Returns the placeholder for a whole stored object, which for an unknown kind is its size. Null for any other value. */
export function maskStoredValue(key: Uint8Array, value: Uint8Array): string | null {
  const name = decodeUtf8(key.subarray(0, HEAD_BYTES))
  if (!isObjectValue(name, decodeUtf8(value.subarray(0, HEAD_BYTES)))) return null
  return `<${parseKey(name)?.kind ?? `${value.length} B`}>`
}

/** Ends etcdctl's output, in which a value follows its key's line, with a placeholder for the first stored object. */
export function maskObjectOutput(text: string): string {
  if (!/k8s|\/registry\/|"Secret"/.test(text)) return text
  const lines = text.split('\n')
  const at = lines.findIndex((line, i) => isObjectValue(lines[i - 1] ?? '', line))
  return at < 0
    ? text
    : [...lines.slice(0, at), maskObjectValue(lines[at - 1] ?? '', lines[at] ?? '')].join('\n')
}

/** Returns `Pod web` for a put whose value is the placeholder of a known kind, or else null. */
export function labelObjectPut(key: string, value: string): string | null {
  return value.startsWith('<') && value === `<${parseKey(key)?.kind}>` ? labelObjectKey(key) : null
}

/**
 * Names a transaction that makes one write if a key's `mod_revision` equals `guard.revision`. Returns null unless both are
 * about the same Kubernetes object, as in the API server's transactions.
 */
export function nameObjectWrite(
  guard: { readonly key: string; readonly revision: number },
  write: { readonly key: string; readonly isDelete: boolean },
): 'create' | 'update' | 'delete' | null {
  if (!isObjectKey(guard.key) || write.key !== guard.key) return null
  if (write.isDelete) return 'delete'
  return guard.revision === 0 ? 'create' : 'update'
}
