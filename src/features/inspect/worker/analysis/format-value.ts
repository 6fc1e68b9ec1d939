import { decodeUtf8 } from '../../../../base/bytes.ts'
import { formatKubeName, parseKubeValue } from '../../../../model/kubernetes/value.ts'
import { maskStoredValue } from '../../../../model/kubernetes/label.ts'
import type { KeyValue } from '../../../../model/pb/mvccpb.ts'
import { formatRawProto } from '../proto-text.ts'
import { formatTextOrHex } from './format-bytes.ts'

/**
 * Formats a value for a listing. A protobuf Kubernetes object is summarized by its type and name, and JSON is shown as
 * is. The contents of a Secret are hidden in any encoding; use `formatFullValue` to see them.
 */
export function formatValuePreview({ key, value }: Pick<KeyValue, 'key' | 'value'>): string {
  const found = parseKubeValue(value)
  if (found === null) return maskStoredValue(key, value) ?? formatTextOrHex(value)
  if (found.kind === 'encrypted') return `encrypted, ${found.provider}, ${found.key}`
  const { apiVersion, type } = found
  const isJson = value[0] !== 0x6b
  if (isJson && type !== 'Secret' && type !== 'SecretList') return formatTextOrHex(value)
  return `${apiVersion} ${type} ${formatKubeName(found)}`
}

/** Formats a whole value, up to 64 KB: JSON is pretty-printed, and a protobuf message is listed field by field. */
export function formatFullValue(value: Uint8Array): string {
  const found = parseKubeValue(value)
  if (found?.kind === 'encrypted') return formatTextOrHex(value.subarray(0, MAX_DISPLAY_LENGTH))
  // A Kubernetes protobuf message follows the `k8s\0` prefix.
  const isProtobuf = found !== null && value[0] === 0x6b
  if (isProtobuf)
    return formatRawProto(value.subarray(4)) ?? formatTextOrHex(value.subarray(0, MAX_DISPLAY_LENGTH))
  const text = decodeUtf8(value)
  if (!/^\s*[[{]/.test(text)) return formatTextOrHex(value.subarray(0, MAX_DISPLAY_LENGTH))
  try {
    return JSON.stringify(JSON.parse(text), null, 2).slice(0, MAX_DISPLAY_LENGTH)
  } catch {
    return formatTextOrHex(value.subarray(0, MAX_DISPLAY_LENGTH))
  }
}

const MAX_DISPLAY_LENGTH = 64 * 1024
