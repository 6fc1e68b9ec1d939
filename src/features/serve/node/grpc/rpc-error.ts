import { status } from '@grpc/grpc-js'

type CodeName =
  | 'Canceled'
  | 'Unknown'
  | 'InvalidArgument'
  | 'DeadlineExceeded'
  | 'NotFound'
  | 'PermissionDenied'
  | 'ResourceExhausted'
  | 'FailedPrecondition'
  | 'OutOfRange'
  | 'Unimplemented'
  | 'Internal'
  | 'Unavailable'
  | 'DataLoss'
  | 'Unauthenticated'

/** gRPC's status codes by their names in Go. */
const STATUS_CODES: Readonly<Record<CodeName, status>> = {
  Canceled: status.CANCELLED,
  Unknown: status.UNKNOWN,
  InvalidArgument: status.INVALID_ARGUMENT,
  DeadlineExceeded: status.DEADLINE_EXCEEDED,
  NotFound: status.NOT_FOUND,
  PermissionDenied: status.PERMISSION_DENIED,
  ResourceExhausted: status.RESOURCE_EXHAUSTED,
  FailedPrecondition: status.FAILED_PRECONDITION,
  OutOfRange: status.OUT_OF_RANGE,
  Unimplemented: status.UNIMPLEMENTED,
  Internal: status.INTERNAL,
  Unavailable: status.UNAVAILABLE,
  DataLoss: status.DATA_LOSS,
  Unauthenticated: status.UNAUTHENTICATED,
}

/** The codes of etcd's errors (`rpctypes`), by how their texts end. All others are `FailedPrecondition`. */
const ETCD_ERROR_CODES: readonly (readonly [CodeName, RegExp])[] = [
  ['InvalidArgument', /(provided|key not found|in txn request|sort option|URLs are invalid|is too large)$/],
  ['InvalidArgument', /(name is empty|or password|not given|auth management|store is old)$/],
  ['InvalidArgument', /downgrade target version( format)?$/],
  ['OutOfRange', /(has been compacted|future revision|lease TTL)$/],
  ['ResourceExhausted', /(space exceeded|too many requests)$/],
  ['NotFound', /(lease|member) not found$/],
  ['PermissionDenied', /permission denied$/],
  ['Unauthenticated', /invalid auth token$/],
  ['Unavailable', /(no leader|leader changed|server stopped|request timed out.*|unhealthy cluster)$/],
  ['DataLoss', /corrupt cluster$/],
]

/** The status with which a gRPC call fails. */
export class RpcError extends Error {
  readonly code: status

  constructor(code: CodeName, message: string) {
    super(message)
    this.code = STATUS_CODES[code]
  }

  /** Converts an error of the engine, which is worded as etcd's Go client reports it. */
  static fromEngine(text: string): RpcError {
    const [, code, description] = /^rpc error: code = (\w+) desc = (.*)$/s.exec(text) ?? []
    if (description !== undefined) return new RpcError(code as CodeName, description)
    if (!text.startsWith('etcdserver: ')) return new RpcError('Unknown', text)
    const known = ETCD_ERROR_CODES.find(([, ending]) => ending.test(text))
    return new RpcError(known?.[0] ?? 'FailedPrecondition', text)
  }
}

export function notSimulatedError(feature: string): RpcError {
  return new RpcError('Unimplemented', `etcdscope does not simulate ${feature}`)
}
