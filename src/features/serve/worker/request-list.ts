import { defined } from '../../../base/assert.ts'
import { toPrintableText } from '../../../base/text.ts'
import { err, ok } from '../../../base/result.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { isRemoteClientName } from '../../../model/input/client-name.ts'
import { formatRequestForDisplay, MAX_DISPLAYED_LENGTH } from '../../../model/input/command-text.ts'
import { posAtEndOfInstant, type SimMicros } from '../../../model/position.ts'
import type { RecordedInput, Recording } from '../../../model/recording/recording.ts'
import { RecordingPlayer } from '../../../sim/cluster/player.ts'
import type { QueryHandler } from '../../../worker/query-handler.ts'
import { MAX_LISTED_REQUESTS, type RemoteRequest, type RemoteRequestList } from '../model/remote-requests.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import { maskObjectOutput } from '../../../model/stored-objects.ts'
import type { SeekableRun } from '../../../worker/run/seekable-run.ts'
import { isBackgroundRequest } from '../../../model/application.ts'

/** Simulation steps per query, which bounds how long it delays frames. */
const STEPS_PER_QUERY = 6000
/** A replay that is this far before the oldest request to list skips ahead. It is also how far a live list may trail. */
const SKIP_MICROS: SimMicros = 3_000_000
/** How far the playhead may be before and after a listed request while that plays. */
const MARGIN_MICROS = { before: 10_000, after: 300_000 }
const RETAINED_EVENTS = 16_384
/** How far the run is followed beyond the last request, for its result. */
const SETTLE_MICROS: SimMicros = 10_000_000

/** The times of the oldest and the newest request to list. `from` is 0 at the run's start, and `to` is infinite at its end. */
interface ListedSpan {
  readonly from: SimMicros
  readonly to: SimMicros
}

/** Collects the requests on a replay of its own, because the displayed run may be paused far behind them. */
class RemoteRequestCollector {
  private player: RecordingPlayer
  private earliestAt: SimMicros = 0
  private readonly requests = new Map<number, RemoteRequest>()
  private traced = 0

  /**
   * @param fixed The span to list, or null for the latest requests.
   * @param isFolded Whether to omit an application's background.
   */
  constructor(
    recording: Recording,
    readonly fixed: ListedSpan | null,
    readonly isFolded: boolean,
  ) {
    this.player = RecordingPlayer.start(recording)
  }

  /** Replays part of the way to the end of the span, and returns the list so far. */
  advance({
    recording,
    live,
    earliestAt,
    reach,
    player: shown,
  }: SeekableRun): Omit<RemoteRequestList, 'background'> {
    // A long live run drops its oldest inputs, which invalidates every other player.
    const isInvalid = earliestAt !== this.earliestAt
    this.earliestAt = earliestAt
    const { from } = this.fixed ?? findListedSpan(recording, Infinity, this.isFolded)
    const skipTo = Math.max(earliestAt, Math.min(from - 1, reach.at))
    if (isInvalid || skipTo > this.player.sim.pos.at + SKIP_MICROS) {
      const skipped = shown.clone()
      skipped.seek(posAtEndOfInstant(skipTo))
      this.player = skipped.withoutKeyframes()
      this.traced = skipped.sim.trace.length
      this.requests.clear()
    }
    const end = live?.until ?? recording.end?.at ?? (recording.inputs.at(-1)?.pos.at ?? 0) + SETTLE_MICROS
    const until = Math.min(end, (this.fixed?.to ?? Infinity) + SETTLE_MICROS)
    const { player } = this
    const { trace } = player.sim
    const isComplete = (): boolean => (player.nextPos()?.at ?? Infinity) > until
    for (let steps = 0; steps < STEPS_PER_QUERY && !isComplete(); steps++) player.step()
    const firstNew = Math.min(Math.max(this.traced, trace.firstRetainedId), trace.length)
    for (const event of trace.since(firstNew)) this.observe(event)
    this.traced = Math.max(this.traced, trace.length)
    if (trace.length - trace.firstRetainedId > 2 * RETAINED_EVENTS)
      trace.dropBefore(trace.length - RETAINED_EVENTS)
    return {
      requests: [...this.requests.values()].reverse(),
      isLatest: this.fixed === null,
      isComplete: isComplete() || (live !== null && until - player.sim.pos.at < SKIP_MICROS),
    }
  }

  private observe(event: TraceEvent): void {
    if (event.kind === 'client-sent' && isRemoteClientName(event.client)) {
      if (event.at > (this.fixed?.to ?? Infinity) || (this.isFolded && isBackground(event.what))) return
      const { request, at: sentAt, client, to: member, what } = event
      const command = formatRequestForDisplay(what, 'full')
      this.requests.set(request, {
        request,
        sentAt,
        client,
        member,
        command,
        state: 'waiting',
        error: null,
        doneAt: null,
      })
      const [oldest = 0] = this.requests.keys()
      if (this.requests.size > MAX_LISTED_REQUESTS) this.requests.delete(oldest)
    } else if (event.kind === 'stream-response') this.update(event.request, { state: 'listening' })
    else if (event.kind === 'client-done') {
      const { request, at: doneAt, status, failure, text } = event
      const ending = this.requests.get(request)?.state === 'listening' ? 'canceled' : 'abandoned'
      const state = failure === 'interrupted' ? ending : status
      const error =
        state === 'error'
          ? toPrintableText(maskObjectOutput(text), MAX_DISPLAYED_LENGTH).replace(
              /^.*(Error:|desc =|etcdserver:) /s,
              '',
            )
          : null
      this.update(request, { state, doneAt, error })
    }
  }

  private update(request: number, change: Partial<RemoteRequest>): void {
    const known = this.requests.get(request)
    if (known !== undefined) this.requests.set(request, { ...known, ...change })
  }
}

/** Returns the span of as many requests as the list has room for, with the time `at` near their middle. */
function findListedSpan({ inputs }: Recording, at: SimMicros, isFolded: boolean): ListedSpan {
  const times: SimMicros[] = []
  for (let i = inputs.length - 1; i >= 0; i--) {
    const { pos, input } = defined(inputs[i], 'the index is in range')
    if (input.kind !== 'client' || !isRemoteClientName(input.client)) continue
    if (isFolded && isBackground(input.request)) continue
    times.push(pos.at)
    if (times.length >= MAX_LISTED_REQUESTS && (times.at(-MAX_LISTED_REQUESTS / 2) ?? 0) <= at) break
  }
  const to = times.length > MAX_LISTED_REQUESTS ? times.at(-MAX_LISTED_REQUESTS) : undefined
  const from = times.length >= MAX_LISTED_REQUESTS && (times.at(-1) ?? 0) <= at ? times.at(-1) : undefined
  return { from: from ?? 0, to: to ?? Infinity }
}

/** An application's caches also send the progress requests. */
function isBackground(request: ClientRequest): boolean {
  return request.verb === 'watch-progress' || isBackgroundRequest(request)
}

function countBackground({ inputs }: Recording, { from, to }: ListedSpan): number {
  const isCounted = ({ pos, input }: RecordedInput): boolean =>
    from <= pos.at &&
    pos.at <= to &&
    input.kind === 'client' &&
    isRemoteClientName(input.client) &&
    isBackground(input.request)
  return inputs.filter(isCounted).length
}

const collectors = new WeakMap<Recording, RemoteRequestCollector>()

export const handleRemoteRequests: QueryHandler<'remote-requests'> = (
  { playhead, showsBackground = false },
  run,
) => {
  if (run === null) return err({ why: 'no-run' })
  const { recording } = run
  const at = playhead ?? Infinity
  const hasApplication = recording.inputs.some(
    ({ input }) => input.kind === 'client' && isBackgroundRequest(input.request),
  )
  const isFolded = hasApplication && !showsBackground
  let collector = collectors.get(recording)
  if (collector?.isFolded !== isFolded) collector = undefined
  const latest = findListedSpan(recording, Infinity, isFolded)
  const { from, to } = collector?.fixed ?? latest
  // The list stays as it is while one of its requests may be playing.
  const isListed = from - MARGIN_MICROS.before <= at && at <= to + MARGIN_MICROS.after
  if (collector === undefined || !isListed) {
    const span = isListed ? null : findListedSpan(recording, at, isFolded)
    const fixed = span?.to === Infinity ? null : span
    if (collector?.fixed !== fixed) collector = new RemoteRequestCollector(recording, fixed, isFolded)
    collectors.set(recording, collector)
  }
  const background = hasApplication ? countBackground(recording, collector.fixed ?? latest) : 0
  return ok({ ...collector.advance(run), background })
}
