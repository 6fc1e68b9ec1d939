/** Finds the requests whose rows a milestone changes. A world has only a client's latest requests, but a row stays. */
import type { Milestone } from '../../model/activities/activity.ts'
import { abridge } from '../../model/events/abridge.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import {
  type ClientRequestView,
  findLossTime,
  type RequestStatus,
  type World,
} from '../../model/frames/world.ts'

export type StatusFinder = (request: ClientRequestView) => RequestStatus | undefined

/** The fate of a write is decided within this many requests, because the simulation follows no more. */
const MAX_UNDECIDED = 256

export function needsRequests({ kind }: TraceEvent): boolean {
  return ['client-done', 'write-lost', 'write-committed', 'outage-ended'].includes(kind)
}

/** Returns the request that an event ends, or the writes that it reports as lost or committed. `earlier` are the run's milestones so far. */
export function listDecidedRequests(
  event: TraceEvent,
  world: World,
  earlier: readonly Milestone[],
  findStatus: StatusFinder,
): readonly ClientRequestView[] {
  const shown = world.clients.flatMap(({ requests }) => requests)
  if (event.kind === 'client-done')
    return shown.filter(({ request }) => request === event.request).map(abridge)
  const known = new Map<number, ClientRequestView>()
  for (let i = earlier.length - 1; i >= 0 && known.size < MAX_UNDECIDED; i--)
    for (const view of earlier[i]?.requests ?? []) if (!known.has(view.request)) known.set(view.request, view)
  const ended = [...known.values()].flatMap((view) => {
    const status = view.state === 'waiting' ? undefined : findStatus(view)
    const isNews =
      status?.kind === 'committed' ? view.status?.kind !== 'committed' : findLossTime({ status }) === event.at
    return isNews ? { ...view, status } : []
  })
  return [
    ...ended,
    ...shown.filter((one) => one.state === 'waiting' && findLossTime(one) === event.at).map(abridge),
  ]
}
