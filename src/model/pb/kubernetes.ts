import { EMPTY_BYTES, decodeUtf8 } from '../../base/bytes.ts'
import { decodeProto, type ProtoWireReader } from './wire.ts'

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

/** Parses a `runtime.Unknown` envelope, which holds the object's type and raw bytes. */
function parseProtobufObject(bytes: Uint8Array): KubeValue | null {
  const unknown = decodeProto((fields) => {
    const found: { apiVersion: string; type: string; raw: Uint8Array } = {
      apiVersion: '',
      type: '',
      raw: EMPTY_BYTES,
    }
    while (fields.next()) {
      if (fields.field === 1)
        [found.apiVersion = '', found.type = ''] = fields.record((meta) => readStrings(meta, 1, 2))
      else if (fields.field === 2) found.raw = fields.bytes()
      else fields.skip()
    }
    return found
  }, bytes)
  if (!unknown.ok) return null
  const { apiVersion, type, raw } = unknown.value
  // In nearly every object, field 1 is the metadata.
  const meta = decodeProto((fields) => {
    let found: readonly string[] = []
    while (fields.next()) {
      if (fields.field === 1) found = fields.record((own) => readStrings(own, 1, 3))
      else fields.skip()
    }
    return found
  }, raw)
  const [name = '', namespace = ''] = meta.ok ? meta.value : []
  return { kind: 'object', apiVersion, type, namespace, name }
}

/** Reads the string fields with the given numbers, defaulting to ''. */
function readStrings(fields: ProtoWireReader, ...numbers: readonly number[]): readonly string[] {
  const found = numbers.map(() => '')
  while (fields.next()) {
    const at = numbers.indexOf(fields.field)
    if (at < 0) fields.skip()
    else found[at] = fields.string()
  }
  return found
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
