import { CAPTION_PRIORITIES } from '../../../model/events/event-spec.ts'
import { getCaptionPriority } from '../../../model/events/event-display.ts'
import type { TraceEvent, TraceEventOf } from '../../../model/events/trace.ts'

/**
 * Returns an event's caption priority as an index into `CAPTION_PRIORITIES` (0 is highest), or null if the caption bar
 * never shows it. `history` holds the earlier events, oldest first, and is used to detect the user's own writes.
 */
export function captionPriorityIndex(event: TraceEvent, history: readonly TraceEvent[] = []): number | null {
  const rank = getCaptionPriority(event)
  if (rank === null) return null
  const isUserWrite = event.kind === 'client-done' && isUserRequest(event.request, history)
  return CAPTION_PRIORITIES.indexOf(isUserWrite ? 'user-write' : rank)
}

const REJECTION_RANK = CAPTION_PRIORITIES.indexOf('refusal')
const USER_WRITE_RANK = CAPTION_PRIORITIES.indexOf('user-write')

/** A commit gets a full caption after this many simulated microseconds without one, or after an election. */
const COMMIT_IDLE_MICROS = 3_000_000

/** Returns whether a leader's commit closely follows another one, in which case it gets a short caption. */
export function isRoutineCommit(event: TraceEventOf<'committed'>, history: readonly TraceEvent[]): boolean {
  return event.leads && !endsIdlePeriod(event.at, history)
}

function endsIdlePeriod(at: number, history: readonly TraceEvent[]): boolean {
  const last = history.findLast(
    (event) => (event.kind === 'committed' && event.leads) || event.kind === 'election',
  )
  return last === undefined || last.kind === 'election' || at - last.at > COMMIT_IDLE_MICROS
}

function isUserRequest(request: number, history: readonly TraceEvent[]): boolean {
  return history.some((event) => event.kind === 'client-sent' && event.request === request && event.byUser)
}

export interface PrioritizedCaptionEvent {
  readonly event: TraceEvent
  /** Caption priority, where 0 is the highest. */
  readonly rank: number
  /** Length of the caption, in characters. */
  readonly length: number
  /** Reading time per character in the caption's language, in real ms. */
  readonly msPerChar: number
}

/** Returns how long a caption stays on screen, in real ms: 1.5 s plus its reading time, at most 4.5 s. */
export function captionDwellMs(caption: Pick<PrioritizedCaptionEvent, 'length' | 'msPerChar'>): number {
  return Math.min(4500, 1500 + caption.length * caption.msPerChar)
}

interface QueuedCaption<T extends PrioritizedCaptionEvent> {
  readonly caption: T
  readonly from: number
  /** Viewer time in ms after which a waiting caption is stale and is skipped. */
  readonly expiresAt: number
}

/** Minimum time that a caption stays on screen, unless a failure or a user action preempts it. */
const MIN_DISPLAY_MS = 1000

/** Returns how many dwell times a caption may wait for its turn. Important captions wait longer. */
function waitFactor({ rank }: PrioritizedCaptionEvent): number {
  return rank <= USER_WRITE_RANK ? 2 : 1
}

/** The caption to show, and the viewer time in ms until which it stays if no new event occurs. */
export interface ScheduledCaption<T extends PrioritizedCaptionEvent> {
  readonly caption: T
  readonly untilMs: number
}

/**
 * Picks the caption to show at viewer time `nowMs` during playback.
 *
 * A higher priority preempts the current caption. Others wait for its dwell time to end, and are then chosen by
 * priority, earliest first, unless they have expired. If none is waiting, the last caption stays. `events` must be in
 * trace order and not after the playhead.
 */
export function pickCaptionWhilePlaying<T extends PrioritizedCaptionEvent>(
  events: readonly T[],
  nowMs: number,
  viewMs: (at: number) => number,
): ScheduledCaption<T> | null {
  const scheduler = new CaptionScheduler(
    events.map((caption) => {
      const from = viewMs(caption.event.at)
      return { caption, from, expiresAt: from + captionDwellMs(caption) * waitFactor(caption) }
    }),
  )
  scheduler.enqueueAll()
  scheduler.advanceTo(nowMs)
  const { caption, until } = scheduler
  return caption === null ? null : { caption, untilMs: until <= nowMs ? Infinity : until }
}

/** Schedules captions one at a time, and tracks which one is shown and until when. */
class CaptionScheduler<T extends PrioritizedCaptionEvent> {
  caption: T | null = null
  until = -Infinity
  private since = -Infinity
  private enqueued = 0

  constructor(private readonly queue: readonly QueuedCaption<T>[]) {}

  enqueueAll(): void {
    for (const next of this.queue) {
      this.advanceTo(next.from)
      this.enqueued++
      const { rank } = next.caption
      const before = this.caption?.rank ?? Infinity
      if (this.until <= next.from || rank < Math.min(before, REJECTION_RANK)) this.show(next, next.from)
      // Let the current caption stay for the minimum time, or it would only flicker.
      else if (rank < before)
        this.until = Math.min(this.until, Math.max(next.from, this.since + MIN_DISPLAY_MS))
    }
  }

  /** Replaces captions whose dwell time has ended by `at` with waiting ones. */
  advanceTo(at: number): void {
    for (let next = this.nextWaiting(); next !== null && this.until <= at; next = this.nextWaiting())
      this.show(next, this.until)
  }

  private show(one: QueuedCaption<T>, at: number): void {
    this.caption = one.caption
    this.since = at
    this.until = at + captionDwellMs(one.caption)
  }

  /** Returns the highest-priority caption that came after the current one and has not expired when that one ends. */
  private nextWaiting(): QueuedCaption<T> | null {
    const { caption, until } = this
    if (caption === null) return null
    return this.queue
      .slice(0, this.enqueued)
      .filter((one) => one.caption.event.id > caption.event.id && one.from <= until && one.expiresAt > until)
      .reduce<QueuedCaption<T> | null>(
        (top, one) => (top === null || one.caption.rank < top.caption.rank ? one : top),
        null,
      )
  }
}

/**
 * Picks the caption to show while paused or stepping: the highest-priority event of the step at `pos`, or else the last
 * one before it.
 */
export function pickCaptionAtStep<T extends PrioritizedCaptionEvent>(
  events: readonly T[],
  pos: { readonly at: number; readonly seq: number },
): T | null {
  const here = events.filter(({ event }) => event.at === pos.at && event.seq === pos.seq)
  const top = here.reduce<T | null>(
    (best, caption) => (best === null || caption.rank < best.rank ? caption : best),
    null,
  )
  return top ?? events.at(-1) ?? null
}
