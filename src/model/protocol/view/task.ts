import type { Result } from '../../../base/result.ts'
import type { Pos } from '../../position.ts'
import type { Recording } from '../../recording/recording.ts'
import type { TaskOffer, TaskWish, Way } from '../../story/own-task.ts'
import type { StoryFault } from '../../story/page.ts'
import type { Grade, PlayedStory } from '../../story/story.ts'
import type { Caption } from '../../story/write-page.ts'

/** What is asked for whoever makes something of his own, or gets it from somebody. Each is answered, if only with a sentence in English. */
export type TaskQuestion =
  | { readonly about: 'make-task'; readonly wish: TaskWish }
  /** The page of a run with captions, once it was played. */
  | {
      readonly about: 'captioned'
      readonly recording: Recording
      readonly title: string
      readonly captions: readonly Caption[]
    }
  /** The solution that stands on a page. */
  | { readonly about: 'solution'; readonly text: string; readonly seed: number }
  /** How a reader went about a task. `given`: Inputs of its beginning. */
  | {
      readonly about: 'way'
      readonly text: string
      readonly recording: Recording
      readonly given: number
      readonly begins: Pos
      readonly until: Pos
    }
  /** As `grade`. */
  | {
      readonly about: 'attempt'
      readonly text: string
      readonly run: { readonly recording: Recording; readonly until: Pos } | null
    }
  /** A page that is being written, with all its proofs. */
  | { readonly about: 'draft'; readonly text: string }

export type TaskView =
  | { readonly about: 'make-task'; readonly result: Result<TaskOffer> }
  | { readonly about: 'captioned'; readonly result: Result<string> }
  | {
      readonly about: 'solution'
      readonly result: Result<{ readonly recording: Recording; readonly way: Way } | null>
    }
  | { readonly about: 'way'; readonly result: Result<Way> }
  | { readonly about: 'attempt'; readonly result: Result<Grade> }
  | { readonly about: 'draft'; readonly result: Result<PlayedStory, StoryFault> }
