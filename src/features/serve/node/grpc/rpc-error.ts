import { errorToGrpcCode, GRPC_CODE_NUMBERS, type GrpcCode } from './status-codes.ts'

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
