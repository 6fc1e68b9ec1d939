import type { Pos } from '../../../model/position.ts'
import type { StoryMachineContext } from '../../../web/session/machines/story-state.ts'
import type { CaptionValues } from '../../../model/story/caption-value.ts'
import type { StoryUrlRef } from '../../../model/story/source.ts'
import type { PlayedScriptLine, StoryStep, PlayedStory, StoryExercise } from '../../../model/story/story.ts'

/** An on-call drill: a loaded story that starts with an alert, in the form that the drill screen needs. */
export interface OnCallDrill {
  readonly source: StoryUrlRef
  readonly story: PlayedStory
  readonly task: StoryExercise
  /** The story step that states the drill's objective. */
  readonly step: StoryStep
  /** The script lines that ran before the alert fired. */
  readonly lines: readonly PlayedScriptLine[]
  readonly alertPos: Pos
}

export interface FinishedDrill {
  readonly drill: OnCallDrill
  /** Position at which the cluster was revealed, and whether the drill had been solved. */
  readonly revealedAt: Pos
  readonly isSolved: boolean
  /** Placeholder values for the incident report. */
  readonly facts: CaptionValues
}

/** Returns the drill for the open story, or null until it has loaded. */
export function getDrill({ source, story }: StoryMachineContext): OnCallDrill | null {
  const [step] = story?.steps ?? []
  if (source === null || story?.task == null || step === undefined) return null
  const { task, runs } = story
  return { source, story, task, step, lines: runs[0]?.lines ?? [], alertPos: task.begins }
}
