import { decodeUtf8 } from '../../../base/bytes.ts'
import * as pb from '../../../model/pb/schema.ts'

/** The identifying metadata of a value stored by Kubernetes, without its contents. */
export type KubeValue =
  | {
      readonly kind: 'object'
      /** The API group and version, such as `apps/v1`. */
      readonly apiVersion: string
      /** The object's kind, such as `Deployment`. */
      readonly type: string
      /** The namespace, or '' for a cluster-scoped object. */
      readonly namespace: string
      readonly name: string
    }
  /** A value that the API server encrypted at rest, with the provider (such as `aescbc` or `kms`) and the key name. */
  | { readonly kind: 'encrypted'; readonly provider: string; readonly key: string }

const PROTOBUF = 'k8s\0'
const HEAD_BYTES = 200

/** Identifies a value stored by Kubernetes, or returns null if it is not one. */
export function parseKubeValue(value: Uint8Array): KubeValue | null {
  const head = decodeUtf8(value.subarray(0, HEAD_BYTES))
  const [, provider = '', key = ''] = /^k8s:enc:(\w+):v\d+:([^:]*):/.exec(head) ?? []
  if (provider !== '') return { kind: 'encrypted', provider, key }
  if (head.startsWith(PROTOBUF)) return parseProtobufObject(value.subarray(PROTOBUF.length))
  return /^\s*\{/.test(head) && value.length <= MAX_JSON_BYTES ? parseJsonObject(decodeUtf8(value)) : null
}

const MAX_JSON_BYTES = 1024 * 1024

const TYPE_META_SCHEMA = pb.message<{ apiVersion: string; kind: string }>({
  apiVersion: pb.required(1, 'apiVersion', pb.string),
  kind: pb.required(2, 'kind', pb.string),
})

/** runtime.Unknown, which holds an object's type and its raw bytes. */
const ENVELOPE_SCHEMA = pb.message<{ typeMeta: typeof TYPE_META_SCHEMA.zero; raw: Uint8Array }>({
  typeMeta: pb.required(1, 'typeMeta', TYPE_META_SCHEMA),
  raw: pb.required(2, 'raw', pb.bytes),
})

const OBJECT_META_SCHEMA = pb.message<{ name: string; namespace: string }>({
  name: pb.required(1, 'name', pb.string),
  namespace: pb.required(3, 'namespace', pb.string),
})

/** In nearly every object, field 1 is the metadata. */
const OBJECT_SCHEMA = pb.message<{ metadata: typeof OBJECT_META_SCHEMA.zero }>({
  metadata: pb.required(1, 'metadata', OBJECT_META_SCHEMA),
})

function parseProtobufObject(bytes: Uint8Array): KubeValue | null {
  const envelope = ENVELOPE_SCHEMA.decode(bytes)
  if (!envelope.ok) return null
  const { typeMeta, raw } = envelope.value
  const object = OBJECT_SCHEMA.decode(raw)
  const { name, namespace } = object.ok ? object.value.metadata : OBJECT_META_SCHEMA.zero
  return { kind: 'object', apiVersion: typeMeta.apiVersion, type: typeMeta.kind, namespace, name }
}

function parseJsonObject(text: string): KubeValue | null {
  try {
    const { apiVersion, kind, metadata } = JSON.parse(text) as Readonly<Record<string, unknown>>
    if (typeof apiVersion !== 'string' || typeof kind !== 'string') return null
    const { name, namespace } = (metadata ?? {}) as Readonly<Record<string, unknown>>
    const word = (value: unknown): string => (typeof value === 'string' ? value : '')
    return { kind: 'object', apiVersion, type: kind, namespace: word(namespace), name: word(name) }
  } catch {
    return null
  }
}
