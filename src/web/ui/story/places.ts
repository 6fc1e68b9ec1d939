import { plain } from '../../i18n/part.ts'
import { proseParts } from '../../i18n/prose-parts.ts'
import type { StoryContext } from '../../session/machines/story-state.ts'
import { linksOf, type Guide } from '../../../model/story/guide.ts'
import { pageName, sourceOf } from '../../../model/story/source.ts'
import type { Session } from '../../session/session.ts'

/** Where a reader can go by name. */
export interface NamedPlace {
  readonly id: string
  /** null for a stop that was not seen yet: its name would answer a question. */
  readonly name: string | null
  readonly isHere: boolean
  readonly go: (session: Session) => void
}

/** A stop is called by so many letters of its sentence. */
const NAME_LETTERS = 60

/** The stories of the lecture that is followed, or the stops of the story that is told. */
export function placesOf(
  { source, story, step, furthest, drawn }: StoryContext,
  guide: Guide | null,
): readonly NamedPlace[] {
  if (source?.list !== undefined) {
    const { list } = source
    return (guide === null ? [] : linksOf(guide, list)).map(({ name }) => ({
      id: name,
      name: guide?.cards.get(name)?.title ?? name,
      isHere: name === pageName(source),
      go: (session) => session.openStory({ ...sourceOf(name), list }),
    }))
  }
  if (story === null || story.task !== null || drawn !== null || story.stops.length < 2) return []
  return story.stops.map(({ chapter, say, facts }, place) => ({
    id: String(place),
    name: place > furthest ? null : shortened(plain(proseParts(chapter ?? say, facts, story.lang))),
    isHere: place === step,
    go: (session) => session.story.send({ type: 'GO', step: place }),
  }))
}

function shortened(text: string): string {
  const [first = text] = /^.*?([.?!:](?= |$)|[。？！：])/.exec(text) ?? []
  return first.length > NAME_LETTERS
    ? `${first.slice(0, NAME_LETTERS).replace(/ \S*$/, '')}…`
    : first.replace(/[.:。：]$/, '')
}
