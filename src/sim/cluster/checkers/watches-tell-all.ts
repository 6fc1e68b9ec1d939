import type { WatchResponse } from '../../../model/pb/rpcpb.ts'
import { utf8 } from '../../../base/bytes.ts'
import type { WatchRequest } from '../../../model/input/client-request.ts'
import { endOfSpan } from '../../../model/input/key-span.ts'
import { keyText, rangeOf } from '../../../etcd/mvcc/key-range.ts'
import type { RevisionRow } from '../../../etcd/mvcc/row.ts'
import type { KeyRange } from '../../../etcd/mvcc/tree-index.ts'
import { violation, type Checker, type CheckerKind, type Violation } from './checker.ts'
import { heardAnswer } from './heard-answer.ts'
import { changeOf } from './key-changes.ts'

const NAME = 'watches-tell-all'
const HEARS = ['applied', 'client-sent', 'client-done', 'client-again', 'client-heard'] as const
type Heard = (typeof HEARS)[number]

/**
 * Judged whenever a client hears of a change: it is one that he was not told of yet, and none was left out since the last. What he would
 * hear next is not judged, nor are changes that no member could show when they were looked for.
 */
export const watchesTellAll: CheckerKind = {
  name: NAME,
  claim: 'a watch tells every change once, in order, and none from before it began',
  hears: HEARS,
  create: () => checker(new Map(), new Map(), 0),
}

/** `next`: the first revision that the client has not been told of, and `resumes` where it goes on elsewhere; 0 while nobody knows. */
interface Watch {
  readonly next: number
  readonly resumes: number
  readonly heard: number
  readonly range: KeyRange
  readonly filters: WatchRequest['filters']
}

/** A key that a revision changed. */
interface Changed {
  readonly key: string
  readonly type: 'PUT' | 'DELETE'
}

type Changes = Map<number, readonly Changed[]>

const KEPT_REVISIONS = 20_000

function checker(watches: Map<number, Watch>, changes: Changes, newest: number): Checker<Heard> {
  let last = newest
  return {
    observe(events, sim) {
      for (const event of events) {
        const change = changeOf(event, sim, last)
        if (event.kind === 'applied') last = Math.max(last, event.revision)
        if (change === null) continue
        changes.set(last, change.map(changed))
        changes.delete(last - KEPT_REVISIONS)
      }
      const found: Violation[] = []
      for (const event of events) {
        if (event.kind === 'client-sent' && event.what.verb === 'watch')
          watches.set(event.request, watchOf(event.what))
        const watch = 'request' in event ? watches.get(event.request) : undefined
        if (watch === undefined || !('request' in event)) continue
        const { request } = event
        if (event.kind === 'client-done') watches.delete(request)
        if (event.kind === 'client-again')
          watches.set(request, { ...watch, next: Math.min(watch.next, watch.resumes) })
        if (event.kind !== 'client-heard') continue
        const heard = watch.heard + 1
        const answer = heardAnswer(sim, request, heard)
        if (answer?.kind !== 'watch') {
          watches.set(request, { ...watch, heard, next: 0 })
          continue
        }
        const problem = watch.next === 0 ? null : problemOf(answer, watch, changes)
        watches.set(request, { ...after(answer, watch), heard })
        if (problem !== null)
          found.push(violation(NAME, event, { members: [], detail: `${event.client} ${problem}` }))
      }
      return found
    },
    clone: () => checker(new Map(watches), new Map(changes), last),
  }
}

function watchOf({ key, span, revision, filters }: WatchRequest): Watch {
  const next = Math.max(0, revision)
  const range = rangeOf(key === '' ? Uint8Array.of(0) : utf8(key), endOfSpan(key, span))
  return { next, resumes: next, heard: 0, range, filters }
}

function changed(row: RevisionRow): Changed {
  return row.kind === 'put'
    ? { key: keyText(row.kv.key), type: 'PUT' }
    : { key: keyText(row.key), type: 'DELETE' }
}

/** What is wrong with an answer, in words that follow the client's name. */
function problemOf({ events }: WatchResponse, watch: Watch, changes: Changes): string | null {
  let { next } = watch
  /** The keys of revision `next - 1` in this answer: one revision may change several, and no answer here is a fragment. */
  const keys = new Set<string>()
  for (const { kv } of events) {
    const at = kv.modRevision
    const key = keyText(kv.key)
    const goesOn = at === next - 1 && keys.size > 0 && !keys.has(key)
    if (at < next && !goesOn) return `was told of revision ${at}, though he had come to ${next - 1}`
    if (!goesOn) keys.clear()
    keys.add(key)
    for (; next < at; next++) {
      const missed = changes.get(next)?.find((one) => concerns(watch, one))
      if (missed !== undefined)
        return `was told of revision ${at}, and never that ${missed.key} changed at ${next}`
    }
    next = at + 1
  }
  return null
}

function concerns({ range: { start, end }, filters }: Watch, { key, type }: Changed): boolean {
  return (
    key >= start && (end === null || key < end) && !filters.includes(type === 'PUT' ? 'NOPUT' : 'NODELETE')
  )
}

function after({ events, created, header }: WatchResponse, watch: Watch): Watch {
  const last = events.at(-1)?.kv.modRevision
  if (last !== undefined) return { ...watch, next: last + 1, resumes: last + 1 }
  const next = created && watch.next === 0 ? header.revision + 1 : watch.next
  // etcd's client goes on at the revision of such an answer, though it may have been told that one.
  return { ...watch, next, resumes: created && watch.resumes !== 0 ? watch.resumes : header.revision }
}
