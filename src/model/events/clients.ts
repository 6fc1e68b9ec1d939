import type { DropsProposal } from '../pb/raft-state.ts'
import type { ClientRequest } from '../input/client-request.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { EventTable } from './event-spec.ts'

/** `lost`: the connection broke before the answer came. After it, as after `timeout`, nobody knows what was done. */
export type ReplyStatus = 'ok' | 'error' | 'timeout' | 'lost' | 'unavailable'

/** Where a client's write was dropped, and why. */
export interface DroppedBy {
  readonly request: number
  readonly member: Name
  readonly why: DropsProposal
  readonly to: Name | null
}

/** `request` numbers the clients' requests in the whole run, from 1. */
export type ClientFacts =
  | {
      readonly kind: 'proposed'
      readonly member: Name
      readonly request: number
      readonly outcome: 'appended' | 'forwarded' | 'waiting'
      readonly lead: Name | null
      readonly index: number
    }
  /** A client's write reached no log: `member` was handing over to `to`, knew no leader, or was removed. Nobody tells the client. */
  | ({ readonly kind: 'proposal-dropped'; readonly client: Name } & DroppedBy)
  | {
      readonly kind: 'read-index'
      readonly member: Name
      readonly request: number
      readonly stage: 'asked' | 'confirmed'
      readonly index: number
      /** The rule is off: the leader took its own word for it. */
      readonly unasked?: true
      /** The rule of the majority is off: the word of half of the voters was enough. */
      readonly byHalf?: true
    }
  | {
      readonly kind: 'client-sent'
      readonly client: Name
      readonly request: number
      readonly to: Name
      readonly what: ClientRequest
      readonly byReader: boolean
      readonly deadline: SimMicros
    }
  | {
      readonly kind: 'client-done'
      readonly client: Name
      readonly request: number
      readonly status: ReplyStatus
      readonly what: ClientRequest
      readonly text: string
      readonly revision: number
      readonly value: string | null
    }
  /**
   * The connection to `from` broke, and the client asks `to` instead, or the same one again; null: it reaches nobody, and tries
   * on. A write is asked twice only if it was never proposed (`unled`): the server that had it knew no leader until its time ran out.
   */
  | {
      readonly kind: 'client-again'
      readonly unled: boolean
      readonly client: Name
      readonly request: number
      readonly what: ClientRequest
      readonly from: Name
      readonly to: Name | null
    }
  /** One of several answers of a stream: a watch's, a kept lease's. */
  | {
      readonly kind: 'client-heard'
      readonly client: Name
      readonly request: number
      readonly what: ClientRequest
      readonly text: string
      readonly revision: number
    }

const NO_ANSWER: Readonly<Record<ReplyStatus, string | null>> = {
  ok: null,
  error: null,
  timeout: 'timed-out',
  lost: 'timed-out',
  unavailable: 'one-server',
}

/** Requests, from the client and back. */
export const CLIENTS = {
  proposed: {
    hashed: null,
    learnt: 'said',
    rank: ({ outcome }) => (outcome === 'appended' ? null : 'other'),
    why: { when: ({ outcome }) => outcome === 'waiting', scene: 'two-sites' },
  },
  'proposal-dropped': { hashed: null, learnt: 'said', rank: 'refusal' },
  'read-index': {
    hashed: null,
    learnt: 'said',
    rank: ({ stage }) => (stage === 'confirmed' ? 'other' : null),
    why: { when: ({ stage }) => stage === 'confirmed', scene: 'same-answer' },
  },
  'client-sent': {
    hashed: ['client', 'request', 'to', 'deadline'],
    learnt: 'said',
    rank: ({ byReader }) => (byReader ? 'action' : 'other'),
  },
  'client-done': {
    hashed: ['client', 'request', 'status', 'text', 'revision', 'value'],
    learnt: 'said',
    rank: ({ status }) => (status === 'ok' ? 'other' : 'readers-write'),
    why: {
      // Whoever interrupts a request knows why.
      when: ({ status, text }) => status !== 'ok' && text !== 'Error: interrupted',
      scene: ({ status, text }) => {
        if (text.includes('database space exceeded')) return 'no-space'
        if (text.includes('has been compacted')) return 'time-travel'
        return NO_ANSWER[status]
      },
    },
  },
  'client-again': { hashed: null, learnt: 'said', rank: 'other' },
  'client-heard': { hashed: ['client', 'request', 'text', 'revision'], learnt: 'said', rank: 'other' },
} satisfies EventTable<ClientFacts>
