import type { Facts } from '../../story/fact.ts'
import type { DueLine, Grade, PlayedStory } from '../../story/story.ts'
import type { OutageSettings, Outage } from '../../claims/outage.ts'
import type { Pos, SimMicros } from '../../position.ts'
import type { Recording } from '../../recording/recording.ts'
import type { TwoRuns } from '../../claims/two-runs.ts'
import type { TaskQuestion, TaskView } from './task.ts'
import type { EntryView, Flight, World } from './world.ts'

/**
 * What the page asks to be staged: its script is played in the worker, and the run comes back as a recording with the moments
 * that its sentences speak of. The run that is shown stays as it is; `load` shows the new one.
 */
export type GuideQuestion =
  | TaskQuestion
  | StoryQuestion
  | GoalQuestion
  /** What somebody's run of an exercise comes to. `id`: its name in the guide. */
  | {
      readonly about: 'grade'
      readonly text: string
      readonly recording: Recording
      readonly until: Pos
    }
  | CompareQuestion
  /** How long clusters had no leader after a crash: one run a seed, from `first` to `last`. */
  | {
      readonly about: 'outages'
      readonly dials: OutageSettings
      readonly first: number
      readonly last: number
    }
  /** The stops of a story that was staged, for paper. */
  | { readonly about: 'stills'; readonly story: PlayedStory }

/** A page to be played. Refused with the line that is wrong. */
export interface StoryQuestion {
  readonly about: 'story'
  readonly text: string
  /** Where the story takes another course on it, the next ones are tried. */
  readonly seed: number
  /** On top of the page's own. */
  readonly settings?: Readonly<Record<string, string>>
  /** Nobody knows who wrote it. */
  readonly stranger?: boolean
}

/**
 * Whether a reader has solved an exercise, in the run as he has made it up to `until`. Cheap to ask again and again: only what is new
 * is played.
 */
export interface GoalQuestion {
  readonly about: 'goal'
  /** Its page. */
  readonly text: string
  readonly recording: Recording
  /** Of the exercise as it was staged. */
  readonly begins: Pos
  readonly until: Pos
}

export interface GoalJudgement {
  /** The moment that proves it; null while it is not solved. */
  readonly solved: Pos | null
  /** Which parts of the goal are true by now. */
  readonly parts: readonly boolean[]
  /** For what is said when it is solved. */
  readonly facts: Facts
  /** What somebody else has to do before it is judged further. */
  readonly due: DueLine | null
}

/** How a run and the one beside it differ, up to one moment. Cheap to ask again: only what is new is played. */
export interface CompareQuestion {
  readonly about: 'two-runs'
  readonly a: Recording
  readonly b: Recording
  readonly until: SimMicros
}

/** A moment as a picture needs it. */
export interface Still {
  readonly world: World
  readonly flights: readonly Flight[]
  /** What the entries of the logs are. */
  readonly entries: readonly EntryView[]
  readonly at: SimMicros
  readonly electionMs: number
}

export type GuideView =
  | TaskView
  | { readonly about: 'outages'; readonly outages: readonly Outage[] }
  | { readonly about: 'two-runs'; readonly runs: TwoRuns }
  | { readonly about: 'story'; readonly story: PlayedStory }
  | ({ readonly about: 'goal' } & GoalJudgement)
  | { readonly about: 'grade'; readonly grade: Grade }
  /** One a stop. */
  | { readonly about: 'stills'; readonly stills: readonly Still[] }

/** What answers a question. */
export type GuideAnswer<Q extends GuideQuestion> = Extract<GuideView, { readonly about: Q['about'] }>
