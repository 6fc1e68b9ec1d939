import type { Lang } from '../base/lang.ts'
import type { Pos } from '../model/position.ts'
import type { TimeStretch } from '../model/panels/sequence.ts'
import type { Recording } from '../model/recording/recording.ts'
import type { CaptionValues } from './caption-value.ts'
import type { HighlightTarget } from './highlight-target.ts'
import type { StoryProse } from './page/page.ts'
import type { RecordedSession } from './recorded-session.ts'
import type { StorySideViewSpec } from './page/side-view.ts'
import type { CaptionLayers, RequestButton } from './page/story-layers.ts'
import type { StoryConditionAst } from './conditions/subject.ts'
import type { ReplyStatus } from '../model/events/clients.ts'
import type { Name } from '../model/name.ts'

/** The result of playing a story, as plain data: its recorded runs, and its captions with their positions in them. */
export interface PlayedStory {
  readonly title: string
  readonly lang: Lang
  readonly next: readonly string[]
  /** The seed with which the story was played. */
  readonly seed: number
  readonly runs: readonly PlayedStoryRun[]
  readonly steps: readonly StoryStep[]
  /** The paragraphs under the page's final heading, shown after the last step and filled in with its values. */
  readonly summary: readonly StoryProse[]
  /** The exercise to solve, or null for a story that is only watched. */
  readonly task: StoryExercise | null
  /** Set if the story replays a session of real programs, which cannot react to the reader. */
  readonly session?: Pick<RecordedSession, 'programs' | 'commands'>
  /** Set if these are the introductory steps of an exercise, which follows them. */
  readonly beforeTask?: true
}

export interface PlayedStoryRun {
  readonly recording: Recording
  readonly lines: readonly PlayedScriptLine[]
}

export interface PlayedScriptLine {
  readonly text: string
  /** The line number in the page. */
  readonly line: number
  /** The output that a terminal would show for the line. */
  readonly printed: string
  /** The position at which the line started; `to` is where it ended. */
  readonly from: Pos
  readonly to: Pos
}

/** A story caption, with the run and position that it describes. */
export interface PlayedStoryCaption extends CaptionLayers {
  /** The source line number of the caption's first paragraph. */
  readonly line: number
  /** The index into the story's `runs`. */
  readonly run: number
  readonly pos: Pos
  readonly headline: StoryProse
  readonly note: StoryProse | null
  /** Additional paragraphs, for reading only. */
  readonly more: readonly StoryProse[]
  /** The value of each placeholder, keyed by the text in braces. Null if the run has no value for it. */
  readonly values: CaptionValues
  readonly highlights: readonly HighlightTarget[]
  readonly sideView: StorySideViewSpec
  /** The earliest position on the way here at which the previous caption may be false. Null if this run had none. */
  readonly previousExpiresAt: Pos | null
  /** In a recorded session, the stretches of the way here that are fast-forwarded, in order. */
  readonly idle?: readonly TimeStretch[]
  /** The comparison run, present from a `lab beside` block to the end of this run. Otherwise null. */
  readonly beside: SideBySideRun | null
  /** The conditions that were checked on the way to this caption. All of them held. */
  readonly checks: readonly string[]
}

export interface StoryStep extends PlayedStoryCaption {
  readonly chapter: StoryProse | null
  /** The answers to this step's quiz question. Empty if it has none. */
  readonly answers: readonly StoryBranch[]
  /** Follow-up questions that the user can explore. */
  readonly asides: readonly StoryBranch[]
}

export interface StoryBranch {
  readonly line: number
  readonly prose: StoryProse
  readonly right: boolean | null
  /** The branch's captions. Empty if the main story continues with this answer. */
  readonly captions: readonly PlayedStoryCaption[]
}

export interface StoryExercise {
  /** The parts of all goals, in order. */
  readonly goals: readonly GoalText[]
  readonly hints: readonly StoryProse[]
  readonly free: readonly string[]
  /** The requests offered as buttons while the exercise draws only some layers. */
  readonly buttons: readonly RequestButton[]
  readonly solved: readonly StoryProse[]
  /** The position at which the user takes over. */
  readonly begins: Pos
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
  /** The position at which the goal was met, or null. */
  readonly at: Pos | null
  /** The number of requests and faults that the user issued between the setup and solving the exercise. */
  readonly actions: number
  /**
   * Reasons that the run does not count: settings changed without being `free`, or `start`, `seed`, `cover` or `after`
   * for a broken rule.
   */
  readonly differs: readonly string[]
  /** For each goal, whether it held at the end of the run. */
  readonly parts: readonly boolean[]
  /** The first position at which the most goals held at once. Null for a run that does not count. */
  readonly closest: { readonly pos: Pos; readonly parts: readonly boolean[] } | null
}

/** Returns whether `run` starts with all the inputs of `start`, at the same positions. */
export function recordingStartsWith(run: Recording, start: Recording): boolean {
  return JSON.stringify(run.inputs.slice(0, start.inputs.length)) === JSON.stringify(start.inputs)
}

/** Returns whether the user acted before the exercise began, which would prevent the failure rather than fix it. */
export function actedBeforeExerciseStart(run: Recording, start: Recording, begins: Pos): boolean {
  return (run.inputs[start.inputs.length]?.pos.at ?? Infinity) < begins.at
}

/**
 * Returns the part of a story that contains the given step. An exercise is the last step; the steps before it form a
 * story of their own.
 */
export function storyPartContainingStep(story: PlayedStory, stepIndex: number): PlayedStory {
  const { task, steps } = story
  if (task === null || steps.length === 1) return story
  return stepIndex >= steps.length - 1
    ? { ...story, steps: steps.slice(-1) }
    : { ...story, task: null, steps: steps.slice(0, -1), beforeTask: true }
}

/** Returns all captions of a story in order: each step, followed by those of its answers and follow-up questions. */
export function allStoryCaptions({ steps }: PlayedStory): readonly PlayedStoryCaption[] {
  return steps.flatMap((step) => [
    step,
    ...[...step.answers, ...step.asides].flatMap(({ captions }) => captions),
  ])
}

/**
 * For each story, the real etcd releases on which every client command has the same outcome.
 * `npm run test:conformance -- scenes` verifies this.
 */
export const VERIFIED_RELEASES_BY_STORY: Readonly<Record<string, readonly string[]>> = {
  learner: ['3.7.4'],
  'lease-failover': ['3.7.4'],
  'stale-reads': ['3.7.4'],
  'replace-member': ['3.7.4'],
  'single-server': ['3.7.4'],
  'second-member': ['3.7.4'],
  'two-data-centers': ['3.7.4'],
  'stale-data-dir': ['3.7.4'],
}

/** A pair of values: one from the story's main run and one from its comparison run. */
export type ComparedValuePair<T> = readonly [own: T, beside: T]

/** A comparison run at one story step: the same actions at the same times, in a cluster with different settings. */
export interface SideBySideRun {
  readonly recording: Recording
  /** The names of the settings that differ. */
  readonly keys: readonly string[]
  /** The resulting differences so far, most significant first. */
  readonly differences: readonly RunDifference[]
  /** Whether each run has violated an invariant so far. */
  readonly violated: ComparedValuePair<boolean>
}

export type RunDifference =
  | {
      readonly kind: 'client-outcome'
      readonly client: Name
      readonly command: string
      readonly is: ComparedValuePair<ClientOutput>
    }
  /** A key's value differs, considering only the members that are up in both runs. */
  | {
      readonly kind: 'key'
      readonly key: string
      readonly is: ComparedValuePair<readonly MembersWithValue[]>
    }
  | { readonly kind: 'down'; readonly is: ComparedValuePair<readonly Name[]> }
  | {
      readonly kind: 'leads'
      readonly is: ComparedValuePair<readonly { readonly name: Name; readonly term: number }[]>
    }

/** The response that a client has received so far. */
export interface ClientOutput {
  readonly status: 'waiting' | ReplyStatus
  /** The response or error text. For a watch, each event so far, as its value or `DELETE`. */
  readonly lines: readonly string[]
  /** Whether the client is waiting for watch events rather than for a response. */
  readonly listens: boolean
}

/** The members that hold a given value for a key. A null value means that they lack the key. */
export interface MembersWithValue {
  readonly members: readonly Name[]
  readonly value: string | null
}
