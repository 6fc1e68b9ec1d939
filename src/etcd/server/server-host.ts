import type { Id64 } from '../../base/id64.ts'
import type { ApiResponse, ResponseHeader } from '../../model/pb/rpcpb.ts'
import type { ConfState, Message } from '../../model/pb/raftpb.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import type { Release } from '../../model/releases/releases.ts'
import type { SimMicros } from '../../model/position.ts'
import type { DiskFacts } from '../../model/events/disks.ts'
import type { KeySpaceFacts } from '../../model/events/key-space.ts'
import type { TraceKind, TraceOf, TraceStamp } from '../../model/events/trace.ts'
import type { FileContent } from '../disk/disk.ts'
import type { KvHash } from '../mvcc/kv-hash.ts'
import type { ServerLogLine } from './server-log-line.ts'
import type { RaftEvent } from '../raft/raft-event.ts'
import type { MemberChange } from './membership/membership.ts'

/** Why a server wants to be woken. At most one of each kind is pending. */
export type ServerTimer =
  | 'publish'
  | 'early-request'
  | 'monitor-versions'
  | 'mark-layout'
  | 'read-retry'
  | 'stop'
  | 'backend-commit'
  | 'backend-synced'
  | 'snapshot-written'
  | 'purge'
  | 'watch-sync'
  | 'relay-retry'
  | 'lease-expiry'
  | 'compact'
  | 'auto-compact'
  | 'defragmented'
  | 'watch-progress'
  | 'watch-leaderless'
  | 'corruption-check'
  | 'corruption-check-late'

/** The keys of a peer up to a revision that it has. */
export interface PeerHash extends KvHash {
  readonly id: Id64
  /** How far the peer has come itself. */
  readonly newestRevision: number
}

/** What a member hears when it asks every peer for its version, and how long that takes. Its own counts, too. */
export interface PeerReleases {
  readonly micros: SimMicros
  readonly oldest: Release
  readonly newest: Release
}

/** A client's request as it reaches a member. `request` numbers the client requests of the whole run, from 1. */
export interface ServerRequest {
  readonly request: number
  readonly what: ClientRequest
  /** The member that passed it on, and in whose name it is answered; null when the client asked this one. */
  readonly via: Id64 | null
  /** Who asks, to those who handed it out; null: he does not say. */
  readonly token: string | null
}

/** `last` false: more answers of the same request follow. */
export type ServerAnswer =
  | {
      readonly status: 'ok'
      readonly response: ApiResponse
      /** Of the key space that answered. */
      readonly revision: number
      readonly last: boolean
    }
  | { readonly status: 'error'; readonly error: string; readonly last: true }

export function failure(error: string): ServerAnswer {
  return { status: 'error', error, last: true }
}

export function success(
  { kv }: { readonly kv: { readonly rev: number } },
  response: ApiResponse,
  last = true,
): ServerAnswer {
  return { status: 'ok', response, revision: kv.rev, last }
}

/** A trace event as a server tells it: whose it is, and the names of `Others`, are the host's to add. */
type Unstamped<K extends TraceKind, Others extends string = never> = K extends TraceKind
  ? Omit<TraceOf<K>, keyof TraceStamp | 'member' | Others>
  : never

/** Trace events that begin in the server, not in raft. */
export type ServerEvent =
  | Unstamped<
      Exclude<
        (DiskFacts | KeySpaceFacts)['kind'],
        'snapshot-sent' | 'snapshot-received' | 'compacted' | 'alarm'
      >
    >
  | Unstamped<'applied' | 'read-index'>
  | Unstamped<'proposed', 'lead'>
  | (Unstamped<'believed', 'lead'> & { readonly lead: Id64 })
  | (Unstamped<'snapshot-sent', 'to'> & { readonly to: Id64 })
  | (Unstamped<'snapshot-received', 'from'> & { readonly from: Id64 })
  | (Unstamped<'member-refused', 'subject' | 'connected' | 'missing'> & {
      readonly connected: readonly Id64[]
      readonly missing: readonly Id64[]
    })
  | AppliedEvent

/** What an applied entry did at every member alike: each of them tells it, with the entry, and the host passes on one. */
export type AppliedEvent = { readonly index: number; readonly term: number } & (
  | Unstamped<'compacted', 'auto'>
  | (Unstamped<'alarm', 'subject'> & { readonly subject: Id64 })
)

/** What surrounds a server: handed to every call, never kept. */
export interface ServerHost {
  readonly now: SimMicros
  /** What just happened in raft, in order. */
  raft(events: readonly RaftEvent[]): void
  event(event: ServerEvent): void
  /** A line of the server's own log. */
  log(line: ServerLogLine): void
  send(messages: readonly Message[]): void
  /** A MsgSnap, and the backend that goes with it; the host reports what becomes of it by `snapshotReported`. */
  sendSnapshot(message: Message, db: FileContent): void
  /** The process ends here, with this line: nothing more is asked of it. */
  die(text: string): void
  /** How long an fsync takes now. */
  readonly fsyncMicros: SimMicros
  /** An fsync begins now; the host calls `syncDone` when it has ended. */
  beginSync(): void
  answer(request: number, answer: ServerAnswer): void
  wake(at: SimMicros, timer: ServerTimer): void
  unwake(timer: ServerTimer): void
  /** null when one of them cannot be asked. */
  askPeers(): PeerReleases | null
  /** What the peers that can be asked have up to a revision; those that do not have it, or no longer, are left out. */
  peerHashes(revision: number): readonly PeerHash[]
  /** What a peer puts before its answers now; null when it has no process. */
  peerHeader(id: Id64): ResponseHeader | null
  /** Since when a peer is reached both ways; null while it is not. */
  connectedSince(id: Id64): SimMicros | null
  /** A member of this name may come, under this id. */
  introduce(id: Id64, name: string): void
  /** Hands a client's request on to another member, which answers in this one's place. False when it is not reached. */
  relay(request: number, to: Id64): boolean
  /** The request that `to` handed on here comes back to it: it tries whoever it takes for the leader then. */
  handBack(request: number, to: Id64): void
  /** A configuration took effect, through these changes of the members; none when it only entered or left a joint one. */
  configured(index: number, changes: readonly MemberChange[], state: ConfState): void
}
