import { sha1 } from '@noble/hashes/legacy.js'

import { concatBytes, decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import { idToBigint, idToDecimal, id64, type Id64 } from '../../base/id64.ts'
import { ok, err, type Result } from '../../base/result.ts'

/** A cluster member as stored in a ConfChange context, in v2 attributes and in the backend's `members` bucket. */
export interface Member {
  readonly id: Id64
  readonly name: string
  readonly peerURLs: readonly string[]
  readonly clientURLs: readonly string[]
  readonly isLearner: boolean
}

/** Computes the ID of an initial cluster member by hashing its sorted peer URLs and the cluster token. */
export function computeInitialMemberId(peerURLs: readonly string[], token: string): Id64 {
  return hashToId(encodeUtf8([...peerURLs].sort(bytewise).join('') + token))
}

/** Computes the ID of a member added at runtime, using the current time instead of the cluster token. */
export function computeAddedMemberId(peerURLs: readonly string[], unixSeconds: number): Id64 {
  return hashToId(encodeUtf8([...peerURLs].sort(bytewise).join('') + String(unixSeconds)))
}

/** Computes the cluster ID from the IDs of the initial members, in any order. */
export function computeClusterId(memberIds: readonly Id64[]): Id64 {
  return hashToId(concatBytes([...memberIds].sort().map(bigEndian)))
}

/** Encodes a member as the context of a ConfChange, in etcd's JSON format with empty fields omitted. */
export function encodeMember(member: Member): Uint8Array {
  const fields = [`"id":${idToDecimal(member.id)}`, `"peerURLs":${toGoJson(member.peerURLs)}`]
  if (member.isLearner) fields.push('"isLearner":true')
  if (member.name !== '') fields.push(`"name":${toGoJson(member.name)}`)
  if (member.clientURLs.length > 0) fields.push(`"clientURLs":${toGoJson(member.clientURLs)}`)
  return encodeUtf8(`{${fields.join(',')}}`)
}

export function decodeMember(context: Uint8Array): Result<Member> {
  const text = decodeUtf8(context)
  // Extract the ID with a regex, because JSON.parse would lose precision.
  const id = /^\s*\{\s*"id"\s*:\s*(\d{1,20})\s*,/.exec(text)?.[1]
  const json = parseJson(text)
  if (id === undefined || json === null) return err('the context is not a member')
  return ok({
    id: id64(BigInt(id)),
    name: typeof json.name === 'string' ? json.name : '',
    peerURLs: strings(json.peerURLs),
    clientURLs: strings(json.clientURLs),
    isLearner: json.isLearner === true,
  })
}

/** Encodes the context of a ConfChange that promotes a learner to voter. */
export function encodeLearnerPromotion(id: Id64): Uint8Array {
  return encodeUtf8(`{"id":${idToDecimal(id)},"peerURLs":null,"isPromote":true}`)
}

export function isLearnerPromotion(context: Uint8Array): boolean {
  return parseJson(decodeUtf8(context))?.isPromote === true
}

/** Encodes the value that a member publishes under its v2 attributes key. */
export function encodeMemberAttributes(name: string, clientURLs: readonly string[]): string {
  return toGoJson({ name, clientURLs })
}

export function decodeMemberAttributes(value: string): { name: string; clientURLs: readonly string[] } {
  const json = parseJson(value)
  return { name: typeof json?.name === 'string' ? json.name : '', clientURLs: strings(json?.clientURLs) }
}

/** Serializes to JSON like Go's encoding/json, which escapes HTML-sensitive characters. */
export function toGoJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

function parseJson(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null ? (value as Readonly<Record<string, unknown>>) : null
  } catch {
    return null
  }
}

function strings(value: unknown): string[] {
  return Array.isArray(value) ? value.filter((item): item is string => typeof item === 'string') : []
}

function bytewise(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}

function hashToId(bytes: Uint8Array): Id64 {
  const digest = new DataView(sha1(bytes).buffer)
  return id64(digest.getBigUint64(0))
}

function bigEndian(id: Id64): Uint8Array {
  const view = new DataView(new ArrayBuffer(8))
  view.setBigUint64(0, idToBigint(id))
  return new Uint8Array(view.buffer)
}
