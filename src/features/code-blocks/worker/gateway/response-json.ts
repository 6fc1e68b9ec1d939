import { formatResponseJson } from '../../../../etcd/etcdctl/print-json.ts'
import { errorToGrpcCode, GRPC_CODE_NUMBERS } from '../../../../model/metrics/grpc.ts'
import { PERMISSION_TYPES } from '../../../../model/pb/authpb.ts'
import type { ApiResponse } from '../../../../model/pb/rpcpb.ts'
import { valueForRelease, type ReleaseName } from '../../../../model/releases/releases.ts'

type Fields = Readonly<Record<string, unknown>>

/**
 * Maps the Go client's field names, which etcdctl prints, to the gateway's. Null means the gateway has no such field.
 */
const FIELD_NAMES: Readonly<Record<string, string | null>> = {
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
 * Formats a response as etcd's gRPC gateway does: like etcdctl's JSON, but with numbers as strings, enums as names and
 * zero values omitted. DIFF(etcd): newer releases randomly add a space after some commas.
 */
export function gatewayResponseJson(response: ApiResponse, release: ReleaseName): string {
  const printed = formatResponseJson(response, { release, hex: false })
  const json = JSON.parse(
    printed.replace(/("(?:[^"\\]|\\.)*")|-?\d+/g, (all, text?: string) => text ?? `"${all}"`),
  ) as Fields
  // etcdctl prints lease responses with the header fields inlined.
  const { cluster_id, member_id, revision, raft_term } = json
  const header = cluster_id === undefined ? {} : { header: { cluster_id, member_id, revision, raft_term } }
  const { Events, ...rest } = json
  return JSON.stringify({ ...header, ...(toGatewayFields({ ...rest, Events }) as Fields) })
}

function toGatewayFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(toGatewayFields)
  if (typeof value !== 'object' || value === null) return value
  if ('Response' in value) return toGatewayFields(value.Response)
  return Object.fromEntries(
    Object.entries(value as Fields).flatMap(([field, inner]) => {
      const name = Object.hasOwn(FIELD_NAMES, field) ? FIELD_NAMES[field] : field
      const isZero =
        inner == null ||
        inner === false ||
        inner === '' ||
        inner === '0' ||
        (Array.isArray(inner) && inner.length === 0)
      if (name == null || isZero) return []
      return [[name, name === 'header' ? inner : (ENUMS[name]?.[Number(inner)] ?? toGatewayFields(inner))]]
    }),
  )
}

export function gatewayErrorJson(error: string, release: ReleaseName): string {
  const [code, message] = [
    GRPC_CODE_NUMBERS[errorToGrpcCode(error)],
    error.replace(/^rpc error: .*? desc = /, ''),
  ]
  const forms = {
    '3.4': { error: message, message, code },
    '3.5': { error: message, code, message },
    '3.6': { code, message },
  }
  return JSON.stringify(valueForRelease<object>(forms, release))
}
