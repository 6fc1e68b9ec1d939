import { ok, err, type Result } from '../../base/result.ts'
import { comparePos, START_POS, type Pos } from '../../model/position.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import { isSameLinkFingerprint } from '../../model/recording/link-fingerprint.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import { ExerciseGoalTracker } from './goal-tracker.ts'
import { formatStoryError } from '../../story/page/page.ts'
import {
  evadesExerciseSetup,
  listAttemptSettings,
  recordingStartsWith,
  type ExerciseGrade,
  type SubmissionGrade,
  type SubmittedRun,
} from '../../story/exercise.ts'
import { RecordingPlayer } from '../cluster/player.ts'
import { WorkBudget, WorkBudgetExceededError } from './budget.ts'
import { ExerciseGoalReplayer, USER_RUN_LIMITS } from './goal-replayer.ts'
import { parseStory, playParsedStory, playStory } from './play-story.ts'
import { computeSimFingerprint } from './sim-fingerprint.ts'

/** Grades the run in a submitted link. If `run` is null, grades the untouched start of the exercise. */
export function gradeExerciseAttempt(text: string, run: SubmittedRun | null): Result<SubmissionGrade> {
  const grade = run === null ? gradeUntouchedStart(text) : gradeExerciseRun(text, run.recording, run.until)
  if (!grade.ok) return grade
  return ok({ ...grade.value, replayDiffers: run !== null && contradictsFingerprint(run, grade.value) })
}

/** Returns whether a run's replay differs from its link's fingerprint. False if that is beyond the work budget. */
function contradictsFingerprint({ recording, expect }: SubmittedRun, grade: ExerciseGrade): boolean {
  if (expect === undefined) return false
  if (expect.fingerprint.wasSolved === true && !grade.solved && !grade.isSolvedByTimer) return true
  const player = RecordingPlayer.start(recording)
  const budget = new WorkBudget(USER_RUN_LIMITS)
  try {
    for (
      let next = player.nextPos();
      next !== null && comparePos(next, expect.at) <= 0;
      next = player.nextPos()
    )
      if (player.step() === null) budget.spend(player.sim)
      else budget.spendLine(player.sim)
  } catch (error) {
    if (error instanceof WorkBudgetExceededError) return false
    throw error
  }
  return !isSameLinkFingerprint(expect.fingerprint, computeSimFingerprint(player.sim))
}

function gradeUntouchedStart(text: string): Result<ExerciseGrade> {
  const played = playStory(text, { seed: 1 })
  if (!played.ok) return err(formatStoryError(played.error))
  const [start] = played.value.runs
  return start === undefined
    ? err('this story has no goal')
    : gradeExerciseRun(text, start.recording, START_POS)
}

type PlayedSetup = ReturnType<typeof playParsedStory>

/**
 * The setups that were played last, by text, seed and settings. Unless each student has a table of their own, a class's
 * submissions start from the same few.
 */
const playedSetups = new Map<string, PlayedSetup>()
const MAX_PLAYED_SETUPS = 4

function playSetup(
  text: string,
  story: Parameters<typeof playParsedStory>[0],
  seed: number,
  settings: Readonly<Record<string, string>>,
): PlayedSetup {
  const key = JSON.stringify([text, seed, settings])
  const played = playedSetups.get(key) ?? playParsedStory(story, { seed, settings })
  playedSetups.delete(key)
  playedSetups.set(key, played)
  for (const old of [...playedSetups.keys()].slice(0, -MAX_PLAYED_SETUPS)) playedSetups.delete(old)
  return played
}

/**
 * Grades a run, up to `until`, against the exercise in `text`, which is set up with the run's own release and free settings.
 * Any seed counts unless the page sets one. Returns an error if the page is invalid or has no goal, or if the run exceeds the step budget.
 */
export function gradeExerciseRun(text: string, recording: Recording, until: Pos): Result<ExerciseGrade> {
  const opened = parseStory(text)
  if (!opened.ok) return err(formatStoryError(opened.error))
  const { outline } = opened.value
  const { seed, config, inputs } = recording
  const given = playSetup(text, opened.value, seed, {})
  const exercise = (given.ok ? given.value.runs[0]?.recording.config : undefined) ?? config
  const hasOwnTimers = exercise.manualElections === true && config.manualElections !== true
  const played = playSetup(text, opened.value, seed, {
    ...listAttemptSettings(config, exercise, outline.freeSettings),
    ...(hasOwnTimers && { manualElections: 'false' }),
  })
  if (!played.ok) return err(formatStoryError(played.error.fault))
  const { task, runs, title } = played.value
  const start = runs[0]?.recording
  if (task === null || start === undefined) return err('this story has no goal')
  const differs = differences(config, start.config)
  if (!recordingStartsWith(recording, start)) differs.push('start')
  if (outline.seed !== null && seed !== outline.seed) differs.push('seed')
  const { goals, begins } = task
  if (differs.length === 0 && evadesExerciseSetup(recording, start, begins)) differs.push('start')
  try {
    const watch =
      differs.length > 0
        ? null
        : new ExerciseGoalReplayer(recording, begins, new ExerciseGoalTracker(outline), outline)
    const solvedAt = watch?.solvedAt(until) ?? null
    const own = inputs
      .slice(0, solvedAt === null ? undefined : watch?.inputsDone)
      .filter(
        (_, index) =>
          index >= start.inputs.length && watch?.scheduledActions.inputIndexes.has(index) !== true,
      )
    if (own.some(({ pos }) => pos.at > (watch?.missing?.pos.at ?? Infinity))) differs.push('after')
    const reachesGoal = differs.length === 0 && solvedAt !== null
    const isSolvedByTimer = reachesGoal && hasOwnTimers && watch?.hasTimerFired === true
    const at = reachesGoal && !isSolvedByTimer ? solvedAt : null
    const actions = own.length
    const { parts = [], closest = null } = (differs.length > 0 ? null : watch) ?? {}
    const between = new Set([...(watch?.inputsBetweenEvents ?? [])].map((index) => inputs[index]))
    const isUntouched = actions === 0 && at === null
    return ok({
      title,
      goals,
      begins,
      given: start.inputs.length,
      solved: at !== null,
      isSolvedByTimer,
      at,
      actions,
      freelyTimedActions: own.filter((one) => between.has(one) && !isRoundTime(one, own, begins)).length,
      differs,
      parts,
      closest: closest && isUntouched ? { pos: begins, parts: goals.map(() => false) } : closest,
    })
  } catch (error) {
    if (error instanceof WorkBudgetExceededError) return err('this run is too long to grade')
    throw error
  }
}

/** Scripts and the console wait for multiples of this. */
const ROUND_MICROS = 10_000

/** Returns whether an action came a round time after the start of the run, of the exercise or of the action before it. */
function isRoundTime({ pos }: RecordedInput, actions: readonly RecordedInput[], begins: Pos): boolean {
  const previous = actions.findLast((one) => one.pos.at < pos.at)?.pos ?? begins
  return [START_POS, begins, previous].some(({ at }) => (pos.at - at) % ROUND_MICROS === 0)
}

function differences(one: ClusterConfig, other: ClusterConfig): string[] {
  const keys = new Set([...Object.keys(one), ...Object.keys(other)]) as ReadonlySet<keyof ClusterConfig>
  return [...keys].filter((key) => JSON.stringify(one[key]) !== JSON.stringify(other[key]))
}
