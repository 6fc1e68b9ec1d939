import { abridgeEvent } from '../../model/events/abridge.ts'
import { hasCaption } from '../../model/events/event-display.ts'
import type { Pos } from '../../model/position.ts'
import type { StoryCondition } from '../../story/conditions/parse-condition.ts'
import type { StoryEvalContext } from '../../story/conditions/moment.ts'
import type { CaptionPlaceholderEvaluator } from '../../story/page/placeholders.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { toBinaryString, encodeUtf8 } from '../../base/bytes.ts'
import { parseWalSegmentPath } from '../../etcd/wal/segments.ts'
import { StoryError } from '../../story/page/page.ts'
import {
  getStoryLogsView,
  type StorySideViewSpec,
  type WalExcerpt,
  type HighlightDirective,
} from '../../story/page/side-view.ts'
import type { SimMember } from '../cluster/member.ts'
import type { CaptionOutline } from '../../story/page/outline.ts'
import type { LabScriptAction } from '../../story/script/lab-script.ts'
import type { HighlightTarget } from '../../story/highlight-target.ts'
import type { PlayedStoryCaption } from '../../story/story.ts'

/**
 * Tracks how long a story step's caption stays accurate as time passes. Conservative: it expires once a condition turns
 * false, a placeholder's value changes, an input occurs, or an event with its own caption happens.
 */
class CaptionExpiryTracker {
  /** The first position at which the caption may be wrong, or null while it is still valid. */
  expiresAt: Pos | null = null
  private readonly conditions: readonly StoryCondition[]
  private readonly facts: string
  private traced: number

  /**
   * `reached` lists the conditions waited for or checked before the step. Those no longer true at the step are ignored.
   */
  constructor(
    sim: Simulation,
    now: StoryEvalContext,
    reached: readonly StoryCondition[],
    private readonly placeholders: readonly CaptionPlaceholderEvaluator[],
  ) {
    this.conditions = reached.filter((condition) => condition.test(now))
    this.facts = this.read(now)
    this.traced = sim.trace.length
  }

  /** Checks whether the caption has expired. Call it after every simulation step. */
  update(sim: Simulation, now: StoryEvalContext): void {
    if (this.expiresAt !== null) return
    const events = sim.trace.range(this.traced, sim.trace.length)
    this.traced = sim.trace.length
    const holds =
      !events.some((event) => event.kind === 'input' || hasCaption(event)) &&
      this.conditions.every((condition) => condition.test(now)) &&
      this.read(now) === this.facts
    if (!holds) this.expiresAt = sim.pos
  }

  private read(now: StoryEvalContext): string {
    return JSON.stringify(this.placeholders.map((read) => read(now)))
  }
}

/** The bytes that an excerpt has before and after its match. */
const CONTEXT_BYTES = 480

/** Completes a caption's `show` line with what it needs from the run. Throws `StoryError` if that is missing. */
function evaluateSideView({ line, ...shown }: CaptionOutline['shown'], sim: Simulation): StorySideViewSpec {
  const { view, args } = shown
  if (view !== 'bytes') return shown
  const [name = '', text = ''] = args
  const member = sim.members.find((one) => one.name === name)
  const excerpt = member === undefined ? null : findInWal(member, text)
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
 * Returns the highlights of a story step, besides those its caption names: the subjects of its block's last line, plus
 * those added by `light` lines.
 */
function storyStepHighlights(
  now: StoryEvalContext,
  { last, highlights }: Pick<CaptionOutline, 'last' | 'highlights'>,
): readonly HighlightTarget[] {
  const action = last?.action
  const named =
    action?.kind === 'wait' || action?.kind === 'check'
      ? action.condition.highlights(now)
      : action?.kind === 'lab'
        ? actionHighlights(action.line.action, now)
        : []
  const all = [...named, ...highlights.flatMap((one) => explicitHighlights(one, now))]
  return [...new Map(all.map((highlighted) => [JSON.stringify(highlighted), highlighted])).values()]
}

function explicitHighlights(
  { what, members }: HighlightDirective,
  { moment }: StoryEvalContext,
): readonly HighlightTarget[] {
  const names =
    members.length > 0
      ? members
      : moment.members.filter(({ membership }) => membership !== 'removed').map(({ name }) => name)
  switch (what) {
    case 'quorum':
      return [{ kind: 'quorum' }]
    case 'timers':
      return names.map((member) => ({ kind: 'timer', member }))
    case 'log':
      return names.map((member) => ({ kind: 'log-end', member }))
  }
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

/** Collects what a playthrough verifies on the way to each caption, and tracks how long the previous caption stays true. */
export class CaptionRecorder {
  private checks: string[] = []
  private conditions: StoryCondition[] = []
  private expiry: CaptionExpiryTracker | null = null
  /** The length of the trace at the previous caption. */
  private traced = 0

  /** Adds the text of a condition that held, to be listed with the next caption. */
  addCheck(text: string): void {
    this.checks.push(text)
  }

  /** Adds a condition that was waited for or checked, on which the next caption depends. */
  addCondition(condition: StoryCondition): void {
    this.conditions.push(condition)
  }

  /** Must be called after every simulation step. */
  update(sim: Simulation, now: StoryEvalContext): void {
    this.expiry?.update(sim, now)
  }

  /** Returns the state of a caption at the run's current position. */
  evaluate(
    caption: CaptionOutline,
    sim: Simulation,
    now: StoryEvalContext,
  ): Pick<PlayedStoryCaption, 'pos' | 'highlights' | 'checks' | 'sideView' | 'previousExpiresAt'> {
    const events = getStoryLogsView(caption.shown) === null ? [] : sim.trace.since(this.traced)
    const truncations = events.flatMap((event) => (event.kind === 'truncated' ? [abridgeEvent(event)] : []))
    this.traced = sim.trace.length
    return {
      pos: sim.pos,
      highlights: [...storyStepHighlights(now, caption), ...truncations],
      checks: this.checks,
      sideView: evaluateSideView(caption.shown, sim),
      previousExpiresAt: this.expiry === null ? null : (this.expiry.expiresAt ?? sim.pos),
    }
  }

  /** Starts tracking when `caption` stops being true, in place of the previous one. */
  trackExpiry(caption: CaptionOutline, sim: Simulation, now: StoryEvalContext): void {
    const placeholders = caption.headline.flatMap(({ kind, text }) =>
      kind === 'placeholder' ? (caption.placeholders.get(text) ?? []) : [],
    )
    this.expiry = new CaptionExpiryTracker(sim, now, this.conditions, placeholders)
  }

  startNextCaption(): void {
    this.checks = []
    this.conditions = []
  }
}
