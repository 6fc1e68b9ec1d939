/**
 * Decides where a plain story opens, and how far each step plays on after its last line. That places the next step's
 * inputs, so it is part of the story format: any change here makes stored stories play other runs.
 */
import type { TraceEvent } from '../../model/events/trace.ts'
import type { SimMicros } from '../../model/position.ts'
import type { StoryEvalContext } from '../../story/conditions/moment.ts'
import type { StoryCondition } from '../../story/conditions/parse-condition.ts'
import type { PlaythroughItem } from '../../story/page/outline.ts'
import type { ParsedStoryLine } from '../../story/page/script-line.ts'
import type { Simulation } from '../cluster/simulation.ts'
import type { WorkBudget } from './budget.ts'
import { STEP_GAP_MICROS } from './playground-run.ts'
import { StoryRunObserver } from './run-observer.ts'

const SETTLE = {
  /** A step plays on for at least this long after its last work, so that the motion of that can finish. */
  tail: 50_000,
  /** The cluster has settled after this long without work. It spans a heartbeat and a backend commit. */
  quiet: 160_000,
  /** A busy cluster never settles. */
  max: 800_000,
  /** The most that a step plays on if it is about a passing state. */
  brief: 10_000,
} satisfies Record<string, SimMicros>
/** Matches a condition that needs a request to have ended. */
const TESTS_RESULT = /" (fails|got no|says)|not "[^"]*" waits|writes are answered/

/** Returns the index of the item before which a plain story opens. What precedes it is setup. */
export function findOpening(items: readonly PlaythroughItem[], setupEnd: number | null): number {
  const isNew = items[0]?.kind !== 'playground'
  const index = items.findIndex(
    (item) =>
      item.kind === 'caption' ||
      (item.kind === 'line' && isAction(item) && !(isNew && /^(campaign|limit) /.test(item.text))),
  )
  const afterSetup = items.findIndex((item) => item.kind === 'caption' || item.line > (setupEnd ?? 0))
  if (afterSetup > index) return afterSetup
  const last = items[index - 1]
  if (items[index]?.kind !== 'caption') return index
  if (!isNew) return 1
  // A first step that ends with the first election is about that election.
  return last?.kind === 'line' && / lead(s|er)$/.test(last.text) ? 0 : index
}

/**
 * Returns the time at which the lines before item `index` have had their effect, by running a copy of the simulation.
 * It keeps to what the story says: exact times, the conditions that it has just checked, and the one that it awaits next.
 * A question stops short of whatever happens next, which could be its answer.
 */
export function findSettledTime(
  items: readonly PlaythroughItem[],
  index: number,
  {
    sim,
    now,
    budget,
    isQuestion,
  }: {
    readonly sim: Simulation
    readonly now: StoryEvalContext
    readonly budget: WorkBudget
    readonly isQuestion: boolean
  },
): SimMicros {
  const start = sim.pos.at
  const stepStart = items.slice(0, index).findLastIndex(({ kind }) => kind === 'caption') + 1
  const [before, after] = [listLines(items.slice(stepStart, index)), listLines(items.slice(index))]
  const [last, next] = [before.findLast(takesTime), after.find(takesTime)]
  const exact = after.find(({ action }) => action.kind === 'at')
  if (last === undefined || isTimedWait(last) || (exact !== undefined && exact !== next)) return start

  const stopShortOf = (at: SimMicros): SimMicros =>
    start + Math.min(SETTLE.brief, Math.floor((at - start) / 2))
  const isFaultNext = next?.action.kind === 'lab' && next.action.line.action.kind === 'input'
  // The story has stopped halfway through a request in order to interfere with it.
  const isRace = isFaultNext && (!isAction(last) || last.text.endsWith('&'))
  const conditions = [
    ...before.slice(before.indexOf(last)),
    ...after.slice(0, next && after.indexOf(next) + 1),
  ].flatMap(({ action }): StoryCondition[] => ('condition' in action ? [action.condition] : []))
  const truths = conditions.map((condition) => condition.test(now))

  budget.spendTraceScan(sim)
  const copy = sim.clone()
  const observer = new StoryRunObserver(copy.trace.firstRetainedId)
  const limit = Math.min(start + (isQuestion ? SETTLE.brief : SETTLE.max), findTimeBefore(exact) ?? Infinity)
  let busyAt = start
  const heartbeats: SimMicros[] = []
  while ((copy.nextAt() ?? Infinity) <= Math.min(limit, busyAt + SETTLE.quiet)) {
    const seen = copy.trace.length
    copy.step()
    budget.spend(copy)
    const [events, { at }] = [copy.trace.since(seen), copy.pos]
    const then = { ...now, moment: observer.read(copy) }
    if (isRace && events.some(({ kind }) => kind === 'client-done')) return stopShortOf(sim.nextAt() ?? start)
    if (isQuestion && events.some((event) => isWork(event) || event.kind === 'client-done'))
      return stopShortOf(at)
    if (conditions.some((condition, i) => condition.test(then) !== truths[i])) return stopShortOf(at)
    // A step that waits for a stage of an election is not about its winner.
    if (last.action.kind === 'wait' && events.some(({ kind }) => kind === 'election')) return stopShortOf(at)
    if (events.some(isWork)) busyAt = at
    if (events.some((event) => event.kind === 'sent' && event.type === 'MsgHeartbeat')) heartbeats.push(at)
  }
  // Just before a round of heartbeats, none hangs in the air.
  const calmAt = heartbeats.find((at) => at >= busyAt + SETTLE.tail) ?? busyAt + SETTLE.quiet
  return Math.max(start, Math.min(limit, calmAt - 2 * STEP_GAP_MICROS))
}

/**
 * Returns whether item `index` is a `# fails` line that would block a later `wait until`, as in the next step.
 * Waiting for its timeout would play what that step awaits under the wrong caption.
 */
export function isLeftPending(items: readonly PlaythroughItem[], index: number): boolean {
  const item = items[index]
  if (item?.kind !== 'line' || !item.fails || item.action.kind !== 'lab' || item.text.endsWith('&'))
    return false
  for (let i = index + 1; i < items.length; i++) {
    const next = items[i]
    // Directly above a `wait until`, any command runs in the background.
    if (next?.kind === 'line' && (takesTime(next) || needsReplies(next)))
      return i > index + 1 && next.text.startsWith('wait until ')
  }
  return false
}

/** Returns whether a command that was left waiting must end before this line: an action, or a check of a result. */
export function needsReplies(line: ParsedStoryLine): boolean {
  const { kind } = line.action
  return kind === 'check' ? TESTS_RESULT.test(line.text) : kind !== 'at' && isAction(line)
}

/** Returns the time just before an `at` line, or null for any other line. */
export function findTimeBefore(line: ParsedStoryLine | undefined): SimMicros | null {
  return line?.action.kind === 'at' ? line.action.pos.at - STEP_GAP_MICROS : null
}

/**
 * Returns whether an event keeps the cluster from counting as settled. This list is frozen. It must not follow the
 * milestone table, which may change with the pacing (docs/decisions/runs.md).
 */
function isWork(event: TraceEvent): boolean {
  if (event.kind === 'received') return !event.type.startsWith('MsgHeartbeat')
  return ['campaign', 'started', 'stopped', 'synced', 'applied', 'rows-compacted', 'db-committed'].includes(
    event.kind,
  )
}

function listLines(items: readonly PlaythroughItem[]): readonly ParsedStoryLine[] {
  return items.filter((item) => item.kind === 'line')
}

export function takesTime({ action }: ParsedStoryLine): boolean {
  return ['lab', 'wait', 'at'].includes(action.kind)
}

function isTimedWait({ text }: ParsedStoryLine): boolean {
  return /^(wait|at)\s+\S+$/.test(text)
}

function isAction(line: ParsedStoryLine): boolean {
  return takesTime(line) && !isTimedWait(line) && !line.text.startsWith('wait')
}
