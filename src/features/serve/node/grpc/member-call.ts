import { RPC_ERRORS } from '../../../../etcd/server/rpc/errors.ts'
import { errorResponse, type ServerResponse } from '../../../../etcd/server/server-host.ts'
import type { ClientRequest } from '../../../../model/input/client-request.ts'
import { CLIENT_REQUEST_SCHEMA } from '../../../../model/input/request-parse.ts'
import { validateWithSchema } from '../../../../model/input/schema.ts'
import type { Name } from '../../../../model/name.ts'
import type { ApiResponse } from '../../../../etcd/pb/rpcpb.ts'
import type { LiveCluster, RemoteCall } from '../live-cluster.ts'
import { RpcError } from './rpc-error.ts'
import type { RpcStream } from './rpc-stream.ts'

const CANCELED = 'rpc error: code = Canceled desc = context canceled'

/** One method of a gRPC service. */
export interface RpcMethod {
  /** The names of its messages in `WIRE_FORMAT`. */
  readonly messages: readonly [request: string, response: string]
  /** Set unless the method is unary. */
  readonly stream?: 'snapshot' | 'other'
  /** Serves one call, which ends when the promise settles. */
  readonly serve: (call: MemberCall) => Promise<void>
}

/** The client, the member and the metadata of one gRPC call. */
export interface Caller extends Omit<RemoteCall, 'request'> {
  readonly requiresLeader: boolean
  /** Identifies the call within the session. */
  readonly number: number
  /** Returns whether the process that accepted the connection has exited. */
  readonly hasMemberExited: () => boolean
  /** The port of each member that has had one. */
  readonly ports: ReadonlyMap<Name, number>
}

/** A gRPC call and the requests that it makes of the simulated member. They are canceled when the call closes. */
export class MemberCall {
  readonly cluster: LiveCluster
  readonly caller: Caller
  readonly stream: RpcStream
  private readonly openRequests = new Set<() => void>()

  constructor(cluster: LiveCluster, caller: Caller, stream: RpcStream) {
    this.cluster = cluster
    this.caller = caller
    this.stream = stream
    void stream.closed.then(() => {
      for (const abort of this.openRequests) abort()
    })
  }

  /** Returns the only message of a call whose client does not stream. */
  async message<Message>(): Promise<Message> {
    const message = await this.stream.receive<Message>()
    if (message === null) throw new RpcError('Internal', 'grpc: the call has no request message')
    return message
  }

  /**
   * Sends a request, and calls `respond` with each response in the order of their arrival. If the call closes first,
   * the last response is an error. Returns a function that cancels the request, after which no response follows.
   */
  open(request: ClientRequest, respond: (response: ServerResponse) => void): () => void {
    const valid = validateWithSchema(CLIENT_REQUEST_SCHEMA, request, 'request')
    if (!valid.ok) throw new RpcError('InvalidArgument', `etcdscope: ${valid.error}`)
    if (this.stream.isClosed) throw RpcError.fromEngine(CANCELED)
    if (this.caller.hasMemberExited()) throw RpcError.fromEngine(RPC_ERRORS.stopped)
    const interrupt = this.cluster.call({ ...this.caller, request: valid.value }, (response) => {
      if (!this.openRequests.has(abort)) return
      if (response.last) this.openRequests.delete(abort)
      respond(response)
    })
    const cancel = (): void => {
      if (this.openRequests.delete(abort)) interrupt()
    }
    const abort = (): void => {
      cancel()
      respond(errorResponse(CANCELED))
    }
    this.openRequests.add(abort)
    return cancel
  }

  /** Sends a request that has one response. Rejects with an `RpcError`. */
  request<Response extends ApiResponse>(request: ClientRequest): Promise<Response> {
    return new Promise((resolve, reject) => {
      this.open(request, (reply) =>
        reply.status === 'ok'
          ? resolve(reply.response as Response)
          : reject(RpcError.fromEngine(reply.error)),
      )
    })
  }

  /** Sends a request that outlives the call, and ignores its response. */
  cleanUp(request: ClientRequest): void {
    if (!this.caller.hasMemberExited()) this.cluster.call({ ...this.caller, request }, () => undefined)
  }
}

/** Defines a unary method that is one request to the engine, whose response has the fields of the response message. */
export function unaryMethod<Message, Response extends ApiResponse = ApiResponse>(
  messages: RpcMethod['messages'],
  toRequest: (message: Message, call: MemberCall) => ClientRequest,
  toMessage: (response: Response, call: MemberCall) => object = (response) => response,
): RpcMethod {
  return {
    messages,
    async serve(call) {
      const request = toRequest(await call.message<Message>(), call)
      call.stream.send(toMessage(await call.request<Response>(request), call))
    },
  }
}
