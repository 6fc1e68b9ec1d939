import { validateMemberUrls } from '../../../../model/input/member-url.ts'
import { RPC_ERRORS } from '../../../../etcd/server/rpc/errors.ts'
import type { ClientRequest } from '../../../../model/input/client-request.ts'
import type { ApiResponse, MembersResponse } from '../../../../etcd/pb/rpcpb.ts'
import { nextMemberName } from '../../../../model/recording/default-members.ts'
import { LOOPBACK_HOST } from '../../../../node/loopback.ts'
import { unaryMethod, type MemberCall, type RpcMethod } from './member-call.ts'
import { notSimulatedError, RpcError } from './rpc-error.ts'

/** etcd's `snapshotSendBufferSize`. */
const SNAPSHOT_CHUNK_BYTES = 32 * 1024
const SHA256_BYTES = 32
/** The file name that the page shows. The client does not send its own. */
const SNAPSHOT_PATH = 'snapshot.db'

interface AlarmMessage extends IdMessage {
  readonly action: 'GET' | 'ACTIVATE' | 'DEACTIVATE'
  readonly alarm: 'NO_ALARM' | 'NOSPACE' | 'CORRUPT'
}

export const CLUSTER_SERVICE: Readonly<Record<string, RpcMethod>> = {
  MemberAdd: unaryMethod(
    ['MemberAdd', 'MemberAddResponse'],
    (message: { peerURLs: string[]; learner: boolean }, { cluster }) => ({
      verb: 'member-add',
      name: nextMemberName(cluster.sim.members.map(({ name }) => name)),
      ...checkPeerUrls(message),
    }),
    withServedUrls,
  ),
  MemberRemove: membershipMethod('Id', ({ id }: IdMessage) => ({ verb: 'member-remove', id })),
  MemberUpdate: membershipMethod('MemberUpdate', (message: IdMessage & { peerURLs: string[] }) => ({
    verb: 'member-update',
    ...checkPeerUrls(message),
  })),
  MemberList: membershipMethod('MemberList', ({ linearizable }: { linearizable: boolean }) => ({
    verb: 'member-list',
    ...(linearizable && { linearizable }),
  })),
  MemberPromote: membershipMethod('Id', ({ id }: IdMessage) => ({ verb: 'member-promote', id })),
}

export const MAINTENANCE_SERVICE: Readonly<Record<string, RpcMethod>> = {
  Alarm: unaryMethod(['Alarm', 'AlarmResponse'], ({ action, id, alarm }: AlarmMessage) => {
    // DIFF(etcd): a client can also raise an alarm.
    if (action === 'GET') return { verb: 'alarm-list' }
    if (action === 'DEACTIVATE' && alarm !== 'NO_ALARM') return { verb: 'alarm-disarm', id, alarm }
    throw notSimulatedError('this alarm request: a client can list alarms and disarm one')
  }),
  Status: unaryMethod(['Empty', 'StatusResponse'], () => ({ verb: 'status' })),
  Defragment: unaryMethod(['Empty', 'HeaderOnly'], () => ({ verb: 'defragment' })),
  // DIFF(etcd): etcd hashes all buckets of its backend, for its own tests.
  Hash: unaryMethod(['Empty', 'Empty'], () => {
    throw notSimulatedError('the hash of the whole backend: use HashKV')
  }),
  HashKV: unaryMethod(['HashKv', 'HashKvResponse'], ({ revision }: { revision: number }) => ({
    verb: 'hash-kv',
    revision,
  })),
  Snapshot: { messages: ['Empty', 'SnapshotResponse'], stream: 'snapshot', serve: streamSnapshot },
  MoveLeader: unaryMethod(['Id', 'HeaderOnly'], ({ id }: IdMessage) => ({ verb: 'move-leader', id })),
  Downgrade: unaryMethod(['Empty', 'Empty'], () => {
    throw notSimulatedError('downgrades')
  }),
}

function checkPeerUrls<Message extends { peerURLs: string[] }>(message: Message): Message {
  if (message.peerURLs.length > 0 && validateMemberUrls(message.peerURLs) === null) return message
  throw RpcError.fromEngine(RPC_ERRORS.invalidMemberUrls)
}

function membershipMethod<Message>(
  request: string,
  toRequest: (message: Message) => ClientRequest,
): RpcMethod {
  return unaryMethod([request, 'MembersResponse'], toRequest, withServedUrls)
}

/** Lists each started member with the port that serves it, so that no client dials a simulated address such as 10.0.0.4. */
function withServedUrls(response: MembersResponse, { cluster, caller }: MemberCall): MembersResponse {
  const members = response.members.map((member) => {
    const machine = cluster.sim.members.find(({ id }) => id === member.id)
    const port = machine && caller.ports.get(machine.name)
    if (port === undefined || member.clientURLs.length === 0) return member
    return { ...member, clientURLs: [`http://${LOOPBACK_HOST}:${port}`] }
  })
  return { ...response, members }
}

/** Sends the db file in chunks, and then its hash in a message of its own. */
async function streamSnapshot(call: MemberCall): Promise<void> {
  const { stream } = call
  const { blob, version } = await call.request<Extract<ApiResponse, { kind: 'snapshot' }>>({
    verb: 'snapshot',
    path: SNAPSHOT_PATH,
  })
  const size = blob.length - SHA256_BYTES
  for (let start = 0; start < size; start += SNAPSHOT_CHUNK_BYTES) {
    const end = Math.min(start + SNAPSHOT_CHUNK_BYTES, size)
    stream.send({ remainingBytes: size - end, blob: blob.subarray(start, end), version })
    await stream.flush()
  }
  stream.send({ blob: blob.subarray(size), version })
}

/** The most renewals of one stream that may be unanswered. Further messages wait. */
const MAX_PENDING_RENEWALS = 64

interface IdMessage {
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
