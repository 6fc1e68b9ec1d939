import type { Lang } from '../../base/lang.ts'
import type { Pos } from '../position.ts'
import type { Recording } from '../recording/recording.ts'
import type { Beside } from './beside.ts'
import type { Facts } from './fact.ts'
import type { Lit } from './lit.ts'
import type { Prose } from './page.ts'
import type { ShownBeside } from './shown.ts'

/** A story that was played: what is said, and the moments of its runs that it is true of. Data only. */
export interface PlayedStory {
  readonly title: string
  readonly lang: Lang
  readonly next: readonly string[]
  /** It tells the story with these random numbers. */
  readonly seed: number
  readonly runs: readonly PlayedRun[]
  readonly stops: readonly PlayedStop[]
  /** What is to be reached in an exercise; null for a story that is told. */
  readonly task: StoryTask | null
  /** These are the stops before a task, which follows them. */
  readonly beforeTask?: true
}

export interface PlayedRun {
  readonly recording: Recording
  readonly lines: readonly PlayedLine[]
}

export interface PlayedLine {
  readonly text: string
  /** Its number in the page. */
  readonly line: number
  /** What a terminal would show under it. */
  readonly printed: string
  /** Where the playhead stood when it began and when it had ended. */
  readonly from: Pos
  readonly to: Pos
}

/** One thing that is said, and its moment. */
export interface PlayedSaid {
  /** Of its first paragraph in the page. */
  readonly line: number
  /** Place in `runs`. */
  readonly run: number
  readonly pos: Pos
  readonly say: Prose
  readonly note: Prose | null
  /** Only read. */
  readonly more: readonly Prose[]
  /** By the words in braces. null: the run has nothing to tell there. */
  readonly facts: Facts
  readonly lit: readonly Lit[]
  readonly shown: ShownBeside
  /** On the way here: the first moment at which the sentence before may be false. null where none was said in this run. */
  readonly fades: Pos | null
  /** The run that stands beside this one, from its `lab beside` to the end of this run; null where it is alone. */
  readonly beside: Beside | null
  /** What was asked of the run on the way to it; all of it was true. */
  readonly checks: readonly string[]
}

export interface PlayedStop extends PlayedSaid {
  readonly chapter: Prose | null
  /** Of the question that stands here; none where nothing is asked. */
  readonly answers: readonly PlayedBranch[]
  /** What people ask next. */
  readonly asides: readonly PlayedBranch[]
}

export interface PlayedBranch {
  readonly line: number
  readonly prose: Prose
  readonly right: boolean | null
  /** Empty: the story itself goes on with it. */
  readonly said: readonly PlayedSaid[]
}

export interface StoryTask {
  /** The parts of all goals, in their order. */
  readonly goals: readonly Goal[]
  readonly hints: readonly Prose[]
  readonly free: readonly string[]
  readonly solved: readonly Prose[]
  /** Where the reader begins; of a drill, when the alert rings. */
  readonly begins: Pos
  readonly alert: string | null
  /** The reader has a terminal, and does not see the picture: an alert rings, or the page shows `only clients`. */
  readonly covered: boolean
  /** The lines of its first solution. */
  readonly solution: readonly string[]
}

/** What somebody else does at this moment of an exercise, by an `after` line. */
export interface DueLine {
  readonly pos: Pos
  readonly text: string
}

/** As it is typed, `n4 leads`, and in Chinese. */
export interface Goal {
  readonly text: string
  readonly zh: string
}

/** What somebody's run of an exercise comes to. */
export interface Grade {
  readonly title: string
  /** As `Task.goals` and `Task.begins`. */
  readonly goals: readonly Goal[]
  readonly begins: Pos
  /** So many Inputs of the run are the exercise's start. */
  readonly given: number
  readonly solved: boolean
  /** The moment that proves it. */
  readonly at: Pos | null
  /** What was done to the run behind the exercise's start, until it was solved: requests and faults, one each. */
  readonly actions: number
  /** Settings that are neither the exercise's own nor free in it; `start`, `seed`, `cover` or `after` where the run broke that rule. Then it does not count. */
  readonly differs: readonly string[]
  /** Which of `Task.goals` were true at its end. */
  readonly parts: readonly boolean[]
  /** The first moment at which most of them were true together; null for a run that does not count. */
  readonly closest: { readonly pos: Pos; readonly parts: readonly boolean[] } | null
}

/** Whether all that was done in `start` was done in `run`, too, at the same times. */
export function beginsWith(run: Recording, start: Recording): boolean {
  return JSON.stringify(run.inputs.slice(0, start.inputs.length)) === JSON.stringify(start.inputs)
}

/** Whoever acts before a task begins has prevented its trouble, and not mended it. */
export function actsEarly(run: Recording, start: Recording, begins: Pos): boolean {
  return (run.inputs[start.inputs.length]?.pos.at ?? Infinity) < begins.at
}

/** What is shown of a story from this stop on. Its task is its last stop; those before it are told as a story of their own. */
export function partAt(story: PlayedStory, step: number): PlayedStory {
  const { task, stops } = story
  if (task === null || stops.length === 1) return story
  return step >= stops.length - 1
    ? { ...story, stops: stops.slice(-1) }
    : { ...story, task: null, stops: stops.slice(0, -1), beforeTask: true }
}

/** All that a story says, in the order of its stops: each before its answers and what people ask next. */
export function allSaid({ stops }: PlayedStory): readonly PlayedSaid[] {
  return stops.flatMap((stop) => [stop, ...[...stop.answers, ...stop.asides].flatMap(({ said }) => said)])
}
