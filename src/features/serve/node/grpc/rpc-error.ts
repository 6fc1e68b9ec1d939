import { status } from '@grpc/grpc-js'

import { errorToGrpcCode, type GrpcCode } from '../../../../model/metrics/grpc.ts'

/** gRPC's status codes by their names in Go. */
const STATUS_CODES: Readonly<Record<GrpcCode, status>> = {
  OK: status.OK,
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

/** The status with which a gRPC call fails. */
export class RpcError extends Error {
  readonly code: status

  constructor(code: GrpcCode, message: string) {
    super(message)
    this.code = STATUS_CODES[code]
  }

  /** Converts an error of the engine, which is worded as etcd's Go client reports it. */
  static fromEngine(text: string): RpcError {
    return new RpcError(errorToGrpcCode(text), text.replace(/^rpc error: code = \w+ desc = /, ''))
  }
}

export function notSimulatedError(feature: string): RpcError {
  return new RpcError('Unimplemented', `etcdscope does not simulate ${feature}`)
}
