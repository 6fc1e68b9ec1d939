import { wasDefaultRelease } from '../migrations/default-releases.ts'
import type { Pos } from '../model/position.ts'
import type { ClusterConfig } from '../model/recording/config.ts'
import type { ShareLinkFingerprint } from '../model/recording/link-fingerprint.ts'
import type { Recording } from '../model/recording/recording.ts'
import { formatClusterSetting } from '../model/recording/settings.ts'
import { defaultPatchRelease, minorVersionOf, type EtcdRelease } from '../model/releases/release-name.ts'
import type { StoryCondition } from './conditions/parse-condition.ts'
import type { StoryConditionAst } from './conditions/syntax.ts'
import type { StoryProse } from './page/page.ts'
import type { ExerciseButton } from './page/story-layers.ts'

export interface StoryExercise {
  /** The parts of all goals, in order. */
  readonly goals: readonly GoalText[]
  readonly hints: readonly StoryProse[]
  readonly free: readonly string[]
  /** The buttons offered while the exercise draws only some layers. */
  readonly buttons: readonly ExerciseButton[]
  /** The optional controls that its solutions use, or null if it has no solution. */
  readonly controls: readonly ExerciseControl[] | null
  /** The explanation of each dead end. */
  readonly deadEnds: readonly StoryProse[]
  readonly solved: readonly StoryProse[]
  /** The position at which the user takes over. */
  readonly begins: Pos
  /** The run of the first `lab solution` up to its success, if it was asked for. A figure plays it for *Show me*. */
  readonly solution?: { readonly recording: Recording; readonly ends: Pos }
}

/** A button of the action bar, or the panels with the console. */
export type ExerciseControl = 'write' | 'read' | 'add' | 'partition' | 'console'

/** A near miss that ends with a `check`, and the paragraph to show while its condition holds. */
export interface DeadEndOutline {
  readonly line: number
  readonly condition: StoryCondition
  readonly prose: StoryProse
}

/** A line scheduled with `after` that is due at this position of an exercise. */
export interface DueScriptLine {
  readonly pos: Pos
  readonly text: string
}

/** A goal's condition as written, such as `n4 leads`, and its syntax tree for translation. */
export interface GoalText {
  readonly text: string
  readonly syntax: StoryConditionAst
  /** The author's own words for the goal that this condition is a part of. */
  readonly label?: string
}

/**
 * Returns the goals as a student sees them. The conditions with one label are one item, which is reached when all of them
 * are. A condition that two goals share is listed once, for the later goal.
 */
export function listGoalItems(
  goals: readonly GoalText[],
  format: (goal: GoalText) => string,
  reached: readonly boolean[] = [],
): readonly { readonly text: string; readonly isReached: boolean }[] {
  const items = new Map<string, boolean>()
  for (const [i, goal] of goals.entries()) {
    const text = goal.label ?? format(goal)
    const isRestReached = goal.label === undefined || items.get(text) !== false
    items.delete(text)
    items.set(text, isRestReached && reached[i] === true)
  }
  return [...items].map(([text, isReached]) => ({ text, isReached }))
}

/** The run in a submission link. */
export interface SubmittedRun {
  readonly recording: Recording
  /** The position up to which it is graded. */
  readonly until: Pos
  /** The fingerprint that the link gives for its position `at`, if any. */
  readonly expect?: { readonly at: Pos; readonly fingerprint: ShareLinkFingerprint }
}

/** The grade of a submission link. */
export interface SubmissionGrade extends ExerciseGrade {
  /** Whether the replay contradicts the link's fingerprint. That has no effect on the other fields. */
  readonly replayDiffers: boolean
}

/** The result of grading a user's run of an exercise. */
export interface ExerciseGrade {
  readonly title: string
  /** With `begins`, copied from the exercise. */
  readonly goals: readonly GoalText[]
  readonly begins: Pos
  /** The number of inputs in the run that belong to the exercise's setup. */
  readonly given: number
  readonly solved: boolean
  /**
   * Whether the run reaches the goal after an election timer has fired, in an exercise whose timers are off. Runs from before
   * `manualElections` can. Such a run is not `solved`, because the student may not have chosen the leader.
   */
  readonly isSolvedByTimer: boolean
  /** The position at which the goal was met, or null. */
  readonly at: Pos | null
  /** The number of requests and faults that the user issued between the setup and solving the exercise. */
  readonly actions: number
  /**
   * How many of those were made during playback, at an arbitrary microsecond. Any other has a time that many users get, by
   * acting while paused, stepping to an event or waiting for a round duration.
   */
  readonly freelyTimedActions: number
  /**
   * Reasons that the run does not count: settings changed without being `free`, or `start`, `seed`, `cover` or `after`
   * for a broken rule.
   */
  readonly differs: readonly string[]
  /** For each goal, whether it held at the end of the run. */
  readonly parts: readonly boolean[]
  /**
   * The first position at which the most goals were earned at once. Unless the run solves the exercise, a goal is not
   * earned if it held from the start, or if the user did nothing. Null for a run that does not count.
   */
  readonly closest: { readonly pos: Pos; readonly parts: readonly boolean[] } | null
}

/** Returns the release that would take the place of `release` if its run were started today. */
function toTodaysRelease(release: EtcdRelease): EtcdRelease {
  return wasDefaultRelease(release) ? defaultPatchRelease(minorVersionOf(release)) : release
}

/**
 * Returns the settings that an attempt has of its own, with which its exercise must be set up again: the `free` ones that the
 * student has changed, and the release if the attempt was made when that was the default.
 */
export function listAttemptSettings(
  attempt: ClusterConfig,
  exercise: ClusterConfig,
  free: readonly string[],
): Readonly<Record<string, string>> {
  const keys = toTodaysRelease(attempt.release) === exercise.release ? ['release', ...free] : free
  return Object.fromEntries(
    keys
      .map((key) => [key, formatClusterSetting(attempt, key)] as const)
      .filter(([key, value]) => value !== formatClusterSetting(exercise, key)),
  )
}

/**
 * Returns whether `run` starts with all the inputs of `start`, at the same positions. It ignores `inLine`, which only captions
 * read, and a change of the default release.
 */
export function recordingStartsWith(run: Recording, start: Recording): boolean {
  const serialize = ({ inputs }: Recording): string =>
    JSON.stringify(inputs.slice(0, start.inputs.length), (key, value: unknown) =>
      key === 'inLine' ? undefined : key === 'release' ? toTodaysRelease(value as EtcdRelease) : value,
    )
  return serialize(run) === serialize(start)
}

/**
 * Returns whether a run evades an exercise's setup. It has an action before the exercise began, which would prevent the failure
 * rather than fix it, or a `take-over` input, which would reset the task's timers.
 */
export function evadesExerciseSetup(run: Recording, start: Recording, begins: Pos): boolean {
  const own = run.inputs.slice(start.inputs.length)
  return (own[0]?.pos.at ?? Infinity) < begins.at || own.some(({ input }) => input.kind === 'take-over')
}
