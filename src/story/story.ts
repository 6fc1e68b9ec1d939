import type { Lang } from '../base/lang.ts'
import type { TraceEvent } from '../model/events/trace.ts'
import type { Emphasis } from '../model/frames/emphasis.ts'
import type { Pos } from '../model/position.ts'
import type { Beat } from '../model/steps/step.ts'
import type { TimeStretch } from '../model/panels/sequence.ts'
import type { Recording } from '../model/recording/recording.ts'
import type { CaptionValues } from './caption-value.ts'
import type { HighlightTarget } from './highlight-target.ts'
import type { MotionStop } from './page/motion.ts'
import type { StoryErrorInfo, StoryProse } from './page/page.ts'
import type { RecordedSession } from './recorded-session.ts'
import type { StorySideViewSpec } from './page/side-view.ts'
import type { CaptionLayers } from './page/story-layers.ts'
import type { StoryExercise } from './exercise.ts'
import type { SideBySideRun } from './comparison.ts'

/** The result of playing a story, as plain data: its recorded runs, and its captions with their positions in them. */
export interface PlayedStory {
  readonly title: string
  readonly lang: Lang
  readonly next: readonly string[]
  /** The version of the story format in which it was played, also if its text names none. */
  readonly version: number
  /** Set if the story plays despite this mistake, as one from before version 4 does. */
  readonly mistake?: StoryErrorInfo
  /** The seed with which the story was played. */
  readonly seed: number
  /** Set if that is not the first seed tried: the first one, and why it did not fit. */
  readonly skippedSeed?: StoryErrorInfo & { readonly seed: number }
  /** Lines that play, but probably not as their author meant. Set only if the story was verified. */
  readonly warnings?: readonly StoryErrorInfo[]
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
  readonly slider?: StorySlider
  /** Set if its views, emphasis and timing were chosen automatically. */
  readonly isPlain?: true
}

/** A story's slider. Every value has been played in advance, so that moving it only swaps the story. */
export interface StorySlider {
  /** The index of the option that the surrounding story shows. */
  readonly index: number
  /** For each value, the slider's label and the story, which has no `slider` itself. */
  readonly options: readonly { readonly value: string; readonly label: string; readonly story: PlayedStory }[]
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
  /** The result of its `spotlight` and `messages` lines, or in a plain story of its events. */
  readonly emphasis?: Partial<Emphasis>
  /** Set on the first caption of a `lab playground` run or a plain story, which plays from this position. */
  readonly begins?: Pos
  /** Set if the step ends within the hold at `pos`. */
  readonly stop?: MotionStop
  /** The event that *Why?* explains. */
  readonly why?: TraceEvent
  /** The stretches of the way here that are fast-forwarded, in order. */
  readonly idle?: readonly TimeStretch[]
  /** The real time for each part of a plain story's step. */
  readonly beats?: readonly Beat[]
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
  readonly followUps: readonly StoryBranch[]
}

export interface StoryBranch {
  readonly line: number
  readonly prose: StoryProse
  /** Whether this answer is correct. Null for a follow-up question. */
  readonly isCorrect: boolean | null
  /** The branch's captions. Empty if the main story continues with this answer. */
  readonly captions: readonly PlayedStoryCaption[]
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

/** Returns a story with its slider at an index, or unchanged if it has no such option. */
export function storyAtSliderIndex(story: PlayedStory, index: number | null): PlayedStory {
  const { options = [] } = story.slider ?? {}
  const option = options.find((_, i) => i === index)
  return option === undefined || index === null ? story : { ...option.story, slider: { index, options } }
}

/** Returns the story of each value of a story's slider, or else the story itself. */
export function listStoryVariants(story: PlayedStory): readonly PlayedStory[] {
  return story.slider?.options.map((option) => option.story) ?? [story]
}

/** Returns what an author should know about a verified story: its warnings, and any seed that was skipped. */
export function listAuthorNotes(story: PlayedStory): AuthorNotes {
  const variants = listStoryVariants(story)
  const warnings = new Map(variants.flatMap((one) => one.warnings ?? []).map((one) => [one.line, one]))
  const { seed, skippedSeed = null } = [story, ...variants].find((one) => one.skippedSeed) ?? story
  return { warnings: [...warnings.values()], seed, skippedSeed }
}

export interface AuthorNotes {
  readonly warnings: readonly StoryErrorInfo[]
  readonly seed: number
  readonly skippedSeed: NonNullable<PlayedStory['skippedSeed']> | null
}

/** Returns a story's **what-if**: the only follow-up question of its last step. Null if it has none. */
export function findWhatIf({ steps }: PlayedStory): StoryBranch | null {
  const { answers = [], followUps = [] } = steps.at(-1) ?? {}
  return answers.length === 0 && followUps.length === 1 ? (followUps[0] ?? null) : null
}

/** Returns all captions of a story in order: each step, followed by those of its answers and follow-up questions. */
export function allStoryCaptions({ steps }: PlayedStory): readonly PlayedStoryCaption[] {
  return steps.flatMap((step) => [
    step,
    ...[...step.answers, ...step.followUps].flatMap(({ captions }) => captions),
  ])
}

/**
 * For each story, the real etcd releases on which every client command has the same outcome.
 * `npx vitest run tests/conformance/scenes` verifies this.
 */
export const VERIFIED_RELEASES_BY_STORY: Readonly<Record<string, readonly string[]>> = {
  learner: ['3.7.5'],
  'lease-failover': ['3.7.5'],
  'replace-member': ['3.7.5'],
  'single-server': ['3.7.5'],
  'stale-data-dir': ['3.7.5'],
}
