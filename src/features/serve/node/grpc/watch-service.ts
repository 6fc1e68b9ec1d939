import { RPC_ERRORS } from '../../../../etcd/server/rpc/errors.ts'
import { responseHeaderFactory } from '../../../../etcd/server/rpc/header.ts'
import type { ClientRequest } from '../../../../model/input/client-request.ts'
import type { WatchResponse } from '../../../../etcd/pb/rpcpb.ts'
import { toKeySpan, type KeyRangeMessage } from './kv-service.ts'
import type { MemberCall, RpcMethod } from './member-call.ts'
import { RpcError } from './rpc-error.ts'

/** The watch ID -1, of responses that belong to no watch or to all. */
const NO_WATCH_ID = 'ffffffffffffffff'
/** The ID with which a client leaves the choice to the server. */
const AUTO_WATCH_ID = '0'
const DUPLICATE_ID = 'mvcc: duplicate watch ID provided on the WatchStream'
const FILTERS = ['NOPUT', 'NODELETE'] as const
const MAX_WATCHES_PER_STREAM = 2000

interface CreateMessage extends KeyRangeMessage {
  readonly id: string
  readonly revision: number
  readonly progressNotify: boolean
  readonly filters: readonly unknown[]
  readonly prevKv: boolean
  readonly fragment: boolean
}

interface WatchMessage {
  readonly create: CreateMessage | null
  readonly cancel: { readonly id: string } | null
  readonly progress: object | null
}

export const WATCH_SERVICE: Readonly<Record<string, RpcMethod>> = {
  Watch: {
    messages: ['Watch', 'WatchResponse'],
    stream: 'other',
    serve: (call) => new WatchStream(call).serve(),
  },
}

/** Assigns IDs to the watches of one gRPC stream. Like etcd, it handles one request message at a time. */
class WatchStream {
  private readonly call: MemberCall
  /** The function that cancels each watch. As in etcd, a compacted watch keeps its ID until the client cancels it. */
  private readonly watches = new Map<string, () => void>()
  private nextId = 0

  constructor(call: MemberCall) {
    this.call = call
  }

  async serve(): Promise<void> {
    const { stream } = this.call
    for (let message; (message = await stream.receive<WatchMessage>()) !== null;) {
      if (message.create !== null) await this.create(message.create)
      else if (message.cancel !== null) this.cancel(message.cancel.id)
      else if (message.progress !== null) await this.requestProgress()
    }
    // The watches continue after the client's last message.
    await stream.closed
  }

  private async create(message: CreateMessage): Promise<void> {
    const { revision, prevKv, progressNotify } = message
    const { stream, caller } = this.call
    const isAuto = message.id === AUTO_WATCH_ID
    if (!isAuto && this.watches.has(message.id)) return this.reject(DUPLICATE_ID)
    if (this.watches.size >= MAX_WATCHES_PER_STREAM) return this.reject(RPC_ERRORS.tooManyRequests)
    while (isAuto && this.watches.has(this.nextId.toString(16))) this.nextId++
    const id = isAuto ? this.nextId.toString(16) : message.id
    const request: ClientRequest = {
      verb: 'watch',
      ...toKeySpan(message),
      revision,
      prevKv,
      filters: FILTERS.filter((filter) => message.filters.includes(filter)),
      progressNotify,
      ...(caller.requiresLeader && { requireLeader: true }),
      ...(message.fragment && { fragment: true }),
      stream: caller.number,
    }
    await this.forward(request, (response, cancel) => {
      const isRejected = response.created && response.canceled
      if (response.created && !isRejected) {
        this.watches.set(id, cancel)
        if (isAuto) this.nextId++
      }
      stream.send({ ...response, id: isRejected ? NO_WATCH_ID : id })
    })
  }

  private cancel(id: string): void {
    const cancel = this.watches.get(id)
    if (cancel === undefined) return
    this.watches.delete(id)
    cancel()
    this.sendWithHeader({ id, canceled: true })
  }

  private requestProgress(): Promise<void> {
    return this.forward({ verb: 'watch-progress', stream: this.call.caller.number }, (response) => {
      if (response.header.revision > 0) this.call.stream.send({ ...response, id: NO_WATCH_ID })
    })
  }

  /**
   * Sends a request, and resolves at its first response. Responses are handled in a callback, because a promise would
   * let later events overtake them.
   */
  private forward(
    request: ClientRequest,
    handle: (response: WatchResponse, cancel: () => void) => void,
  ): Promise<void> {
    return new Promise((resolve) => {
      const cancel = this.call.open(request, (reply) => {
        if (reply.status === 'ok') handle(reply.response as WatchResponse, cancel)
        else if (reply.error === RPC_ERRORS.tooManyRequests && request.verb === 'watch')
          this.reject(reply.error)
        else this.call.stream.fail(RpcError.fromEngine(reply.error))
        resolve()
      })
    })
  }

  private reject(cancelReason: string): void {
    this.sendWithHeader({ id: NO_WATCH_ID, created: true, canceled: true, cancelReason })
  }

  private sendWithHeader(message: object): void {
    const { cluster, caller, stream } = this.call
    const { server } = cluster.sim.member(caller.member)
    if (server !== null) stream.send({ ...message, header: responseHeaderFactory(server)(server.kv.rev) })
  }
}
