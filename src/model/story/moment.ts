import type { LogPoint } from '../pb/raft-state.ts'
import type { ClusterConfig } from '../recording/config.ts'
import type { Name } from '../input/input.ts'
import type { Pos, SimMicros } from '../position.ts'
import type { Release } from '../releases/releases.ts'
import type { ReplyStatus, TraceKind, TraceOf } from '../events/trace.ts'

/**
 * A run at one moment, as the guide's claims and sentences ask it. The engine answers from the simulation; nothing here can
 * change it. Good only while it is asked: what is to be kept is copied out.
 */
export interface GuideMoment {
  readonly pos: Pos
  readonly at: SimMicros
  readonly config: ClusterConfig
  /** Everybody who belongs to the cluster or did, in member order. */
  readonly members: readonly MemberNow[]
  /** The running member that leads in the highest term. */
  readonly leader: MemberNow | null
  /** The groups of a partition; null while there is none. */
  readonly sides: readonly (readonly Name[])[] | null
  /** Nobody of that name yet: one who is down, does not belong and knows nothing. */
  member(name: Name): MemberNow
  /** What happened so far, oldest first. Heartbeats, their answers and log lines are left out. */
  told<K extends TraceKind>(kind: K): readonly TraceOf<K>[]
  /** Clients' requests whose command begins with these words (`put color red`), oldest first; with none, all of them. */
  asked(command: string): readonly AskedRequest[]
  /** The newest of `asked`; null for none. */
  newest(command: string): AskedRequest | null
  /** Messages that were sent and have neither arrived nor been lost, oldest first; no heartbeats. */
  readonly underway: readonly TraceOf<'sent'>[]
  /** Whether a heartbeat is on its way. */
  readonly beats: boolean
  /** The newest entry that a leader made of this write: `color=red`, `del color`. */
  entry(write: string): LogPoint | null
  /** Claims of promises that were broken so far, by the names of their checkers; only runs in which one can break are watched. */
  readonly broken: readonly string[]
}

/** A member that is down is what its disk knows: a follower with the log that is there, and no keys. */
export interface MemberNow {
  readonly name: Name
  readonly status: 'running' | 'paused' | 'down'
  readonly standing: 'voter' | 'learner' | 'removed'
  readonly leads: boolean
  /** It has told the cluster its name, and takes clients' requests. */
  readonly serves: boolean
  /** Which etcd its process is; of one that is down, what the next one will be. */
  readonly release: Release
  /** What it knows the cluster to have agreed on, `3.6`; null for a process that is down, or knows nothing yet. */
  readonly clusterVersion: string | null
  readonly term: number
  /** Whom it follows, itself when it leads. */
  readonly lead: Name | null
  readonly last: LogPoint
  /** The lowest index that its log still has. */
  readonly first: number
  readonly commit: number
  readonly applied: number
  readonly revision: number
  /** The entry is in its log. */
  has(entry: LogPoint | null): boolean
  /** The entry would survive a crash now. */
  stores(entry: LogPoint | null): boolean
  /** What its own key space has under a key, without asking anybody; null for nothing. */
  key(key: string): KeyNow | null
  /** Where its index in memory finds a key, oldest first; deletions too. `sub` counts the changes of one revision from 0. */
  placesOf(key: string): readonly { readonly main: number; readonly sub: number }[]
  /** A leader: up to which entry it has heard from that member. */
  heardFrom(name: Name): number
  /** Of its `db`: all bytes, and those that are free for new data. */
  readonly db: { readonly bytes: number; readonly free: number }
  /** Names of its log files, oldest first. */
  readonly logFiles: readonly string[]
}

export interface KeyNow {
  readonly value: string
  readonly version: number
  readonly created: number
  readonly modified: number
}

/** A client's request and what became of it. */
export interface AskedRequest {
  readonly command: string
  readonly client: Name
  /** The member that took it. */
  readonly to: Name
  readonly status: 'waiting' | ReplyStatus
  /** What etcdctl prints, or the error. */
  readonly text: string
  /** Of a read of one key. */
  readonly value: string | null
  readonly revision: number
  readonly sentAt: SimMicros
  readonly doneAt: SimMicros | null
  /** What a watch has printed so far. */
  readonly heard: readonly string[]
  /** Trace id of `client-sent`. */
  readonly id: number
}
