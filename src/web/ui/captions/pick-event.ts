import { RANKS } from '../../../model/events/event-spec.ts'
import { rankOf } from '../../../model/events/telling.ts'
import type { TraceEvent, TraceOf } from '../../../model/events/trace.ts'

/**
 * How telling an event is, as its place among `RANKS`; null: in the feed only, or not told at all. `told` are the events before it,
 * oldest first: whose write it was is not in the event.
 */
export function classOf(event: TraceEvent, told: readonly TraceEvent[] = []): number | null {
  const rank = rankOf(event)
  if (rank === null) return null
  const isReaders = event.kind === 'client-done' && wroteByReader(event.request, told)
  return RANKS.indexOf(isReaders ? 'readers-write' : rank)
}

const REFUSAL = RANKS.indexOf('refusal')
const READERS_WRITE = RANKS.indexOf('readers-write')

/** A commit is worth more when none came for this long, or when an election lies between. */
const CALM = 3_000_000

/** A commit that is nothing new: told in the fewest words. */
export function foldsCommit(event: TraceOf<'committed'>, told: readonly TraceEvent[]): boolean {
  return event.leads && !endsCalm(event.at, told)
}

function endsCalm(at: number, told: readonly TraceEvent[]): boolean {
  const last = told.findLast(
    (event) => (event.kind === 'committed' && event.leads) || event.kind === 'election',
  )
  return last === undefined || last.kind === 'election' || at - last.at > CALM
}

function wroteByReader(request: number, told: readonly TraceEvent[]): boolean {
  return told.some((event) => event.kind === 'client-sent' && event.request === request && event.byReader)
}

export interface RankedEvent {
  readonly event: TraceEvent
  /** Its class, 0 the most telling. */
  readonly rank: number
  /** Characters of its sentence. */
  readonly length: number
  readonly zh: boolean
}

/** How long a sentence stays, in viewer's ms: 1.5 s and 45 ms a character (110 for a Chinese one), at most 4.5 s. */
export function dwellMs(told: Pick<RankedEvent, 'length' | 'zh'>): number {
  return Math.min(4500, 1500 + told.length * (told.zh ? 110 : 45))
}

interface Timed<T extends RankedEvent> {
  readonly told: T
  readonly from: number
  /** Until when it is still news, if others have gone before it. */
  readonly waitsTo: number
}

/** A sentence stands at least so long, if what cuts in is no accident or act. */
const GLANCE_MS = 1000

/** What nobody should miss waits longer for its turn. */
function patience({ rank }: RankedEvent): number {
  return rank <= READERS_WRITE ? 2 : 1
}

/** Whose sentence stands, and the viewer's time until which it does if nothing more happens. */
export interface Picked<T extends RankedEvent> {
  readonly told: T
  readonly untilMs: number
}

/**
 * The event whose sentence stands at viewer's time `nowMs`: a higher class cuts in, an equal or lower one waits for
 * the dwell's end and is then chosen among those still open, highest class first, then the earliest. With none open,
 * the last one told stays. `events` are in trace order and not after the playhead.
 */
export function pickEvent<T extends RankedEvent>(
  events: readonly T[],
  nowMs: number,
  viewMs: (at: number) => number,
): Picked<T> | null {
  const floor = new Floor(
    events.map((told) => {
      const from = viewMs(told.event.at)
      return { told, from, waitsTo: from + dwellMs(told) * patience(told) }
    }),
  )
  floor.hearAll()
  floor.passOn(nowMs)
  const { told, until } = floor
  return told === null ? null : { told, untilMs: until <= nowMs ? Infinity : until }
}

/** Who has the floor, and until when: one sentence at a time. */
class Floor<T extends RankedEvent> {
  told: T | null = null
  until = -Infinity
  private since = -Infinity
  private heard = 0

  constructor(private readonly timed: readonly Timed<T>[]) {}

  hearAll(): void {
    for (const next of this.timed) {
      this.passOn(next.from)
      this.heard++
      const { rank } = next.told
      const before = this.told?.rank ?? Infinity
      if (this.until <= next.from || rank < Math.min(before, REFUSAL)) this.give(next, next.from)
      // What nobody has had time to read would only flicker.
      else if (rank < before) this.until = Math.min(this.until, Math.max(next.from, this.since + GLANCE_MS))
    }
  }

  /** Whose time is over by `at` makes room for those who wait. */
  passOn(at: number): void {
    for (let next = this.waiting(); next !== null && this.until <= at; next = this.waiting())
      this.give(next, this.until)
  }

  private give(one: Timed<T>, at: number): void {
    this.told = one.told
    this.since = at
    this.until = at + dwellMs(one.told)
  }

  /** The most telling of those that came after the one shown, and are still news when its time is over. */
  private waiting(): Timed<T> | null {
    const { told, until } = this
    if (told === null) return null
    return this.timed
      .slice(0, this.heard)
      .filter((one) => one.told.event.id > told.event.id && one.from <= until && one.waitsTo > until)
      .reduce<Timed<T> | null>(
        (top, one) => (top === null || one.told.rank < top.told.rank ? one : top),
        null,
      )
  }
}

/** Paused or stepping: the most telling event of the step at `pos`, else the last told one before it. */
export function pickAt<T extends RankedEvent>(
  events: readonly T[],
  pos: { readonly at: number; readonly seq: number },
): T | null {
  const here = events.filter(({ event }) => event.at === pos.at && event.seq === pos.seq)
  const top = here.reduce<T | null>(
    (best, told) => (best === null || told.rank < best.rank ? told : best),
    null,
  )
  return top ?? events.at(-1) ?? null
}
