/** The numbers of gRPC's status codes, by their names in Go. */
const GRPC_CODE_NUMBERS = {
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
  Internal: 13,
  Unavailable: 14,
  DataLoss: 15,
  Unauthenticated: 16,
} as const

type GrpcCode = keyof typeof GRPC_CODE_NUMBERS

/** Patterns that map etcd error messages to their gRPC codes (rpctypes). The first match wins. */
const CODES: readonly (readonly [GrpcCode, RegExp])[] = [
  ['Canceled', /^interrupted$/],
  ['ResourceExhausted', /database space exceeded|too many requests/],
  ['OutOfRange', /required revision|too large lease TTL/],
  ['NotFound', /lease not found|member not found/],
  ['DataLoss', /corrupt cluster/],
  ['PermissionDenied', /permission denied/],
  ['Unauthenticated', /invalid auth token/],
  ['Unavailable', /no leader|leader changed|timed out|unhealthy cluster|server stopped/],
  [
    'FailedPrecondition',
    /already exist|not leader|bad leader transferee|not enough started|learner|cluster version not found|root user|(user|role) name not found|not granted|not enabled/,
  ],
  [
    'InvalidArgument',
    /not provided|is provided|key not found|too many operations|duplicate key|sort option|not given|too large|URLs are invalid|name is empty|authentication failed|auth management|auth store is old/,
  ],
]

/** Returns the gRPC code for an etcd error message, given without etcdctl's prefix. */
export function errorToGrpcCode(text: string): GrpcCode {
  const explicitCode = /^rpc error: code = (\w+) /.exec(text)?.[1]
  if (explicitCode !== undefined) return explicitCode as GrpcCode
  return CODES.find(([, pattern]) => pattern.test(text))?.[0] ?? 'Unknown'
}

/** The status with which a gRPC call fails. */
export class RpcError extends Error {
  readonly code: number

  constructor(code: GrpcCode, message: string) {
    super(message)
    this.code = GRPC_CODE_NUMBERS[code]
  }

  /** Converts an error of the engine, which is worded as etcd's Go client reports it. */
  static fromEngine(text: string): RpcError {
    return new RpcError(errorToGrpcCode(text), text.replace(/^rpc error: code = \w+ desc = /, ''))
  }
}

export function notSimulatedError(feature: string): RpcError {
  return new RpcError('Unimplemented', `etcdscope does not simulate ${feature}`)
}
