import { responseJson } from '../../etcd/etcdctl/print-json.ts'
import { codeOf, type Code } from '../../model/metrics/grpc.ts'
import { PERMISSION_TYPES } from '../../model/pb/authpb.ts'
import type { ApiResponse } from '../../model/pb/rpcpb.ts'
import { ofRelease, type ReleaseName } from '../../model/releases/releases.ts'

type Fields = Readonly<Record<string, unknown>>

/** Where etcdctl prints its library's names, the gateway has those of the API; null: it has no such field. */
const NAMES: Readonly<Record<string, string | null>> = {
  Header: 'header',
  Events: 'events',
  Created: 'created',
  Canceled: 'canceled',
  CompactRevision: 'compact_revision',
  CancelReason: 'cancel_reason',
  ResponsePut: 'response_put',
  ResponseRange: 'response_range',
  ResponseDeleteRange: 'response_delete_range',
  ResponseTxn: 'response_txn',
  id: 'ID',
  ttl: 'TTL',
  'granted-ttl': 'grantedTTL',
  cluster_id: null,
  member_id: null,
  revision: null,
  raft_term: null,
}
const ENUMS: Readonly<Record<string, readonly string[]>> = {
  type: ['PUT', 'DELETE'],
  permType: PERMISSION_TYPES,
}

/**
 * An answer as etcd's gateway writes it. That is what etcdctl prints as JSON, except that numbers are text, enums have names, and no field
 * at its zero is there. DIFF(etcd): newer ones put a blank behind some commas, by chance.
 */
export function answerJson(response: ApiResponse, release: ReleaseName): string {
  const printed = responseJson(response, { release, hex: false })
  const json = JSON.parse(
    printed.replace(/("(?:[^"\\]|\\.)*")|-?\d+/g, (all, text?: string) => text ?? `"${all}"`),
  ) as Fields
  // Answers about leases have the fields of their header among their own.
  const { cluster_id, member_id, revision, raft_term } = json
  const header = cluster_id === undefined ? {} : { header: { cluster_id, member_id, revision, raft_term } }
  const { Events, ...rest } = json
  return JSON.stringify({ ...header, ...(renamed({ ...rest, Events }) as Fields) })
}

function renamed(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(renamed)
  if (typeof value !== 'object' || value === null) return value
  if ('Response' in value) return renamed(value.Response)
  return Object.fromEntries(
    Object.entries(value as Fields).flatMap(([field, inner]) => {
      const name = Object.hasOwn(NAMES, field) ? NAMES[field] : field
      const isZero =
        inner == null ||
        inner === false ||
        inner === '' ||
        inner === '0' ||
        (Array.isArray(inner) && inner.length === 0)
      if (name == null || isZero) return []
      return [[name, name === 'header' ? inner : (ENUMS[name]?.[Number(inner)] ?? renamed(inner))]]
    }),
  )
}

const NUMBERS: Readonly<Record<Code, number>> = {
  OK: 0,
  Canceled: 1,
  Unknown: 2,
  InvalidArgument: 3,
  DeadlineExceeded: 4,
  NotFound: 5,
  PermissionDenied: 7,
  ResourceExhausted: 8,
  FailedPrecondition: 9,
  OutOfRange: 11,
  Unimplemented: 12,
  Unavailable: 14,
  DataLoss: 15,
  Unauthenticated: 16,
}

export function errorJson(error: string, release: ReleaseName): string {
  const [code, message] = [NUMBERS[codeOf(error)], error.replace(/^rpc error: .*? desc = /, '')]
  const forms = {
    '3.4': { error: message, message, code },
    '3.5': { error: message, code, message },
    '3.6': { code, message },
  }
  return JSON.stringify(ofRelease<object>(forms, release))
}
