import { toPrintableText } from '../../../base/printable-text.ts'
import { err, ok } from '../../../base/result.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { isRemoteClientName } from '../../../model/input/client-name.ts'
import { formatRequestForDisplay, MAX_DISPLAYED_LENGTH } from '../../../model/input/command-text.ts'
import { posAtEndOfInstant, type SimMicros } from '../../../model/position.ts'
import type { RecordedInput, Recording } from '../../../model/recording/recording.ts'
import { RecordingPlayer } from '../../../sim/cluster/player.ts'
import type { QueryHandler } from '../../../worker/query-handler.ts'
import { MAX_LISTED_REQUESTS, type RemoteRequest, type RemoteRequestList } from '../model/remote-requests.ts'
import type { SeekableRun } from '../../../worker/seekable-run.ts'

/** Simulation steps per query, which bounds how long it delays frames. */
const STEPS_PER_QUERY = 6000
/** A replay that is this far before the oldest request to list skips ahead. It is also how far a live list may trail. */
const SKIP_MICROS: SimMicros = 3_000_000
const RETAINED_EVENTS = 16_384
/** How far a recording without an `end` is followed beyond its last input, for that request's result. */
const SETTLE_MICROS: SimMicros = 10_000_000

/** Collects the requests on a replay of its own, because the displayed run may be paused far behind them. */
class RemoteRequestCollector {
  private player: RecordingPlayer
  private earliestAt: SimMicros = 0
  private readonly requests = new Map<number, RemoteRequest>()
  private traced = 0

  constructor(recording: Recording) {
    this.player = RecordingPlayer.start(recording)
  }

  /** Replays part of the way to the end of the run, and returns the list so far. */
  advance({ recording, live, earliestAt, reach, player: shown }: SeekableRun): RemoteRequestList {
    // A long live run drops its oldest inputs, which invalidates every other player.
    if (earliestAt !== this.earliestAt) this.player = shown.withoutKeyframes()
    this.earliestAt = earliestAt
    const skipTo = Math.min(findOldestListedTime(recording) - 1, reach.at)
    if (skipTo > this.player.sim.pos.at + SKIP_MICROS && skipTo >= earliestAt) {
      const skipped = shown.clone()
      skipped.seek(posAtEndOfInstant(skipTo))
      this.player = skipped.withoutKeyframes()
      this.traced = skipped.sim.trace.length
      this.requests.clear()
    }
    const until = live?.until ?? recording.end?.at ?? (recording.inputs.at(-1)?.pos.at ?? 0) + SETTLE_MICROS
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
      isComplete: isComplete() || (live !== null && until - player.sim.pos.at < SKIP_MICROS),
    }
  }

  private observe(event: TraceEvent): void {
    if (event.kind === 'client-sent' && isRemoteClientName(event.client)) {
      const { request, at: sentAt, client, to: member, what } = event
      const command = formatRequestForDisplay(what)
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
      const { request, at: doneAt, status, text } = event
      const state = status === 'error' && text.endsWith('interrupted') ? 'canceled' : status
      const error =
        state === 'error'
          ? toPrintableText(text, MAX_DISPLAYED_LENGTH).replace(/^.*(Error:|desc =|etcdserver:) /s, '')
          : null
      this.update(request, { state, doneAt, error })
    }
  }

  private update(request: number, change: Partial<RemoteRequest>): void {
    const known = this.requests.get(request)
    if (known !== undefined) this.requests.set(request, { ...known, ...change })
  }
}

/** Returns the time of the oldest request that the list has room for, or 0 if it has room for all. */
function findOldestListedTime({ inputs }: Recording): SimMicros {
  let count = 0
  const isOldest = ({ input }: RecordedInput): boolean =>
    input.kind === 'client' && isRemoteClientName(input.client) && ++count === MAX_LISTED_REQUESTS
  return inputs.findLast(isOldest)?.pos.at ?? 0
}

const collectors = new WeakMap<Recording, RemoteRequestCollector>()

export const handleRemoteRequests: QueryHandler<'remote-requests'> = (_query, run) => {
  if (run === null) return err({ why: 'no-run' })
  const { recording } = run
  const collector = collectors.get(recording) ?? new RemoteRequestCollector(recording)
  collectors.set(recording, collector)
  return ok(collector.advance(run))
}
