import type { TraceEvent } from '../../model/events/trace.ts'
import type { ApplicationView, Exchange, RevisionRow } from '../../model/frames/revisions.ts'
import { isResponseShown, toObjectRequest, isForegroundKey } from '../../model/application.ts'

/** The number of the latest exchanges among which a write's transaction and a waiting request are looked for. */
const SEARCHED_EXCHANGES = 64

/** Collects an application's requests and writes from a run's events. Invariant: they are sorted by trace ID. */
export class ExchangeLog {
  private exchanges: Exchange[] = []
  private lastRevision = 0

  observe(event: TraceEvent): void {
    const { id, at } = event
    const request = toObjectRequest(event)
    if (request !== null) this.exchanges.push({ id, at, revision: 0, request })
    if (event.kind !== 'applied' || event.revision <= this.lastRevision) return
    const key = event.change?.key ?? ''
    if (!isForegroundKey(key)) return
    this.lastRevision = event.revision
    this.exchanges.push({ id, at, revision: event.revision, request: null })
  }

  truncateFrom(id: number): void {
    this.exchanges.length = this.countBefore(id)
    this.lastRevision = this.exchanges.findLast(({ revision }) => revision > 0)?.revision ?? 0
  }

  forgetBefore(id: number): void {
    this.exchanges = this.exchanges.slice(this.countBefore(id))
  }

  /** Returns the number of exchanges before a trace event. */
  countBefore(id: number): number {
    return this.exchanges.findLastIndex((one) => one.id < id) + 1
  }

  /** Returns the application's traffic before trace event `id`, as seen from a member that has `rows`. */
  viewAt(id: number, rows: readonly RevisionRow[]): Omit<ApplicationView, 'name'> {
    const count = this.countBefore(id)
    const recent = this.exchanges.slice(Math.max(0, count - SEARCHED_EXCHANGES), count)
    const requests = recent.flatMap(({ request }) => request ?? [])
    const rowOf = (revision: number): RevisionRow | undefined => rows.find(({ main }) => main === revision)
    const latest = recent.findLast(({ revision, request }) =>
      request === null ? rowOf(revision) !== undefined : isResponseShown(request),
    )
    const row = rowOf(latest?.revision ?? 0)
    const cause = requests.findLast(
      ({ verb, key, revision }) => verb === 'txn' && key === row?.key && revision === row.object?.previous,
    )
    const ended = new Set(requests.flatMap(({ request, state }) => (state === 'waiting' ? [] : request)))
    return {
      latest: latest === undefined ? null : { ...latest, request: latest.request ?? cause ?? null },
      waiting: requests.findLast(({ request }) => !ended.has(request)) ?? null,
    }
  }
}
