import type { TraceEvent, TraceEventOf } from '../../../model/events/trace.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import { classifyKubeBackground, isKubeForegroundKey, isKubeResourceKey } from './key.ts'
import { isObjectKey } from '../../../model/stored-objects.ts'
import type { ObjectRequest } from '../../../model/application.ts'

/** Returns the state of a request after an event, or null if the event does not start or end a request about one foreground object or namespace. */
export function toKubeRequest(event: TraceEvent): ObjectRequest | null {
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

/** Returns whether a request is about a background object, or is a list, poll or watch that feeds the watch cache. */
export function isKubeBackgroundRequest(what: ClientRequest): boolean {
  const key = 'key' in what ? what.key : (findSubject(what)?.key ?? '')
  if (classifyKubeBackground(key) !== null) return true
  if (!isObjectKey(key)) return false
  if (what.verb === 'watch') return what.prevKv && what.revision > 0
  return what.verb === 'get' && (what.limit !== undefined || what.countOnly === true)
}

function findSubject(what: ClientRequest): Pick<ObjectRequest, 'verb' | 'key' | 'revision'> | null {
  if (what.verb === 'get') return { verb: 'get', key: what.key, revision: what.revision ?? 0 }
  const compare = what.verb === 'txn' ? what.compare[0] : undefined
  if (compare?.target !== 'MOD' || compare.result !== 'EQUAL') return null
  return { verb: 'txn', key: compare.key, revision: Number(compare.value) }
}

function findOutcome({ status, what, text }: TraceEventOf<'client-done'>): ObjectRequest['state'] {
  if (status === 'ok') return what.verb === 'txn' && text.startsWith('FAILURE') ? 'conflict' : 'ok'
  return text.endsWith('interrupted') ? 'abandoned' : 'error'
}
