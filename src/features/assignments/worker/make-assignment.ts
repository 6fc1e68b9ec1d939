import { ok, err, type Result } from '../../../base/result.ts'
import { memberNamesAddedByInput } from '../../../model/input/input-parse.ts'
import {
  comparePos,
  posAtEndOfInstant,
  START_POS,
  type Pos,
  type SimMicros,
} from '../../../model/position.ts'
import type { RecordedInput, Recording } from '../../../model/recording/recording.ts'
import { parseStoryCondition, type StoryCondition } from '../../../sim/story/condition.ts'
import type { StoryEvalContext } from '../../../model/story/eval-context.ts'
import {
  countTypedCommands,
  type AssignmentGoalCandidate,
  type AssignmentDraft,
  type AssignmentScript,
  type AssignmentOptions,
  type AssignmentSolutionSummary,
  type CustomGoalCandidate,
} from '../model/assignment.ts'
import { StorySyntaxError, formatStoryError } from '../../../model/story/page.ts'
import { formatRecordedInputLine } from '../../../model/story/recorded-line.ts'
import { ExerciseGoalTracker, goalConditions } from '../../../sim/story/goals.ts'
import { parseStoryLine } from '../../../sim/story/script-line.ts'
import { listAssignmentGoals, splitGoalSequence } from '../../../model/story/assignment-goals.ts'
import {
  clusterSetupScriptLines,
  inputsToScriptLines,
  formatAssignmentMarkdown,
} from '../model/write-page.ts'
import { RecordingPlayer } from '../../../sim/cluster/player.ts'
import { StoryWorkBudget, catchBudgetExceeded } from '../../../sim/story/budget.ts'
import { ExerciseGoalReplayer, type GoalEvaluator } from '../../../sim/story/goal-tracker.ts'
import { runStoryPlaythrough } from '../../../sim/story/run-playthrough.ts'
import { parseStory } from '../../../sim/story/play-story.ts'
import { summarizeAssignmentAttempt } from './summarize-attempt.ts'

/** Time allowed for a fault to take effect before the assignment begins. An earlier solution is delayed. */
const FAULT_SETTLE_MICROS: SimMicros = 3_000_000
/**
 * Time after its last action within which a solution may reach a goal. A condition that becomes true that soon with no
 * action is not a goal.
 */
const SOLUTION_GRACE_MICROS: SimMicros = 15_000_000

/**
 * Builds an assignment from a recorded run, verifying it by playing the generated page and its solution. Returns an
 * error if no page can express the cluster's config or the run exceeds the work budget.
 */
export function makeAssignment(options: AssignmentOptions): Result<AssignmentDraft> {
  return catchBudgetExceeded(() => buildOffer(options))
}

/** Plays a page's first solution and returns its recording and summary, or null if the page has none. */
export function playAssignmentSolution(
  text: string,
  seed: number,
): Result<{ readonly recording: Recording; readonly summary: AssignmentSolutionSummary } | null> {
  const opened = parseStory(text)
  if (!opened.ok) return err(formatStoryError(opened.error))
  const { outline } = opened.value
  const route = outline.routes.find(({ role }) => role === 'solution')
  if (route === undefined) return ok(null)
  return catchBudgetExceeded(() => {
    const playOptions = { seed: outline.seed ?? seed, budget: new StoryWorkBudget() }
    const { recording, begun, ends } = runStoryPlaythrough(outline, route, playOptions)
    // The recording already includes the scheduled `after` actions, at its own times.
    return ok({
      recording,
      summary: summarizeAssignmentAttempt(
        { ...outline, later: [] },
        recording,
        begun.inputs,
        begun.pos,
        ends,
      ),
    })
  })
}

/**
 * Removes inputs that had no effect, such as those invalidated by undoing another, and pins the rest to their exact
 * steps.
 */
export function dropNoOpInputs(recording: Recording): Recording {
  const player = RecordingPlayer.start(recording)
  const budget = new StoryWorkBudget()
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

function buildOffer(options: AssignmentOptions): Result<AssignmentDraft> {
  const { recording, setupLength } = options
  const cluster = clusterSetupScriptLines(recording)
  if (!cluster.ok) return cluster
  const start = dropNoOpInputs({ ...recording, inputs: recording.inputs.slice(0, setupLength) })
  const own = recording.inputs.slice(setupLength)
  const shown = posAtEndOfInstant((start.inputs.at(-1)?.pos.at ?? 0) + FAULT_SETTLE_MICROS)
  const first = own[0]?.pos ?? shown
  const begins = comparePos(first, shown) > 0 ? first : shown
  const run = dropNoOpInputs({ ...start, inputs: [...start.inputs, ...shiftInputs(begins, own)] })
  const solution = run.inputs.slice(start.inputs.length)
  const { goals, reached } = classifyGoals(
    start,
    run,
    begins,
    comparePos(first, begins) === 0 ? null : { recording, first },
  )
  const offered = goals.filter(({ is }) => is === 'reached')
  const typed = options.customGoal?.trim() ?? ''
  const customGoal = typed === '' ? null : classifyCustomGoal(typed, start, run, begins)
  const listed = offered.find(({ condition }) => condition === options.goal) ?? offered[0]
  const goal = customGoal === null ? listed?.condition : typed
  const ends =
    customGoal === null ? reached.get(goal ?? '') : customGoal.ok ? customGoal.value.pos : undefined
  const needed = solution.filter(({ pos }) => ends === undefined || comparePos(pos, ends) < 0)
  const offer = {
    begins,
    goals,
    customGoal,
  }
  if (goal === undefined || ends === undefined) return ok({ ...offer, result: null })
  const script: AssignmentScript = {
    beginning: [...cluster.value, ...inputsToScriptLines(start.inputs), formatRecordedInputLine(begins)],
    goal,
    solution: [...inputsToScriptLines(needed), formatRecordedInputLine(ends)],
  }
  const page = formatAssignmentMarkdown(script, {
    title: 'Task',
    assignment: 'Solve it.',
    description: '',
    includesSolution: true,
    stats: null,
  })
  const proof = playAssignmentSolution(page, recording.seed)
  if (!proof.ok) return proof
  if (proof.value?.summary.solved == null) return ok({ ...offer, result: null })
  // The page contains the author's actions but not the commands they typed, so take those from the recording.
  const { summary } = proof.value
  const broke = recording.inputs[setupLength - 1]?.pos ?? START_POS
  const lines = countTypedCommands(
    recording,
    { ...broke, seq: broke.seq + 1 },
    posAtEndOfInstant(first.at + summary.took),
  )
  return ok({ ...offer, result: { script, summary: { ...summary, lines } } })
}

/** Shifts inputs in time so that the first is at `begins`, keeping the intervals between them. */
function shiftInputs(begins: Pos, inputs: readonly RecordedInput[]): readonly RecordedInput[] {
  const first = inputs[0]?.pos ?? begins
  if (comparePos(first, begins) === 0) return inputs
  return inputs.map(({ pos, input }) => ({
    pos: posAtEndOfInstant(pos.at - first.at + begins.at + 1),
    input,
  }))
}

/**
 * Classifies the candidate goals. `start` is the run without the solution, and `seen` the author's original run if
 * `run` delays the solution. The returned `reached` has the position at which `run` meets each goal.
 */
function classifyGoals(
  start: Recording,
  run: Recording,
  begins: Pos,
  seen: { readonly recording: Recording; readonly first: Pos } | null,
) {
  const members = run.inputs.reduce(
    (names, { input }) => [...new Set([...names, ...memberNamesAddedByInput(input, names)])],
    run.config.initialCluster.map(({ name }) => name),
  )
  const all = listAssignmentGoals(members).map((goal) => ({
    ...goal,
    parsed: parseStoryCondition(goal.condition),
  }))
  // Finds when each condition first holds. Only the `awaited` ones justify the longer wait.
  const findFirstMatches = (
    recording: Recording,
    conditions: readonly StoryCondition[],
    awaited = conditions,
    from = begins,
  ): FirstMatches => {
    const matches = new FirstMatches(conditions)
    const last = Math.max(from.at, recording.inputs.at(-1)?.pos.at ?? 0)
    const watch = new ExerciseGoalReplayer(recording, from, matches)
    watch.solvedAt(posAtEndOfInstant(last + FAULT_SETTLE_MICROS))
    if (awaited.some(({ text }) => !matches.reached.has(text) && !matches.already.has(text)))
      watch.solvedAt(posAtEndOfInstant(last + SOLUTION_GRACE_MICROS))
    return matches
  }
  const conditions = all.map(({ parsed }) => parsed)
  const { reached, already } = findFirstMatches(
    run,
    conditions,
    all.flatMap(({ alwaysListed, parsed }) => (alwaysListed ? [parsed] : [])),
  )
  const won = conditions.filter(({ text }) => reached.has(text))
  const idle = won.length === 0 ? reached : findFirstMatches(start, won).reached
  const goals = all.map(({ parsed, ...goal }): AssignmentGoalCandidate => {
    const pos = reached.get(parsed.text)
    const is = already.has(parsed.text)
      ? 'true already'
      : pos === undefined
        ? 'not reached'
        : idle.has(parsed.text)
          ? 'comes by itself'
          : 'reached'
    // Without a workload, an old successful write says nothing about the current state.
    const isUntried = is !== 'reached' && run.config.workload === 0 && parsed.text.startsWith('writes ')
    if (isUntried) return { ...goal, syntax: parsed.syntax, is: 'nobody writes', after: 0 }
    return { ...goal, syntax: parsed.syntax, is, after: is === 'reached' ? (pos?.at ?? 0) - begins.at : 0 }
  })
  // A delayed election may have a different winner, so do not offer a leader that the author never saw.
  const leads = won.filter(({ text }) => /^n\d+ leads$/.test(text))
  const seenByAuthor =
    seen === null || leads.length === 0
      ? reached
      : findFirstMatches(seen.recording, leads, [], seen.first).reached
  const isUnseenLeader = (goal: string): boolean =>
    leads.some(({ text }) => text === goal) && !seenByAuthor.has(goal)
  return {
    goals: goals.filter(
      ({ alwaysListed, is, condition }) => alwaysListed || (is === 'reached' && !isUnseenLeader(condition)),
    ),
    reached,
  }
}

/**
 * Classifies a goal that the author typed, by the rules of a story's `goal` lines. `pos` is where `run` reaches it,
 * unless `start` does so too.
 */
function classifyCustomGoal(
  text: string,
  start: Recording,
  run: Recording,
  begins: Pos,
): Result<CustomGoalCandidate & { readonly pos?: Pos }> {
  try {
    const goals = splitGoalSequence(text).flatMap(
      (one) => parseStoryLine({ text: `goal ${one}`, line: 1 }) ?? [],
    )
    const conditions = goalConditions({ goals }).map((one) => ({ text: one.text, syntax: one.syntax }))
    const findSolved = (recording: Recording): Pos | null =>
      new ExerciseGoalReplayer(recording, begins, new ExerciseGoalTracker({ goals })).solvedAt(
        posAtEndOfInstant(Math.max(begins.at, recording.inputs.at(-1)?.pos.at ?? 0) + SOLUTION_GRACE_MICROS),
      )
    const pos = findSolved(run)
    if (pos === null) return ok({ conditions, is: 'not reached', after: 0 })
    if (findSolved(start) !== null) return ok({ conditions, is: 'comes by itself', after: 0 })
    return ok({ conditions, is: 'reached', after: pos.at - begins.at, pos })
  } catch (error) {
    if (error instanceof StorySyntaxError) return err(error.info.text)
    throw error
  }
}

/** Records the position at which each of several conditions first becomes true. */
class FirstMatches implements GoalEvaluator {
  readonly parts = []
  readonly reached = new Map<string, Pos>()
  /** Conditions that were already true when the assignment began. */
  readonly already = new Set<string>()
  private hasBegun = false

  constructor(private open: readonly StoryCondition[]) {}

  get areReached(): boolean {
    return this.open.length === 0
  }

  update(now: StoryEvalContext): void {
    const met = this.open.filter(({ test }) => test(now))
    for (const { text } of met) {
      if (this.hasBegun) this.reached.set(text, now.moment.pos)
      else this.already.add(text)
    }
    if (met.length > 0) this.open = this.open.filter((one) => !met.includes(one))
    this.hasBegun = true
  }
}
