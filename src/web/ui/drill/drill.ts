import type { Pos } from '../../../model/position.ts'
import type { StoryContext } from '../../session/machines/story-state.ts'
import type { Facts } from '../../../model/story/fact.ts'
import type { StorySource } from '../../../model/story/source.ts'
import type { PlayedLine, PlayedStop, PlayedStory, StoryTask } from '../../../model/story/story.ts'

/** A story with an alert, as its page needs it. */
export interface Drill {
  readonly source: StorySource
  readonly story: PlayedStory
  readonly task: StoryTask
  /** What the reader is told to do. */
  readonly stop: PlayedStop
  /** What had happened before it rang. */
  readonly lines: readonly PlayedLine[]
  readonly rings: Pos
}

export interface Lifted {
  readonly drill: Drill
  /** Where the cover was lifted, and whether that was because it is over. */
  readonly lifted: Pos
  readonly isOver: boolean
  /** For what is said afterwards. */
  readonly facts: Facts
}

/** null until it was staged. */
export function drillOf({ source, story }: StoryContext): Drill | null {
  const [stop] = story?.stops ?? []
  if (source === null || story?.task == null || stop === undefined) return null
  const { task, runs } = story
  return { source, story, task, stop, lines: runs[0]?.lines ?? [], rings: task.begins }
}
