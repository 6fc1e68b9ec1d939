import type { Role } from '../pb/raft-state.ts'
import type { LogPoint } from '../pb/raft-state.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { Release } from '../releases/releases.ts'
import { deathOf } from './death.ts'
import type { EventTable } from './event-spec.ts'
import type { DbSize } from './disks.ts'

/** `removed` from the cluster; `fatal`: it cannot go on; `clean`: asked to. */
export type StopReason = 'removed' | 'fatal' | 'clean'

/** The torn end of the log, which it cuts off; a snapshot file, which it puts aside. */
export type Mended = 'log' | 'snapshot'

export type ProcessFacts =
  | {
      readonly kind: 'started'
      readonly member: Name
      readonly restart: boolean
      readonly term: number
      readonly last: LogPoint
      readonly commit: number
      /** What the start found broken on its disk, and could do without. */
      readonly mended: readonly Mended[]
      /** What the process is, when it was given another etcd than the cluster began with; else null. */
      readonly release: Release | null
      readonly db: DbSize
      readonly quotaBytes: number
    }
  | {
      readonly kind: 'crashed'
      readonly member: Name
      readonly role: Role
      readonly lostEntries: number
      readonly lostBytes: number
      /** By how many bytes its files together are smaller now. Recordings go by this number. */
      readonly shrankBy: number
    }
  /** A process ended and lost nothing; `text` is the last line that it logged, '' when it ended well. */
  | { readonly kind: 'stopped'; readonly member: Name; readonly why: StopReason; readonly text: string }
  /** A process that was told to end waits for clients that watch, or keep a lease alive, but not longer than `until`. */
  | {
      readonly kind: 'closing'
      readonly member: Name
      readonly clients: readonly Name[]
      readonly until: SimMicros
    }
  | { readonly kind: 'paused'; readonly member: Name }
  | { readonly kind: 'resumed'; readonly member: Name }

/** Processes that start, end or stand still. */
export const PROCESSES = {
  started: {
    hashed: ['member', 'term', 'last', 'commit'],
    learnt: 'said',
    rank: ({ restart }) => (restart ? 'action' : null),
  },
  crashed: {
    hashed: ['member', 'shrankBy'],
    learnt: 'said',
    rank: 'action',
    why: { when: ({ lostEntries }) => lostEntries > 0, scene: 'before-the-promise' },
  },
  stopped: {
    hashed: ['member'],
    learnt: 'news',
    // Who dies of what is on its disk has only just been started: that is no news any more.
    rank: ({ why }) => (why === 'fatal' ? 'violation' : 'action'),
    why: {
      when: ({ why, text }) => why === 'removed' || deathOf(text) !== null,
      scene: ({ text }) => (deathOf(text) === 'kept-promise' ? 'yesterdays-disk' : null),
    },
    mark: { sign: 'M-4-4L4 4M4-4L-4 4M-5 6H5', when: ({ why }) => why !== 'clean' },
  },
  closing: { hashed: null, learnt: 'said', rank: 'action' },
  paused: { hashed: ['member'], learnt: 'said', rank: 'action' },
  resumed: { hashed: ['member'], learnt: 'said', rank: 'action' },
} satisfies EventTable<ProcessFacts>
