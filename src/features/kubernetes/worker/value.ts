/** Reads the values that kube-apiserver stores. The field numbers are those of `generated.proto` in k8s.io/api and apimachinery. */
import { toBinaryString, decodeUtf8 } from '../../../base/bytes.ts'
import * as pb from '../../../etcd/pb/schema.ts'

export type KubeValue = KubeObject | EncryptedKubeValue

/** A stored object. Its `parts` and `managers` are opaque texts, which are only good for comparing two revisions. */
export interface KubeObject {
  readonly kind: 'object'
  /** The API group and version, such as `apps/v1`. */
  readonly apiVersion: string
  /** The object's kind, such as `Deployment`. */
  readonly type: string
  /** The namespace, or '' for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
  /** Whether it has a `deletionTimestamp`. */
  readonly isTerminating: boolean
  /** The entries of `metadata.managedFields`. */
  readonly managers: readonly {
    readonly name: string
    readonly subresource: string
    readonly entry: string
  }[]
  /** Null if the layout of its kind is not known. */
  readonly parts: { readonly spec: string; readonly status: string } | null
  /** The `spec.replicas` of a workload, and the `spec.nodeName` of a Pod, or null. */
  readonly replicas: number | null
  readonly node: string | null
  /** The `data` of a ConfigMap. That of a Secret is never read. */
  readonly data: Readonly<Record<string, string>>
}

/** A value that the API server encrypted at rest, with the provider (such as `aescbc` or `kms`) and the key name. */
interface EncryptedKubeValue {
  readonly kind: 'encrypted'
  readonly provider: string
  readonly key: string
}

const PROTOBUF_PREFIX = 'k8s\0'
const HEAD_BYTES = 200
const MAX_JSON_BYTES = 1024 * 1024
const WORKLOADS = ['Deployment', 'ReplicaSet', 'StatefulSet', 'ReplicationController']
/** The kinds whose protobuf fields 2 and 3 are `spec` and `status`. */
const WITH_SPEC = new Set([
  ...WORKLOADS,
  ...'Pod DaemonSet Job CronJob Service Ingress Node Namespace Lease'.split(' '),
  ...'PersistentVolume PersistentVolumeClaim PodDisruptionBudget HorizontalPodAutoscaler'.split(' '),
])

/** Reads a value stored by Kubernetes, in protobuf or JSON. Returns null if it is not one. */
export function parseKubeValue(value: Uint8Array): KubeValue | null {
  const head = decodeUtf8(value.subarray(0, HEAD_BYTES))
  const [, provider = '', key = ''] = /^k8s:enc:(\w+):v\d+:([^:]*):/.exec(head) ?? []
  if (provider !== '') return { kind: 'encrypted', provider, key }
  if (head.startsWith(PROTOBUF_PREFIX)) return parseProtobufObject(value.subarray(PROTOBUF_PREFIX.length))
  return /^\s*\{/.test(head) && value.length <= MAX_JSON_BYTES ? parseJsonObject(decodeUtf8(value)) : null
}

const TYPE_META_SCHEMA = pb.message<{ apiVersion: string; kind: string }>({
  apiVersion: pb.required(1, 'apiVersion', pb.string),
  kind: pb.required(2, 'kind', pb.string),
})

/** runtime.Unknown, which holds an object's type and its raw bytes. */
const ENVELOPE_SCHEMA = pb.message<{ typeMeta: typeof TYPE_META_SCHEMA.zero; raw: Uint8Array }>({
  typeMeta: pb.required(1, 'typeMeta', TYPE_META_SCHEMA),
  raw: pb.required(2, 'raw', pb.bytes),
})

const MANAGED_FIELDS_SCHEMA = pb.message<{ name: string; subresource: string }>({
  name: pb.required(1, 'manager', pb.string),
  subresource: pb.required(8, 'subresource', pb.string),
})

const OBJECT_META_SCHEMA = pb.message<{
  name: string
  namespace: string
  deletionTimestamp: Uint8Array | null
  managedFields: readonly Uint8Array[]
}>({
  name: pb.required(1, 'name', pb.string),
  namespace: pb.required(3, 'namespace', pb.string),
  deletionTimestamp: pb.nullable(9, 'deletionTimestamp', pb.bytes),
  managedFields: pb.repeated(17, 'managedFields', pb.bytes),
})

/** In nearly every object, field 1 is the metadata. */
const OBJECT_SCHEMA = pb.message<{ metadata: typeof OBJECT_META_SCHEMA.zero }>({
  metadata: pb.required(1, 'metadata', OBJECT_META_SCHEMA),
})

const PARTS_SCHEMA = pb.message<{ spec: Uint8Array; status: Uint8Array }>({
  spec: pb.required(2, 'spec', pb.bytes),
  status: pb.required(3, 'status', pb.bytes),
})

const WORKLOAD_SPEC_SCHEMA = pb.message<{ replicas: number | null }>({
  replicas: pb.nullable(1, 'replicas', pb.int),
})

const POD_SPEC_SCHEMA = pb.message<{ nodeName: string }>({ nodeName: pb.required(10, 'nodeName', pb.string) })

const MAP_ENTRY_SCHEMA = pb.message<{ key: string; value: string }>({
  key: pb.required(1, 'key', pb.string),
  value: pb.required(2, 'value', pb.string),
})

const CONFIG_MAP_SCHEMA = pb.message<{ data: readonly (typeof MAP_ENTRY_SCHEMA.zero)[] }>({
  data: pb.repeated(2, 'data', MAP_ENTRY_SCHEMA),
})

function decodeOrZero<T>(schema: pb.Schema<T>, bytes: Uint8Array): T {
  const decoded = schema.decode(bytes)
  return decoded.ok ? decoded.value : schema.zero
}

function parseProtobufObject(bytes: Uint8Array): KubeObject | null {
  const envelope = ENVELOPE_SCHEMA.decode(bytes)
  if (!envelope.ok) return null
  const { typeMeta, raw } = envelope.value
  const { apiVersion, kind: type } = typeMeta
  const { name, namespace, deletionTimestamp, managedFields } = decodeOrZero(OBJECT_SCHEMA, raw).metadata
  const { spec, status } = WITH_SPEC.has(type) ? decodeOrZero(PARTS_SCHEMA, raw) : PARTS_SCHEMA.zero
  const data = type === 'ConfigMap' ? decodeOrZero(CONFIG_MAP_SCHEMA, raw).data : []
  const node = type === 'Pod' ? decodeOrZero(POD_SPEC_SCHEMA, spec).nodeName : ''
  return {
    kind: 'object',
    apiVersion,
    type,
    namespace,
    name,
    isTerminating: deletionTimestamp !== null,
    managers: managedFields.map((entry) => ({
      ...decodeOrZero(MANAGED_FIELDS_SCHEMA, entry),
      entry: toBinaryString(entry),
    })),
    parts: WITH_SPEC.has(type) ? { spec: toBinaryString(spec), status: toBinaryString(status) } : null,
    replicas: WORKLOADS.includes(type) ? decodeOrZero(WORKLOAD_SPEC_SCHEMA, spec).replicas : null,
    node: node === '' ? null : node,
    data: Object.fromEntries(data.map(({ key, value }) => [key, value])),
  }
}

/** Reads a custom resource, or any object of an API server that was told to store JSON. */
function parseJsonObject(text: string): KubeObject | null {
  try {
    const { apiVersion, kind: type, metadata, spec, status } = fieldsOf(JSON.parse(text))
    if (typeof apiVersion !== 'string' || typeof type !== 'string') return null
    const { name, namespace, deletionTimestamp, managedFields } = fieldsOf(metadata)
    return {
      kind: 'object',
      apiVersion,
      type,
      namespace: textOf(namespace),
      name: textOf(name),
      isTerminating: deletionTimestamp != null,
      managers: (Array.isArray(managedFields) ? managedFields : []).map((entry: unknown) => ({
        name: textOf(fieldsOf(entry).manager),
        subresource: textOf(fieldsOf(entry).subresource),
        entry: JSON.stringify(entry),
      })),
      parts:
        spec === undefined ? null : { spec: JSON.stringify(spec), status: JSON.stringify(status ?? null) },
      replicas: null,
      node: null,
      data: {},
    }
  } catch {
    return null
  }
}

function fieldsOf(json: unknown): Readonly<Record<string, unknown>> {
  return typeof json === 'object' && json !== null ? (json as Record<string, unknown>) : {}
}

function textOf(json: unknown): string {
  return typeof json === 'string' ? json : ''
}
