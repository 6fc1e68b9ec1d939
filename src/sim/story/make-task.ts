import { ok, refuse, type Result } from '../../base/result.ts'
import { isByHand } from '../../model/input/by-hand.ts'
import { newMembersOf } from '../../model/input/input-parse.ts'
import { comparePos, endOf, START, type Pos, type SimMicros } from '../../model/position.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import { parseCondition, type Condition } from '../../model/story/condition.ts'
import type { StoryNow } from '../../model/story/now.ts'
import {
  linesTyped,
  type OfferedGoal,
  type TaskOffer,
  type TaskScript,
  type TaskWish,
  type Way,
} from '../../model/story/own-task.ts'
import { BrokenStory, faultText } from '../../model/story/page.ts'
import { recordedLine } from '../../model/story/recorded-line.ts'
import { taskGoals } from '../../model/story/task-goals.ts'
import { clusterLines, inputLines, taskPage } from '../../model/story/write-page.ts'
import { Player } from '../cluster/player.ts'
import { Budget, BudgetSpent } from './budget.ts'
import { GoalWatch, type Aim } from './goal-watch.ts'
import { playRoute } from './play-route.ts'
import { alertOf, openStory } from './play-story.ts'
import { firstRinging } from './until-it-rings.ts'
import { wayOf } from './way-of.ts'

/** A fault has so long to show before the task begins: a solution that came sooner is put off. */
const TO_SHOW: SimMicros = 3_000_000
/** So long after its last action a solution may still reach a goal. What comes within that time without any is no goal. */
const TO_WORK: SimMicros = 15_000_000

/**
 * What task a run makes. One is made only where its page has been played, and the solution on that page has reached the goal.
 * Refuses a cluster that no page can begin with, and a run that costs more than a story may.
 */
export function makeTask(wish: TaskWish): Result<TaskOffer> {
  return withinBudget(() => offerOf(wish))
}

/** The first solution on a page: its run, and how it goes. null where the page has none. */
export function solutionOf(
  text: string,
  seed: number,
): Result<{ readonly recording: Recording; readonly way: Way } | null> {
  const opened = openStory(text)
  if (!opened.ok) return refuse(faultText(opened.error))
  const { page, outline } = opened.value
  const route = outline.routes.find(({ role }) => role === 'solution')
  if (route === undefined) return ok(null)
  return withinBudget(() => {
    const how = { seed: outline.seed ?? seed, budget: new Budget() }
    const { recording, begun, ends } = playRoute(outline, route, alertOf(page), how)
    // It has been played with what others do, at moments of its own.
    return ok({ recording, way: wayOf({ ...outline, later: [] }, recording, begun.inputs, begun.pos, ends) })
  })
}

/** The Inputs that do something in a run, each with its very step: one that was made senseless by taking back another is no line of a page. */
export function sensible(recording: Recording): Recording {
  const player = Player.start(recording)
  const budget = new Budget()
  const inputs: RecordedInput[] = []
  const { sim } = player
  while (player.inputsDone < recording.inputs.length) {
    const { length } = sim.trace
    const input = player.step()
    if (input !== null && sim.trace.length > length)
      inputs.push({ pos: { ...sim.pos, seq: sim.pos.seq - 1 }, input })
    budget.spend(sim)
  }
  return { ...recording, inputs }
}

export function withinBudget<T>(work: () => Result<T>): Result<T> {
  try {
    return work()
  } catch (error) {
    if (error instanceof BrokenStory) return refuse(faultText(error.fault))
    if (error instanceof BudgetSpent) return refuse(error.message)
    throw error
  }
}

function offerOf(wish: TaskWish): Result<TaskOffer> {
  const { recording, cut } = wish
  const cluster = clusterLines(recording)
  if (!cluster.ok) return cluster
  const start = sensible({ ...recording, inputs: recording.inputs.slice(0, cut) })
  const own = recording.inputs.slice(cut)
  const shown = endOf((start.inputs.at(-1)?.pos.at ?? 0) + TO_SHOW)
  const rings = wish.waitsForAlert ? ringingIn(start, shown) : null
  const first = own[0]?.pos ?? shown
  const begins = rings?.pos ?? (comparePos(first, shown) > 0 ? first : shown)
  const run = sensible({ ...start, inputs: [...start.inputs, ...movedTo(begins, own)] })
  const solution = run.inputs.slice(start.inputs.length)
  const { goals, reached } = goalsIn(
    start,
    run,
    begins,
    comparePos(first, begins) === 0 ? null : { recording, first },
  )
  const offered = goals.filter(({ is }) => is === 'reached')
  const goal = offered.find(({ condition }) => condition === wish.goal) ?? offered[0]
  const ends = goal === undefined ? undefined : reached.get(goal.condition)
  const needed = solution.filter(({ pos }) => ends === undefined || comparePos(pos, ends) < 0)
  const alerts = rings?.alerts ?? []
  const offer = { begins, alerts, goals, canCover: needed.every(({ input }) => isByHand(input)) }
  if (goal === undefined || ends === undefined) return ok({ ...offer, made: null })
  const script: TaskScript = {
    beginning: [...cluster.value, ...inputLines(start.inputs), recordedLine(begins)],
    goal: goal.condition,
    solution: [...inputLines(needed), recordedLine(ends)],
    alert: alerts.find((name) => name === wish.alert) ?? alerts[0] ?? null,
    covered: wish.covered && offer.canCover,
  }
  const page = taskPage(script, {
    lang: 'en',
    title: 'Task',
    assignment: 'Solve it.',
    words: '',
    travels: true,
    figures: null,
  })
  const proof = solutionOf(page, recording.seed)
  if (!proof.ok) return proof
  if (proof.value?.way.solved == null) return ok({ ...offer, made: null })
  // The page has what he did, and not what he typed for it.
  const { way } = proof.value
  const broke = recording.inputs[cut - 1]?.pos ?? START
  const lines = linesTyped(recording, { ...broke, seq: broke.seq + 1 }, endOf(first.at + way.took))
  return ok({ ...offer, made: { script, way: { ...way, lines } } })
}

/** The same actions with the same time between them, the first of them at `begins`. */
function movedTo(begins: Pos, inputs: readonly RecordedInput[]): readonly RecordedInput[] {
  const first = inputs[0]?.pos ?? begins
  if (comparePos(first, begins) === 0) return inputs
  return inputs.map(({ pos, input }) => ({ pos: endOf(pos.at - first.at + begins.at + 1), input }))
}

/** The last answer is kept: it takes minutes of the cluster's time, and an author asks again with every click. */
let rung: { readonly of: string; readonly rings: ReturnType<typeof ringingIn> } | null = null

function ringingIn(
  start: Recording,
  from: Pos,
): { readonly pos: Pos; readonly alerts: readonly string[] } | null {
  const of = JSON.stringify(start)
  if (rung?.of === of) return rung.rings
  const player = Player.start(start)
  const budget = new Budget()
  player.runTo(from, (sim) => budget.spend(sim))
  // What a story cannot wait for does not ring for it.
  const waited = withinBudget(() => ok(firstRinging(player.sim, null, (sim) => budget.spend(sim))))
  const found = waited.ok ? waited.value : null
  rung = { of, rings: found === null ? null : { pos: endOf(found.at), alerts: found.alerts } }
  return rung.rings
}

/** `start`: the run in which nobody does anything. `seen`: the author's as he saw it, where `run` has put his solution off. `reached`: where `run` comes to each goal. */
function goalsIn(
  start: Recording,
  run: Recording,
  begins: Pos,
  seen: { readonly recording: Recording; readonly first: Pos } | null,
) {
  const members = run.inputs.reduce(
    (names, { input }) => [...new Set([...names, ...newMembersOf(input, names)])],
    run.config.initialCluster.map(({ name }) => name),
  )
  const all = taskGoals(members).map((goal) => ({ ...goal, parsed: parseCondition(goal.condition) }))
  // Only for `awaited` is it worth waiting long.
  const firsts = (
    recording: Recording,
    conditions: readonly Condition[],
    awaited = conditions,
    from = begins,
  ): Firsts => {
    const aim = new Firsts(conditions)
    const last = Math.max(from.at, recording.inputs.at(-1)?.pos.at ?? 0)
    const watch = new GoalWatch(recording, from, aim)
    watch.solvedAt(endOf(last + TO_SHOW))
    if (awaited.some(({ text }) => !aim.reached.has(text) && !aim.already.has(text)))
      watch.solvedAt(endOf(last + TO_WORK))
    return aim
  }
  const conditions = all.map(({ parsed }) => parsed)
  const { reached, already } = firsts(
    run,
    conditions,
    all.flatMap(({ usual, parsed }) => (usual ? [parsed] : [])),
  )
  const won = conditions.filter(({ text }) => reached.has(text))
  const idle = won.length === 0 ? reached : firsts(start, won).reached
  const goals = all.map(({ parsed, ...goal }): OfferedGoal => {
    const pos = reached.get(parsed.text)
    const is = already.has(parsed.text)
      ? 'true already'
      : pos === undefined
        ? 'not reached'
        : idle.has(parsed.text)
          ? 'comes by itself'
          : 'reached'
    // An old write that was answered says nothing of now.
    const isUntried = is !== 'reached' && run.config.workload === 0 && parsed.text.startsWith('writes ')
    if (isUntried) return { ...goal, zh: parsed.zh, is: 'nobody writes', after: 0 }
    return { ...goal, zh: parsed.zh, is, after: is === 'reached' ? (pos?.at ?? 0) - begins.at : 0 }
  })
  // An election that is put off may have another winner: he is not offered a leader whom he never saw.
  const leads = won.filter(({ text }) => /^n\d+ leads$/.test(text))
  const his =
    seen === null || leads.length === 0 ? reached : firsts(seen.recording, leads, [], seen.first).reached
  const isStrange = (goal: string): boolean => leads.some(({ text }) => text === goal) && !his.has(goal)
  return {
    goals: goals.filter(({ usual, is, condition }) => usual || (is === 'reached' && !isStrange(condition))),
    reached,
  }
}

/** Where each of several conditions comes true for the first time. */
class Firsts implements Aim {
  readonly parts = []
  readonly reached = new Map<string, Pos>()
  /** True where the task begins. */
  readonly already = new Set<string>()
  private hasBegun = false

  constructor(private open: readonly Condition[]) {}

  get areReached(): boolean {
    return this.open.length === 0
  }

  look(now: StoryNow): void {
    const come = this.open.filter(({ test }) => test(now))
    for (const { text } of come) {
      if (this.hasBegun) this.reached.set(text, now.m.pos)
      else this.already.add(text)
    }
    if (come.length > 0) this.open = this.open.filter((one) => !come.includes(one))
    this.hasBegun = true
  }
}
