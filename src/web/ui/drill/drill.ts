import type { Pos } from '../../../model/position.ts'
import type { StoryContext } from '../../session/machines/story-state.ts'
import type { CaptionValues } from '../../../model/story/caption-value.ts'
import type { StorySource } from '../../../model/story/source.ts'
import type { PlayedLine, StoryStep, PlayedStory, StoryExercise } from '../../../model/story/story.ts'

/** An on-call drill: a loaded story that starts with an alert, in the form that the drill screen needs. */
export interface Drill {
  readonly source: StorySource
  readonly story: PlayedStory
  readonly task: StoryExercise
  /** The story step that states the drill's objective. */
  readonly step: StoryStep
  /** The script lines that ran before the alert fired. */
  readonly lines: readonly PlayedLine[]
  readonly alertPos: Pos
}

export interface FinishedDrill {
  readonly drill: Drill
  /** Position at which the cluster was revealed, and whether the drill had been solved. */
  readonly revealedAt: Pos
  readonly isSolved: boolean
  /** Placeholder values for the incident report. */
  readonly facts: CaptionValues
}

/** Returns the drill for the open story, or null until it has loaded. */
export function getDrill({ source, story }: StoryContext): Drill | null {
  const [step] = story?.steps ?? []
  if (source === null || story?.task == null || step === undefined) return null
  const { task, runs } = story
  return { source, story, task, step, lines: runs[0]?.lines ?? [], alertPos: task.begins }
}
