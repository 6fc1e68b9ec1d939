import { optional, type ObjectEntries } from 'valibot'

import type { ClientRequest } from './client-request.ts'
import { boolean, integer, list, object, oneOf, presentFlag, string, taggedUnion, where } from './schema.ts'

const MAX_OPS = 256
const MAX_TXN_DEPTH = 8

const key = string()
const value = string(100_000)
const name = string(32)
const isId = (text: string): boolean => /^[0-9a-f]{1,16}$/.test(text)
const id = where(string(16), isId, (text) => `is "${text}", which is not a hexadecimal ID`)
const urls = list(string(256), 4)
const uint = integer(0)
const int = integer(-Number.MAX_SAFE_INTEGER)
const span = taggedUnion('kind', { to: { end: key }, prefix: {}, 'from-key': {} })
const compare = where(
  object({
    target: oneOf(['VERSION', 'CREATE', 'MOD', 'VALUE', 'LEASE']),
    key,
    span: optional(span),
    result: oneOf(['EQUAL', 'GREATER', 'LESS', 'NOT_EQUAL']),
    value,
  }),
  (one) =>
    one.target === 'VALUE' ||
    (one.target === 'LEASE' ? isId(one.value) : Number.isSafeInteger(Number(one.value))),
  ({ target }) => `has a value that is not ${target === 'LEASE' ? 'a hexadecimal ID' : 'a whole number'}`,
)

const KV_REQUESTS = {
  put: {
    key,
    value,
    lease: optional(id),
    prevKv: optional(presentFlag),
    ignoreValue: optional(presentFlag),
    ignoreLease: optional(presentFlag),
  },
  get: {
    key,
    serializable: boolean,
    span: optional(span),
    limit: optional(int),
    revision: optional(uint),
    sortOrder: optional(oneOf(['ASCEND', 'DESCEND'])),
    sortTarget: optional(oneOf(['KEY', 'VERSION', 'CREATE', 'MOD', 'VALUE'])),
    keysOnly: optional(presentFlag),
    countOnly: optional(presentFlag),
    streamed: optional(presentFlag),
    minModRevision: optional(uint),
    maxModRevision: optional(uint),
    minCreateRevision: optional(uint),
    maxCreateRevision: optional(uint),
  },
  del: { key, span: optional(span), prevKv: optional(presentFlag) },
}

/** Returns the fields of a transaction whose operations may nest `depth` levels deep. */
function txnFields(depth: number): ObjectEntries {
  const op = taggedUnion('verb', { ...KV_REQUESTS, txn: depth > 0 ? txnFields(depth - 1) : {} })
  const ops =
    depth > 0
      ? list(op, MAX_OPS)
      : where(list(op, MAX_OPS), (all) => all.length === 0, 'is nested too deeply')
  return { compare: list(compare, MAX_OPS), success: ops, failure: ops }
}

/** Validates a client request from an untrusted source. */
export const REQUEST_SCHEMA = taggedUnion<ClientRequest>('verb', {
  ...KV_REQUESTS,
  txn: txnFields(MAX_TXN_DEPTH),
  'member-add': { name, peerURLs: urls, learner: boolean },
  'member-remove': { id },
  'member-update': { id, peerURLs: urls },
  'member-promote': { id },
  'member-list': { linearizable: optional(presentFlag) },
  'lease-grant': { ttl: int, id },
  'lease-revoke': { id },
  'lease-timetolive': { id, keys: boolean },
  'lease-list': {},
  'lease-keep-alive': { id, once: boolean },
  compaction: { revision: int, physical: boolean },
  status: {},
  'hash-kv': { revision: int },
  defragment: {},
  'alarm-list': {},
  'alarm-disarm': { id, alarm: oneOf(['NOSPACE', 'CORRUPT']) },
  'move-leader': { id },
  snapshot: { path: string(256) },
  downgrade: { action: oneOf(['validate', 'enable', 'cancel']), version: name },
  'auth-enable': {},
  'auth-disable': {},
  'auth-status': {},
  authenticate: { name: key, password: key },
  'user-list': {},
  'user-add': { name: key, password: key, noPassword: optional(presentFlag) },
  'user-get': { name: key },
  'user-delete': { name: key },
  'user-passwd': { name: key, password: key },
  'user-grant-role': { name: key, role: key },
  'user-revoke-role': { name: key, role: key },
  'role-list': {},
  'role-add': { name: key },
  'role-get': { name: key },
  'role-delete': { name: key },
  'role-grant-permission': {
    name: key,
    permission: oneOf(['READ', 'WRITE', 'READWRITE']),
    key,
    span: optional(span),
  },
  'role-revoke-permission': { name: key, key, span: optional(span) },
  watch: {
    key,
    span: optional(span),
    revision: int,
    prevKv: boolean,
    filters: list(oneOf(['NOPUT', 'NODELETE']), 2),
    progressNotify: boolean,
    requireLeader: optional(presentFlag),
    fragment: optional(presentFlag),
  },
  'watch-progress': {},
} satisfies Record<ClientRequest['verb'], ObjectEntries>)
