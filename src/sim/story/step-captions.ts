import { resolveMemberRef } from '../script/lab-inputs.ts'
import { abridgeEvent } from '../../model/events/abridge.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import { isClientName } from '../../model/input/client-name.ts'
import { type Pos, START_POS, posAtEndOfInstant } from '../../model/position.ts'
import type { StoryEvalContext } from '../../story/conditions/moment.ts'
import { type NamedMotion, isMotionEvent } from '../../story/page/motion.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { toBinaryString, encodeUtf8 } from '../../base/bytes.ts'
import { parseWalSegmentPath } from '../../etcd/wal/segments.ts'
import { StoryError } from '../../story/page/page.ts'
import {
  getStoryInsideView,
  getStoryLogsView,
  type StorySideViewSpec,
  type WalExcerpt,
} from '../../story/page/side-view.ts'
import type { SimMember } from '../cluster/member.ts'
import type { CaptionOutline } from '../../story/page/outline.ts'
import type { LabScriptAction } from '../../story/script/lab-script.ts'
import type { HighlightTarget } from '../../story/highlight-target.ts'
import type { PlayedStoryCaption } from '../../story/story.ts'

/** The fields of a caption that come from the run. */
export type EvaluatedStoryCaption = Omit<
  PlayedStoryCaption,
  'line' | 'run' | 'headline' | 'note' | 'more' | 'layers' | 'explains'
>

/** The bytes that an excerpt has before and after its match. */
const CONTEXT_BYTES = 480

/** Completes a caption's `show` line with what it needs from the run. Throws `StoryError` if that is missing. */
function evaluateSideView({ line, ...shown }: CaptionOutline['shown'], sim: Simulation): StorySideViewSpec {
  const { view, args } = shown
  if (args.length === 0 && getStoryInsideView(shown) === null) return shown
  const [name = sim.members[0]?.name ?? '', text = ''] = args
  const known = resolveMemberRef(name, sim)
  if (!known.ok) throw new StoryError(line, known.error)
  if (view !== 'bytes') return { ...shown, args: [known.value, ...args.slice(1)] }
  const excerpt = findInWal(sim.member(known.value), text)
  if (excerpt === null) throw new StoryError(line, `the WAL of ${name} does not contain "${text}"`)
  return { view, args, excerpt }
}

/** Searches a member's WAL segments for a text, as `grep` would. Returns the last match, or null. */
function findInWal({ disk }: SimMember, text: string): WalExcerpt | null {
  const wanted = toBinaryString(encodeUtf8(text))
  const segments = disk
    .paths()
    .filter((path) => parseWalSegmentPath(path) !== null)
    .map((path) => ({ path, content: toBinaryString(disk.read(path)) }))
  const last = segments.findLast(({ content }) => content.includes(wanted))
  if (last === undefined) return null
  const offset = last.content.lastIndexOf(wanted)
  const end = offset + wanted.length
  return {
    file: last.path.slice(last.path.lastIndexOf('/') + 1),
    offset,
    matches: segments.reduce((count, { content }) => count + content.split(wanted).length - 1, 0),
    before: last.content.slice(Math.max(0, offset - CONTEXT_BYTES), offset),
    match: wanted,
    after: last.content.slice(end, end + CONTEXT_BYTES),
  }
}

/**
 * Returns the highlights of a story step, besides those its caption names: the subjects of its block's last line.
 */
function storyStepHighlights(now: StoryEvalContext, { last }: CaptionOutline): readonly HighlightTarget[] {
  const action = last?.action
  const named =
    action?.kind === 'wait' || action?.kind === 'check'
      ? action.condition.highlights(now)
      : action?.kind === 'lab'
        ? actionHighlights(action.line.action, now)
        : []
  return [...new Map(named.map((highlighted) => [JSON.stringify(highlighted), highlighted])).values()]
}

function actionHighlights(action: LabScriptAction, { moment }: StoryEvalContext): readonly HighlightTarget[] {
  if (action.kind === 'etcdctl' || action.kind === 'interrupt')
    return [{ kind: 'client', client: action.client ?? 'c1' }]
  if (action.kind !== 'input') return []
  const { input } = action
  if (input.kind === 'partition') return [{ kind: 'partition' }]
  if ('from' in input && 'to' in input && typeof input.from === 'string' && typeof input.to === 'string')
    return [{ kind: 'link', a: input.from, b: input.to }]
  return 'member' in input &&
    typeof input.member === 'string' &&
    moment.members.some(({ name }) => name === input.member)
    ? [{ kind: 'member', member: input.member }]
    : []
}

/** The end of a step that a `play` line has chosen. The simulation has already passed it. */
interface StepEnd extends Pick<PlayedStoryCaption, 'pos' | 'stop'> {
  /** The trace ID of the first event that has not been shown in full. */
  readonly nextEvent: number
}

/** Collects what a playthrough's lines say about the next caption. */
export class CaptionRecorder {
  private readonly sim: Simulation
  private checks: string[] = []
  private details: Pick<PlayedStoryCaption, 'begins' | 'why' | 'idle'> = {}
  private start: StepEnd = { pos: START_POS, nextEvent: 0 }
  /** Null if the step ends wherever the simulation is. */
  private chosenEnd: StepEnd | null = null
  /** The trace ID from which `play` looks for its motion. */
  private searchFrom = 0

  constructor(sim: Simulation) {
    this.sim = sim
  }

  /** The position of the previous caption. */
  get startPos(): Pos {
    return this.start.pos
  }

  /** The trace ID of the last event before the previous caption. */
  get since(): number {
    return this.start.nextEvent - 1
  }

  private get end(): StepEnd {
    return this.chosenEnd ?? { pos: this.sim.pos, nextEvent: this.sim.trace.length }
  }

  /** Adds the text of a condition that held, to be listed with the next caption. */
  addCheck(text: string): void {
    this.checks.push(text)
  }

  /** Makes the run's first step play from the current position. */
  begin(): void {
    this.start = this.end
    this.searchFrom = this.start.nextEvent
    this.details = { begins: this.sim.pos }
  }

  /** Notes that a line acts or waits. The step then goes on past a `play` line's end, and earlier motions are over. */
  startLine(): void {
    this.searchFrom = this.sim.trace.length
    this.chosenEnd = null
  }

  private isOccurrence(event: TraceEvent, motion: NamedMotion): boolean {
    return isMotionEvent(
      event,
      motion.member === '' ? { ...motion, member: this.sim.members[0]?.name } : motion,
    )
  }

  /** Returns the first occurrence of a motion that has not been shown, or undefined. Each event is examined only once. */
  findMotion(motion: NamedMotion): TraceEvent | undefined {
    const event = this.listEventsFrom(this.searchFrom).find((one) => this.isOccurrence(one, motion))
    this.searchFrom = event?.id ?? this.sim.trace.length
    return event
  }

  /** Ends the step just before an event, unless the step has begun at that instant. */
  endBefore({ at, id }: TraceEvent): void {
    this.chosenEnd = at > this.start.pos.at ? { pos: posAtEndOfInstant(at - 1), nextEvent: id } : this.start
  }

  /** Ends the step within an event's hold. */
  endWithin({ at, id }: TraceEvent, { kind, phase, member }: NamedMotion): void {
    const hasEntry = this.listEventsFrom(0).some(
      (one) => one.at === at && one.kind === 'written' && one.member === member && one.last > 0,
    )
    this.searchFrom = phase === null ? id + 1 : id
    this.chosenEnd = {
      pos: posAtEndOfInstant(at),
      stop: { kind, phase, hasEntry },
      nextEvent: this.searchFrom,
    }
  }

  /** Offers the why-card of a motion's latest occurrence. Throws `StoryError` if there is none. */
  explain(motion: NamedMotion, line: number): void {
    const { at } = this.end.pos
    const event = this.listEventsFrom(0).findLast((one) => one.at <= at && this.isOccurrence(one, motion))
    if (event === undefined) throw new StoryError(line, `there has been no ${motion.name} to explain`)
    this.details = { ...this.details, why: abridgeEvent(event) }
  }

  /** Fast-forwards the step up to here. */
  fastForward(): void {
    this.details = { ...this.details, idle: [{ from: this.start.pos.at, to: this.end.pos.at }] }
  }

  /** Returns the state of a caption at the end of its step. */
  evaluate(caption: CaptionOutline, now: StoryEvalContext): Omit<EvaluatedStoryCaption, 'values' | 'beside'> {
    const { pos, stop } = this.end
    const { subject } = caption.emphasis
    if (subject !== undefined && !isClientName(subject) && this.sim.findMember(subject) === undefined)
      throw new StoryError(caption.line, `"messages" names ${subject}, which is not a member at this step`)
    const events = getStoryLogsView(caption.shown) === null ? [] : this.listStepEvents()
    const truncations = events.flatMap((event) => (event.kind === 'truncated' ? [abridgeEvent(event)] : []))
    const { emphasis } = caption
    return {
      pos,
      highlights: [...storyStepHighlights(now, caption), ...truncations],
      checks: this.checks,
      sideView: evaluateSideView(caption.shown, this.sim),
      ...(stop && { stop }),
      ...(Object.keys(emphasis).length > 0 && { emphasis }),
      ...this.details,
    }
  }

  startNextCaption(): void {
    this.start = this.end
    this.searchFrom = this.start.nextEvent
    this.checks = []
    this.details = {}
  }

  /** Returns the events since the previous caption. */
  listStepEvents(): readonly TraceEvent[] {
    return this.listEventsFrom(this.start.nextEvent)
  }

  private listEventsFrom(id: number): readonly TraceEvent[] {
    const { trace } = this.sim
    return trace.since(Math.max(id, trace.firstRetainedId))
  }
}
