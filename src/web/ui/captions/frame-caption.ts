import { splitAtHostNames } from '../../../model/input/member-name.ts'
import { type Lang, LANGS } from '../../../base/lang.ts'
import { getCaptionPriority, getStepPredicate, hasWhyCard } from '../../../model/events/event-display.ts'
import { CAPTION_PRIORITIES } from '../../../model/events/event-spec.ts'
import { isStorageEvent, STORAGE_TOPICS } from '../../../model/events/storage-topics.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { KeyEvent } from '../../../model/frames/episode.ts'
import { groupByInstant } from '../../../playback/episodes/key-events.ts'
import { afterHold, type PlayheadTime } from '../../../model/playhead-time.ts'
import { comparePos, posAtEndOfInstant, type SimMicros } from '../../../model/position.ts'
import { describeAction, isQueued } from './action-caption.ts'
import type { World } from '../../../model/frames/world.ts'
import {
  formatEventCaption,
  formatStorageText,
  readingMs,
  formatConsequence,
  formatEventSeries,
} from '../../../i18n/captions.ts'
import { partsToPlainText, type RichTextPart } from '../../../i18n/text-part.ts'
import type { PlaybackSpeed, Playhead } from '../../../playback/playhead.ts'
import type { DisplayedMoment, RunState } from '../../session/store/app-state.ts'
import { frameIndexAt } from '../../../playback/loaded-frames.ts'
import { splitCaption, toHeadline } from './split-caption.ts'
import { isStillTrue } from './still-true.ts'
import { type Consequence, findConsequence, getAvailability } from '../../../model/frames/consequence.ts'
import { BURST_MICROS } from '../../../model/input/burst.ts'
import {
  type CaptionSubject,
  type CaptionView,
  describeState,
  findEventSubject,
  outranks,
} from './caption-subject.ts'
import type { View } from '../../../model/view.ts'

/** Everything that the caption depends on. */
export interface CaptionFrame extends CaptionView {
  readonly moment: Pick<DisplayedMoment, 'pos' | 'world' | 'events'>
  readonly run: Pick<RunState, 'frames' | 'simulatedTo' | 'recording' | 'userActions'>
  readonly at: PlayheadTime
  readonly isPaused: boolean
  readonly pacing: Pick<Playhead, 'viewMs' | 'atViewMs' | 'pacedSegments'>
  readonly speed: PlaybackSpeed
  readonly tempo: number
}

export interface FrameCaption {
  readonly subject: CaptionSubject
  /** The headline and, if there is time to read it, the second line. */
  readonly parts: readonly RichTextPart[]
  /** The same as plain text. */
  readonly text: string
  /** The event that the caption describes, or null if it describes the cluster's present state. */
  readonly event: TraceEvent | null
  readonly hasWhyCard: boolean
}

interface Context extends CaptionFrame {
  readonly lang: Lang
  /** The simulated time of the next recorded action, or Infinity. */
  readonly actionAt: number
  /** The numbers of the requests that the newest action sends. */
  readonly ownRequests: readonly number[]
  /** The captions of the worlds that have been described in this view and language. */
  readonly states: WeakMap<World, FrameCaption>
}

/** The caption of one instant. `isHeld` is set if playback holds to draw its event, and `consequence` if the caption states one. It stands for `count` events. */
type Candidate = EventCaption & {
  readonly subject: CaptionSubject
  /** The real ms at which it may appear. */
  readonly startMs: number
  readonly isHeld: boolean
  readonly consequence: Consequence | null
  readonly count: number
}

type UntimedCandidate = Omit<Candidate, 'startMs'>

/** The part of a frame that decides a caption's words. */
interface UntimedFrame extends CaptionView {
  readonly moment: Pick<DisplayedMoment, 'world'>
  readonly run: Pick<RunState, 'frames'>
}

export const NO_CAPTION: FrameCaption = {
  subject: 'hint',
  parts: [],
  text: '',
  event: null,
  hasWhyCard: false,
}
/** Playback ms after its hold at which an event is no longer news, even if it is still true. */
const MAX_AGE_MS = 7000
/** An expired caption stays if the next event's is due within this many real ms. */
const MIN_IDLE_MS = 3000
/** The real ms for which an action without a caption of its own is named. */
const REMINDER_MS = 1800
/** Of the events that are more real ms behind the playhead than this, only the last can affect its caption. */
const WINDOW_MS = 30_000
/** A write is committed and answered within this many simulated microseconds of the rotation or snapshot that it causes. */
const WRITE_MICROS = 100_000
const consequenceCache = new WeakMap<
  TraceEvent,
  { readonly world: World; readonly found: Consequence | null }
>()
const STORAGE_KINDS = Object.keys(STORAGE_TOPICS)
let stateCache = { view: '', states: new WeakMap<World, FrameCaption>() }

/**
 * Returns the caption of a frame (docs/pacing.md). It never describes an event after the playhead, but it looks ahead to
 * leave out whatever would not stay long enough to be read.
 */
export function describeFrame(frame: CaptionFrame, lang: Lang): FrameCaption {
  const { run, moment } = frame
  const action = run.userActions.findLast(({ pos }) => comparePos(pos, moment.pos) <= 0)
  const isWaiting = isQueued(action, moment.pos) && moment.world.violations.length === 0
  const caption = isWaiting ? NO_CAPTION : findReadableCaption(frame, action?.pos.at ?? 0, lang)
  if (caption !== NO_CAPTION) return caption
  const parts =
    describeAction(action, run.recording, moment, lang) ??
    toHeadline(describeState(moment.world, frame, lang).parts)
  return { ...NO_CAPTION, subject: 'reminder', parts, text: partsToPlainText(parts) }
}

/** Returns what there is time to read about the run since `actedAt`, or `NO_CAPTION`. */
function findReadableCaption(frame: CaptionFrame, actedAt: SimMicros, lang: Lang): FrameCaption {
  const { moment, pacing, at } = frame
  const segment = pacing.pacedSegments().findLast(({ from }) => comparePos(from, moment.pos) < 0)
  const instants = listInstants(segment?.keyEvents.filter(({ event }) => event.at >= actedAt) ?? [], frame)
  const ownRequests = (segment?.from.at ?? 0) < actedAt ? [] : (segment?.ownRequests ?? [])
  const view = `${lang} ${frame.stage.kind} ${frame.stage.member} ${frame.hidesHints} ${ownRequests.join()}`
  if (stateCache.view !== view) stateCache = { view, states: new WeakMap() }
  // The run after the next action has no say, because a user who acts live could not have been foreseen.
  const context = {
    ...frame,
    lang,
    ownRequests,
    actionAt: segment?.to?.at ?? Infinity,
    states: stateCache.states,
  }
  const stepped = findSteppedCaption(instants.flat(), frame, lang)
  if (stepped !== null) {
    const state = describeWorld(moment.world, context)
    if (stepped.event.kind === 'client-sent' && state.subject === 'request') return state
    const { parts, event, hasWhyCard } = summarize(stepped, instants.flat(), frame, lang)
    return { subject: 'action', parts, text: partsToPlainText(parts), event, hasWhyCard }
  }

  const found = instants
    .flatMap((keys) => toCandidate(keys, frame, lang) ?? [])
    .map((one): Candidate => ({ ...one, startMs: realMs(frame, one.event.at) }))
    .filter((one, i, all) => frame.stage.member !== null || !isUpstaged(one, all.slice(0, i)))
  const candidates = letActionBeRead(found, segment?.from.at, context)
  const isPast = ({ event, startMs }: Candidate): boolean =>
    comparePos(event, moment.pos) <= 0 && startMs <= realMs(frame, at)
  const isShown = (one: Candidate, i: number): boolean =>
    fitEvent(one, candidates[i + 1], context).caption !== NO_CAPTION
  const latest = candidates.findLast((one, i) => isPast(one) && isShown(one, i))
  const next = candidates.find((one, i) => !isPast(one) && isShown(one, i))
  const nextMs = next?.startMs ?? Infinity
  if (latest === undefined) {
    const actedMs = realMs(frame, Math.max(actedAt, segment?.from.at ?? 0))
    // The state must not speak of older requests before the action has been named.
    const isBuried =
      actedAt > 0 && ownRequests.length === 0 && !frame.isPaused && hasOpenRequest(moment.world)
    const fromMs = actedMs + (isBuried ? REMINDER_MS : 0)
    return realMs(frame, at) < fromMs ? NO_CAPTION : fitState(fromMs, nextMs, context)
  }
  const { caption, endMs } = fitEvent(latest, next, context)
  return realMs(frame, at) < endMs ? caption : fitState(endMs, nextMs, context)
}

function hasOpenRequest({ clients }: World): boolean {
  return clients.some(({ requests }) =>
    requests.some(({ state, isForeground }) => isForeground && state === 'waiting'),
  )
}

/**
 * Delays the captions that follow the action at `actedAt`, or the loss of a write, until its headline has been read. If
 * the action is a burst that goes on, this drops the minor ones instead. A caption for which playback holds stays put.
 */
function letActionBeRead(
  candidates: readonly Candidate[],
  actedAt: number | undefined,
  context: Context,
): readonly Candidate[] {
  const [action, ...rest] = candidates
  if (action === undefined || action.event.at !== actedAt) return candidates
  if (action.count > 1 && context.actionAt - actedAt <= BURST_MICROS)
    return [action, ...rest.filter(({ isHeld, subject }) => isHeld || subject === 'outage')]
  let readMs = -Infinity
  return candidates.map((one) => {
    const mayWait = !one.isHeld && one.event.kind !== 'violation'
    const startMs = mayWait ? Math.max(one.startMs, readMs) : one.startMs
    if (one === action ? one.subject === 'action' : one.event.kind === 'write-lost')
      readMs = startMs + shownReadingMs(context, partsToPlainText(splitCaption(one.parts).headline)) + 1
    return { ...one, startMs }
  })
}

/** Converts a simulated time to real ms since the start of the run, at the present speed setting. */
function realMs({ pacing, speed, tempo }: CaptionFrame, at: number): number {
  if (at === Infinity) return at
  return speed === 'auto' ? pacing.viewMs(at) / tempo : at / 1000 / speed
}

/** Returns as much of an event's caption as can be read before `next` replaces it, and the real ms at which it ends. */
function fitEvent(
  candidate: Candidate,
  next: Candidate | undefined,
  context: Context,
): { readonly caption: FrameCaption; readonly endMs: number } {
  const { event, parts, isHeld, consequence, count } = candidate
  // The running total of a burst does not end with the reply to its latest write. Only its number is new, so it always fits.
  const isTotal = event.kind === 'client-sent' && count > 1
  const { pacing, run, actionAt } = context
  const first = Math.max(0, frameIndexAt(run.frames, posAtEndOfInstant(event.at)))
  const running = run.frames[first]?.world.cluster.running ?? 0
  const isTrue = (world: World): boolean =>
    (isTotal || isStillTrue(event, world)) &&
    !outranks(describeWorld(world, context).subject, candidate.subject) &&
    (consequence === null ||
      (world.cluster.running >= running &&
        consequence.state === getAvailability(world).state &&
        consequence.leader === getAvailability(world).leader))
  const [heldMs, nextMs] = [realMs(context, afterHold(event.at)), next?.startMs ?? Infinity]
  const expiryMs = Math.max(
    realMs(context, pacing.atViewMs(pacing.viewMs(afterHold(event.at)) + MAX_AGE_MS)),
    heldMs + Math.max(MAX_AGE_MS, shownReadingMs(context, partsToPlainText(parts))),
  )
  // Old news is better than a state's caption that cannot be read.
  let endMs = nextMs < expiryMs + MIN_IDLE_MS ? nextMs : expiryMs
  for (let i = first; ; i++) {
    const step = run.frames[i]
    if (step === undefined || step.pos.at >= actionAt || realMs(context, step.pos.at) >= endMs) break
    // A batched frame may be from before the event.
    if (comparePos(step.pos, event) < 0 || isTrue(step.world)) continue
    // A decision is drawn for as long as its instant is held.
    endMs = Math.max(realMs(context, step.pos.at), isHeld ? heldMs : 0)
    break
  }
  return { caption: fit(candidate, isTotal ? -Infinity : candidate.startMs, endMs, context), endMs }
}

/** Returns the state's caption, or else its headline, if that stays the same long enough within a span of real ms. */
function fitState(fromMs: number, toMs: number, context: Context): FrameCaption {
  const whole = fitSteadyText(fromMs, toMs, context, (world) => describeWorld(world, context))
  if (whole !== NO_CAPTION) return whole
  return fitSteadyText(fromMs, toMs, context, (world) => {
    const caption = describeWorld(world, context)
    const parts = toHeadline(caption.parts)
    return { ...caption, parts, text: partsToPlainText(parts) }
  })
}

/** Returns as much of what `describe` says as can be read while it stays the same. */
function fitSteadyText(
  fromMs: number,
  toMs: number,
  context: Context,
  describe: (world: World) => FrameCaption,
): FrameCaption {
  const { run, moment, at, actionAt } = context
  const idle = describe(moment.world)
  const [here, nowMs, neededMs] = [
    frameIndexAt(run.frames, moment.pos),
    realMs(context, at),
    shownReadingMs(context, idle.text),
  ]
  const differs = (i: number): boolean => {
    const step = run.frames[i]
    return step !== undefined && describe(step.world).text !== idle.text
  }
  const msOf = (i: number): number => realMs(context, run.frames[i]?.pos.at ?? Infinity)
  let [startMs, endMs] = [fromMs, toMs]
  for (let i = here; i > 0 && msOf(i) > Math.max(startMs, nowMs - neededMs); i--)
    if (differs(i - 1)) startMs = msOf(i)
  const lastMs = Math.min(startMs + neededMs, realMs(context, actionAt))
  for (let i = here + 1; msOf(i) < Math.min(endMs, lastMs); i++) if (differs(i)) endMs = msOf(i)
  return fit(idle, startMs, endMs, context)
}

/** Returns the whole caption, its headline or nothing, whichever is the most that can be read in a span of real ms. */
function fit(
  { subject, parts, event, hasWhyCard }: Omit<FrameCaption, 'text'>,
  startMs: number,
  endMs: number,
  context: Context,
): FrameCaption {
  const { isPaused, run, actionAt } = context
  const text = partsToPlainText(parts)
  // A second line waits until the worker has simulated far enough to be sure of it.
  const knownMs = run.simulatedTo < actionAt ? realMs(context, run.simulatedTo) : Infinity
  if (
    isPaused ||
    event?.kind === 'violation' ||
    Math.min(endMs, knownMs) - startMs >= shownReadingMs(context, text)
  )
    return { subject, parts, text, event, hasWhyCard }
  const headline = toHeadline(parts)
  const brief = { subject, parts: headline, text: partsToPlainText(headline), event, hasWhyCard }
  return endMs - startMs >= shownReadingMs(context, brief.text) ? brief : NO_CAPTION
}

/** Returns the caption of a world's state. It is cached, because every animation frame compares hundreds of them. */
function describeWorld(world: World, context: Context): FrameCaption {
  const known = context.states.get(world)
  if (known !== undefined) return known
  const { subject, parts } = describeState(world, context, context.lang, context.ownRequests)
  const caption = { ...NO_CAPTION, subject, parts, text: partsToPlainText(parts) }
  context.states.set(world, caption)
  return caption
}

/** Groups the key events near the playhead and the latest violation by instant. The displayed one ends at its displayed step. */
function listInstants(keyEvents: readonly KeyEvent[], frame: CaptionFrame): readonly (readonly KeyEvent[])[] {
  const { pos, world, events } = frame.moment
  const nowMs = realMs(frame, frame.at)
  const oldAt =
    keyEvents.findLast(({ event }) => realMs(frame, afterHold(event.at)) < nowMs - WINDOW_MS)?.event.at ?? 0
  const keys = keyEvents.filter(
    ({ event }) => event.at >= oldAt && (event.at !== pos.at || comparePos(event, pos) <= 0),
  )
  const violation =
    world.violations.length > 0 ? events.findLast(({ kind }) => kind === 'violation') : undefined
  // Playback has no time to caption the replication of a write, but a pause does.
  const sent = keys.find(({ event, count }) => event.kind === 'client-sent' && count === undefined)?.event
  const appended =
    frame.isPaused && frame.stage.member === null && sent?.kind === 'client-sent'
      ? events.findLast(
          (event) =>
            event.kind === 'appended' &&
            event.own &&
            event.entries.some(({ asked }) => asked?.request === sent.request),
        )
      : undefined
  for (const added of [appended, violation]) {
    if (added === undefined) continue
    const after = keys.findLastIndex(({ event }) => event.at <= added.at) + 1
    keys.splice(after, 0, { event: added, holdMs: 0, readMs: 0 })
  }
  return groupByInstant(keys)
}

/** Returns the caption of the step that the user has paused on, or null if there is none. */
function findSteppedCaption(keys: readonly KeyEvent[], frame: CaptionFrame, lang: Lang): EventCaption | null {
  const { moment, at, isPaused } = frame
  const inside = frame.stage.member
  if (!isPaused || at !== moment.pos.at) return null
  const isHere = (event: TraceEvent): boolean => comparePos(event, moment.pos) === 0
  return (
    topCaption(keys.map(({ event }) => event).filter(isHere), lang, inside) ??
    topCaption(moment.events.filter(isHere).filter(getStepPredicate('caption', inside)), lang, inside)
  )
}

/** Returns the whole caption of one instant's key events, or null if they have none. `world` is the state after them. */
export function describeInstant(
  keys: readonly KeyEvent[],
  world: World,
  stage: View,
  lang: Lang,
): readonly RichTextPart[] | null {
  return toCandidate(keys, { moment: { world }, run: { frames: [] }, stage }, lang)?.parts ?? null
}

function toCandidate(keys: readonly KeyEvent[], frame: UntimedFrame, lang: Lang): UntimedCandidate | null {
  const events = keys.map(({ event }) => event)
  // A lost quorum matters more than what the crash does to the opened member's storage.
  const losesQuorum = events.some(
    (event) => event.kind === 'crashed' && getConsequence(event, frame)?.state === 'no-quorum',
  )
  const caption = topCaption(
    losesQuorum ? events.filter(({ kind }) => kind !== 'memory-lost') : events,
    lang,
    frame.stage.member,
  )
  return caption && summarize(caption, keys, frame, lang)
}

/** Replaces an event's caption with one for its consequence, or for all the events that its key event stands for. */
function summarize(
  caption: EventCaption,
  keys: readonly KeyEvent[],
  frame: UntimedFrame,
  lang: Lang,
): UntimedCandidate {
  const { event } = caption
  const own = keys.filter((key) => key.event.id === event.id)
  const count = own[0]?.count ?? 1
  const consequence = getConsequence(event, frame)
  const parts =
    consequence === null
      ? formatEventSeries({ ...own[0], event }, lang, frame.moment.world)
      : formatConsequence(frame.hidesHints === true ? { ...consequence, tolerance: null } : consequence, lang)
  return {
    ...caption,
    subject: findEventSubject(keys),
    parts:
      parts ??
      (frame.hidesHints === true && statesQuorum(event)
        ? splitCaption(caption.parts).headline
        : caption.parts),
    isHeld: own.some(({ holdMs }) => holdMs > 0),
    consequence,
    count,
  }
}

/** Returns whether the second line of an event's caption gives the size of the quorum. A refusal keeps its reason. */
function statesQuorum(event: TraceEvent): boolean {
  if (event.kind === 'campaign') return event.type !== 'pre'
  if (event.kind === 'election') return event.result === 'won'
  return event.kind === 'configured' || event.kind === 'quorum-lost'
}

/** Returns an event's consequence at the end of its instant, or in the oldest loaded frame if that is later. */
function getConsequence(event: TraceEvent, { run: { frames }, moment }: UntimedFrame): Consequence | null {
  const { world } = frames[Math.max(0, frameIndexAt(frames, posAtEndOfInstant(event.at)))] ?? moment
  const known = consequenceCache.get(event)
  if (known?.world === world) return known.found
  const found = findConsequence(event, world)
  consequenceCache.set(event, { world, found })
  return found
}

/** Returns whether a caption reports the success of a single write that has caused a rotation or a snapshot, which is rarer news. */
function isUpstaged({ event, count }: Candidate, earlier: readonly Candidate[]): boolean {
  const isSuccess = (one: TraceEvent): boolean =>
    one.kind === 'committed' || (one.kind === 'client-done' && one.status === 'ok')
  const before = earlier.findLast((one) => !isSuccess(one.event))?.event
  const isRare = before?.kind === 'wal-cut' || before?.kind === 'snapshot-saved'
  return isSuccess(event) && count === 1 && isRare && event.at - before.at < WRITE_MICROS
}

/** Returns the caption of the first event with the highest priority, among those that have one. */
function topCaption(events: readonly TraceEvent[], lang: Lang, inside: string | null): EventCaption | null {
  const captions = events.flatMap((event) => captionForEvent(event, lang, inside) ?? [])
  return captions.sort((a, b) => rank(a.event, inside) - rank(b.event, inside))[0] ?? null
}

/**
 * Ranks an event, lowest first. The effect of a user action says more than the action itself. The opened member's
 * storage events come right after violations.
 */
function rank(event: TraceEvent, inside: string | null): number {
  if (inside !== null && 'member' in event && event.member === inside) {
    if (event.kind === 'snapshot-restored' || event.kind === 'defragmented') return 0.01
    if (isStorageEvent(event)) return (STORAGE_KINDS.indexOf(event.kind) + 1) / (STORAGE_KINDS.length + 1)
  }
  const priority = event.kind === 'input' ? null : getCaptionPriority(event)
  return priority === null ? CAPTION_PRIORITIES.length : CAPTION_PRIORITIES.indexOf(priority)
}

export interface EventCaption {
  readonly event: TraceEvent
  readonly parts: readonly RichTextPart[]
  readonly hasWhyCard: boolean
}

const createCache = () => new Map(LANGS.map((lang) => [lang, new WeakMap<TraceEvent, EventCaption | null>()]))
const [clusterCache, insideCache] = [createCache(), createCache()]

/**
 * Returns an event's caption while the member `inside` is open, or null if it has none. The same arguments always yield the
 * same object.
 */
export function captionForEvent(
  event: TraceEvent,
  lang: Lang,
  inside: string | null = null,
): EventCaption | null {
  const isStorage = isStorageEvent(event) && event.member === inside
  const cache = (isStorage ? insideCache : clusterCache).get(lang)
  const known = cache?.get(event)
  if (known !== undefined) return known
  const parts = isStorage ? formatStorageText(event, 'caption', lang) : formatEventCaption(event, lang)
  const caption = parts === null ? null : { event, parts, hasWhyCard: isStorage || hasWhyCard(event) }
  cache?.set(event, caption)
  return caption
}

/** Returns the time to read a text. Any member's name takes one glance, so the names do not decide which captions appear. */
function shownReadingMs({ moment }: Context, text: string): number {
  const isName = (word: string): boolean =>
    word.length > 2 && moment.world.members.some(({ name }) => name === word)
  return readingMs(
    splitAtHostNames(text)
      .map((word) => (isName(word) ? 'n1' : word))
      .join(''),
  )
}
