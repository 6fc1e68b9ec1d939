import type { Part } from '../../i18n/part.ts'
import { proseParts } from '../../i18n/prose-parts.ts'
import { saidAt, type StoryContext } from '../../session/machines/story-state.ts'
import type { Prose } from '../../../model/story/page.ts'
import type { PlayedSaid } from '../../../model/story/story.ts'

/** What a story says where the reader stands, its places filled by the run. */
export interface SaidNow {
  readonly said: PlayedSaid
  readonly say: readonly Part[]
  /** Said smaller, below it. */
  readonly note: readonly Part[] | null
  /** Other words of the same moment. */
  readonly parts: (prose: Prose) => readonly Part[]
}

/** null before it is staged, and while nothing is open. A sentence comes with its picture, and stands until the next one is there. */
export function saidNow({ story, said: at }: Pick<StoryContext, 'story' | 'said'>): SaidNow | null {
  const said = at === null ? null : saidAt(story, at)
  if (story === null || said === null) return null
  const parts = (prose: Prose): readonly Part[] => proseParts(prose, said.facts, story.lang)
  return { said, say: parts(said.say), note: said.note === null ? null : parts(said.note), parts }
}
