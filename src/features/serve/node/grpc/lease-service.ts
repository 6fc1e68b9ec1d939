import type { ApiResponse } from '../../../../etcd/pb/rpcpb.ts'
import { unaryMethod, type MemberCall, type RpcMethod } from './member-call.ts'
import type { RpcError } from './rpc-error.ts'

/** The most renewals of one stream that may be unanswered. Further messages wait. */
const MAX_PENDING_RENEWALS = 64

export interface IdMessage {
  readonly id: string
}

export const LEASE_SERVICE: Readonly<Record<string, RpcMethod>> = {
  LeaseGrant: unaryMethod(['LeaseGrant', 'LeaseResponse'], (message: IdMessage & { ttl: number }) => ({
    verb: 'lease-grant',
    ...message,
  })),
  LeaseRevoke: unaryMethod(['Id', 'HeaderOnly'], ({ id }: IdMessage) => ({ verb: 'lease-revoke', id })),
  LeaseKeepAlive: { messages: ['Id', 'LeaseResponse'], stream: 'other', serve: keepAlive },
  LeaseTimeToLive: unaryMethod(
    ['TimeToLive', 'TimeToLiveResponse'],
    (message: IdMessage & { keys: boolean }) => ({ verb: 'lease-timetolive', ...message }),
  ),
  LeaseLeases: unaryMethod(
    ['Empty', 'LeasesResponse'],
    () => ({ verb: 'lease-list' }),
    ({ header, leases }: Extract<ApiResponse, { kind: 'lease-list' }>) => ({
      header,
      leases: leases.map((id) => ({ id })),
    }),
  ),
}

/**
 * Renews a lease for each message, and responds in their order. The renewals overlap, because each takes a simulated
 * round trip, which etcd's loop does not wait for.
 */
async function keepAlive(call: MemberCall): Promise<void> {
  const { stream } = call
  const pending: Promise<void>[] = []
  for (let message; (message = await stream.receive<IdMessage>()) !== null;) {
    const renewal = call.request({ verb: 'lease-keep-alive', id: message.id, once: true })
    pending.push(
      Promise.all([renewal, pending.at(-1)]).then(
        ([response]) => stream.send(response),
        (error: unknown) => stream.fail(error as RpcError),
      ),
    )
    if (pending.length >= MAX_PENDING_RENEWALS) await pending.shift()
  }
  await pending.at(-1)
}
