/** The facts that a milestone's caption states beyond its event. Most of them are known only to an observer. */
import type { TraceEvent } from '../events/trace.ts'
import { type Consequence, findConsequence } from '../frames/consequence.ts'
import { findWriteDisk, type WriteDisk } from '../frames/disk-faults.ts'
import type { RequestObstacle } from '../frames/request-cause.ts'
import { findLossTime, type RequestStatus, type ReadVerdict, type World } from '../frames/world.ts'
import { USER_CLIENT_NAME } from '../input/client-name.ts'
import { findSubjectName, readsOneValue } from '../input/client-request.ts'
import type { Name } from '../name.ts'

/** Each kind has its text in `summary-captions.ts`. */
export type MilestoneSummary =
  /** `running` members were up. */
  | ({ readonly kind: 'consequence'; readonly running: number } & Consequence)
  /** `count` voters have rejected a stale log: `laterTerms` because theirs ends in a later term, and the others because it is `longer`. */
  | ({ readonly kind: 'rejections' } & Readonly<Record<'count' | 'laterTerms' | 'longer', number>>)
  | { readonly kind: 'writesSent'; readonly count: number }
  | { readonly kind: 'writesDone'; readonly count: number; readonly revision: number }
  /** The user's request names the member `about` by its ID. */
  | { readonly kind: 'changeSent'; readonly about: Name }
  | { readonly kind: 'readDone'; readonly to: Name; readonly verdict: ReadVerdict }
  /** No reply came, because of this. Its text follows the event's own caption. */
  | { readonly kind: 'blocked'; readonly obstacle: RequestObstacle }
  | ({ readonly kind: 'writeDone' } & WriteDisk)
  /** The first follower learns that the request's entry is committed. */
  | { readonly kind: 'learned'; readonly index: number; readonly term: number }
  | { readonly kind: 'addRefused' | 'lostWriteDone' }

/** Returns what the world after a milestone's step adds to its caption, if anything. */
export function findSummary(event: TraceEvent, world: World): MilestoneSummary | undefined {
  const consequence = findConsequence(event, world)
  if (consequence !== null) return { kind: 'consequence', running: world.cluster.running, ...consequence }
  if (event.kind === 'member-change-rejected') {
    const isDown = (name: Name): boolean =>
      world.members.some((one) => one.name === name && one.status === 'down')
    const isAddition = event.reason === 'unhealthy' && event.what.verb === 'member-add'
    return isAddition && event.missing.every(isDown) ? { kind: 'addRefused' } : undefined
  }
  if (event.kind === 'client-sent' && event.client === USER_CLIENT_NAME && 'id' in event.what) {
    const about = findSubjectName(event.what, world.members)
    return about === undefined ? undefined : { kind: 'changeSent', about }
  }
  if (event.kind !== 'client-done' && event.kind !== 'write-lost' && event.kind !== 'write-committed')
    return undefined
  const done = world.clients.flatMap(({ requests }) => requests).find((one) => one.request === event.request)
  const status = done?.status
  const obstacle = status !== undefined && 'obstacle' in status ? status.obstacle : null
  const blocked = obstacle === null ? undefined : ({ kind: 'blocked', obstacle } as const)
  if (event.kind !== 'client-done') {
    // Each write of a group has its own reason in its row, and one that was appended has it in the event's caption.
    const lacksReason = event.kind === 'write-committed' || event.why === 'never-appended'
    return event.count === 1 && lacksReason ? blocked : undefined
  }
  if (done === undefined) return undefined
  if (event.status !== 'ok' && findLossTime(done) !== null) return { kind: 'lostWriteDone' }
  if (status !== undefined && isReadVerdict(status) && readsOneValue(event.what))
    return { kind: 'readDone', to: done.to, verdict: status }
  if (blocked !== undefined) return blocked
  const disk = findWriteDisk(event, world)
  return disk === null ? undefined : { kind: 'writeDone', ...disk }
}

function isReadVerdict(status: RequestStatus): status is ReadVerdict {
  return ['confirmed', 'own-copy', 'stale'].includes(status.kind)
}
