import { NO_BYTES, textOf } from '../../base/bytes.ts'
import { decode, type WireReader } from './wire.ts'

/** What a value of Kubernetes says of itself, without what is in it. */
export type KubeValue =
  | {
      readonly kind: 'object'
      /** `apps/v1` */
      readonly apiVersion: string
      /** `Deployment` */
      readonly type: string
      /** Empty for what lies in none. */
      readonly namespace: string
      readonly name: string
    }
  /** By the API server, before it came here: `aescbc`, `kms`, and the name of the key. */
  | { readonly kind: 'encrypted'; readonly provider: string; readonly key: string }

const PROTOBUF = 'k8s\0'
const HEAD_BYTES = 200

/** null for a value that is none of Kubernetes. */
export function kubeValue(value: Uint8Array): KubeValue | null {
  const head = textOf(value.subarray(0, HEAD_BYTES))
  const [, provider = '', key = ''] = /^k8s:enc:(\w+):v\d+:([^:]*):/.exec(head) ?? []
  if (provider !== '') return { kind: 'encrypted', provider, key }
  if (head.startsWith(PROTOBUF)) return ofProtobuf(value.subarray(PROTOBUF.length))
  return /^\s*\{/.test(head) && value.length <= JSON_BYTES_MOST ? ofJson(textOf(value)) : null
}

const JSON_BYTES_MOST = 1024 * 1024

/** `runtime.Unknown`: what type it is, and the object's own bytes. */
function ofProtobuf(bytes: Uint8Array): KubeValue | null {
  const unknown = decode((fields) => {
    const found: { apiVersion: string; type: string; raw: Uint8Array } = {
      apiVersion: '',
      type: '',
      raw: NO_BYTES,
    }
    while (fields.next()) {
      if (fields.field === 1)
        [found.apiVersion = '', found.type = ''] = fields.record((meta) => texts(meta, 1, 2))
      else if (fields.field === 2) found.raw = fields.bytes()
      else fields.skip()
    }
    return found
  }, bytes)
  if (!unknown.ok) return null
  const { apiVersion, type, raw } = unknown.value
  // Of nearly every object the first field is its metadata.
  const meta = decode((fields) => {
    let found: readonly string[] = []
    while (fields.next()) {
      if (fields.field === 1) found = fields.record((own) => texts(own, 1, 3))
      else fields.skip()
    }
    return found
  }, raw)
  const [name = '', namespace = ''] = meta.ok ? meta.value : []
  return { kind: 'object', apiVersion, type, namespace, name }
}

/** Fields that are texts, by their numbers. */
function texts(fields: WireReader, ...numbers: readonly number[]): readonly string[] {
  const found = numbers.map(() => '')
  while (fields.next()) {
    const at = numbers.indexOf(fields.field)
    if (at < 0) fields.skip()
    else found[at] = fields.string()
  }
  return found
}

function ofJson(text: string): KubeValue | null {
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
