import type { TraceEvent, TraceEventOf } from '../../../model/events/trace.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { SimMicros } from '../../../model/position.ts'
import { classifyKubeBackground, isKubeForegroundKey, isKubeKey, isKubeResourceKey } from './key.ts'

/** A request of the API server about an object or a namespace that is not in the background. */
export interface KubeRequest {
  /** The request's number in the run. */
  readonly request: number
  readonly verb: 'txn' | 'get'
  readonly key: string
  /** The `mod_revision` that a transaction expects, which is 0 for a new key, or the revision to read at, or 0. */
  readonly revision: number
  /** The time at which it was sent while it waits, and then the time at which it ended. */
  readonly at: SimMicros
  /** `conflict` is a transaction whose compare failed, and `abandoned` a request that the API server gave up. */
  readonly state: 'waiting' | 'ok' | 'conflict' | 'error' | 'abandoned'
  /** The store's revision in the response, or 0. */
  readonly storeRevision: number
  /** etcd's message, if the state is `error`. */
  readonly error: string | null
}

/** Returns the state of a request after an event, or null if the event does not start or end a `KubeRequest`. */
export function toKubeRequest(event: TraceEvent): KubeRequest | null {
  if (event.kind !== 'client-sent' && event.kind !== 'client-done') return null
  const subject = findSubject(event.what)
  if (subject === null || !isKubeForegroundKey(subject.key) || isKubeResourceKey(subject.key)) return null
  const { request, at } = event
  const state = event.kind === 'client-sent' ? 'waiting' : findOutcome(event)
  const error = event.kind === 'client-done' && state === 'error' ? event.text.trim() : null
  const storeRevision = event.kind === 'client-done' ? event.revision : 0
  return {
    request,
    ...subject,
    at,
    state,
    storeRevision,
    error: error?.replace(/^.*(desc = |(?=etcdserver:))/s, '') ?? null,
  }
}

/** Returns whether a request has ended in a way that the picture shows by itself. A write is shown with its revision instead. */
export function isKubeResponseShown({ verb, state }: KubeRequest): boolean {
  return state === 'ok' ? verb === 'get' : state !== 'waiting'
}

/** Returns whether an event is a write to an object, or a response, that the picture of a Kubernetes store animates. */
export function isKubeKeyEvent(event: TraceEvent): boolean {
  if (event.kind === 'applied') return isKubeForegroundKey(event.change?.key ?? '')
  const request = event.kind === 'client-done' ? toKubeRequest(event) : null
  return request !== null && isKubeResponseShown(request)
}

/** Returns whether a request is about a background object, or is a list, poll or watch that feeds the watch cache. */
export function isKubeBackgroundRequest(what: ClientRequest): boolean {
  const key = 'key' in what ? what.key : (findSubject(what)?.key ?? '')
  if (classifyKubeBackground(key) !== null) return true
  if (!isKubeKey(key)) return false
  if (what.verb === 'watch') return what.prevKv && what.revision > 0
  return what.verb === 'get' && (what.limit !== undefined || what.countOnly === true)
}

function findSubject(what: ClientRequest): Pick<KubeRequest, 'verb' | 'key' | 'revision'> | null {
  if (what.verb === 'get') return { verb: 'get', key: what.key, revision: what.revision ?? 0 }
  const compare = what.verb === 'txn' ? what.compare[0] : undefined
  if (compare?.target !== 'MOD' || compare.result !== 'EQUAL') return null
  return { verb: 'txn', key: compare.key, revision: Number(compare.value) }
}

function findOutcome({ status, what, text }: TraceEventOf<'client-done'>): KubeRequest['state'] {
  if (status === 'ok') return what.verb === 'txn' && text.startsWith('FAILURE') ? 'conflict' : 'ok'
  return text.endsWith('interrupted') ? 'abandoned' : 'error'
}
