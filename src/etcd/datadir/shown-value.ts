import { textOf } from '../../base/bytes.ts'
import { kubeValue } from '../../model/pb/kubernetes.ts'
import { protoText } from '../../model/pb/proto-text.ts'
import { shownBytes } from './shown-bytes.ts'

/**
 * A value for people: of Kubernetes' objects what and whose they are, and JSON as it stands. What is in a Secret is not shown, in
 * whatever form it is stored; who wants to see it asks for the value itself.
 */
export function shownValue(value: Uint8Array): string {
  const found = kubeValue(value)
  if (found === null) return shownBytes(value)
  if (found.kind === 'encrypted') return `encrypted, ${found.provider}, ${found.key}`
  const { apiVersion, type, namespace, name } = found
  const isJson = value[0] !== 0x6b
  if (isJson && type !== 'Secret' && type !== 'SecretList') return shownBytes(value)
  return `${apiVersion} ${type} ${namespace === '' ? name : `${namespace}/${name}`}`
}

/** All of a value that somebody asked for: JSON in lines, and a protobuf message field by field. */
export function wholeValue(value: Uint8Array): string {
  const found = kubeValue(value)
  if (found?.kind === 'encrypted') return shownBytes(value.subarray(0, SHOWN_MOST))
  // Behind `k8s\0`.
  const isProtobuf = found !== null && value[0] === 0x6b
  if (isProtobuf) return protoText(value.subarray(4)) ?? shownBytes(value.subarray(0, SHOWN_MOST))
  const text = textOf(value)
  if (!/^\s*[[{]/.test(text)) return shownBytes(value.subarray(0, SHOWN_MOST))
  try {
    return JSON.stringify(JSON.parse(text), null, 2).slice(0, SHOWN_MOST)
  } catch {
    return shownBytes(value.subarray(0, SHOWN_MOST))
  }
}

const SHOWN_MOST = 64 * 1024
