import { partsToPlainText } from '../../../i18n/text-part.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import type { StoryMachineContext } from '../../session/machines/story-state.ts'
import { getPlaylistLinks, type Guide } from '../../../story/guide.ts'
import { storyRefToPageName, pageNameToStoryRef } from '../../../story/source.ts'
import type { Session } from '../../session/session.ts'

/** A story step or a playlist's story that the user can jump to. */
export interface StoryNavItem {
  readonly id: string
  /** Display name, or null for a step not seen yet, whose name could give away a quiz answer. */
  readonly name: string | null
  readonly isCurrent: boolean
  readonly event: (session: Session) => void
}

/** Maximum number of caption characters used as a step's name. */
const MAX_NAME_LENGTH = 60

/** Returns the navigation items: the stories of the current playlist, or else the steps of the open story. */
export function buildStoryNavItems(
  { source, story, step, furthest }: StoryMachineContext,
  guide: Guide | null,
): readonly StoryNavItem[] {
  if (source?.list !== undefined) {
    const { list } = source
    return (guide === null ? [] : getPlaylistLinks(guide, list)).map(({ name }) => ({
      id: name,
      name: guide?.cards.get(name)?.title ?? name,
      isCurrent: name === storyRefToPageName(source),
      event: (session) => session.openStory({ ...pageNameToStoryRef(name), list }),
    }))
  }
  if (story === null || story.task !== null || story.steps.length < 2) return []
  return story.steps.map(({ chapter, headline, values }, index) => ({
    id: String(index),
    name:
      index > furthest
        ? null
        : shortened(partsToPlainText(proseToTextParts(chapter ?? headline, values, story.lang))),
    isCurrent: index === step,
    event: (session) => session.story.send({ type: 'GO', step: index }),
  }))
}

function shortened(text: string): string {
  const [first = text] = /^.*?([.?!:](?= |$)|[。？！：])/.exec(text) ?? []
  return first.length > MAX_NAME_LENGTH
    ? `${first.slice(0, MAX_NAME_LENGTH).replace(/ \S*$/, '')}…`
    : first.replace(/[.:。：]$/, '')
}
