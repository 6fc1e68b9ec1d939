import type { StoryActor, StoryState } from '../../session/machines/story-machine.ts'
import { anotherOf, nextOf, type StoryContext } from '../../session/machines/story-state.ts'
import { linksOf, listed, type Guide } from '../../../model/story/guide.ts'
import { ENOUGH } from '../../../model/story/questions/names.ts'
import { pageName, SHELF, sourceOf, type StorySource } from '../../../model/story/source.ts'
import { PLAYGROUND, storyRoute } from '../../session/route.ts'
import type { Session } from '../../session/session.ts'

/** What *Next* does where the reader stands: the next sentence, the way back, or the next story. `guide` is null where there is no other. */
export function goOn(session: Session, now: StoryState, guide: Guide | null): void {
  const { story } = session
  const { source, story: told, drawn, streak } = now.context
  if (source === null) return
  if (now.matches('failed')) return session.openStory(source)
  if (told === null) return
  if (!isTold(now)) return story.send({ type: 'NEXT' })
  // One after the other, until enough of them were answered rightly in a row.
  if (drawn !== null) return streak >= ENOUGH ? story.send({ type: 'LESSON' }) : askAnother(story)
  if (told.beforeTask === true) return session.openStory(source, Infinity)
  const after = following(source, guide)
  session.navigate(after === null ? PLAYGROUND : storyRoute(after))
}

/** What *Back* does: the sentence before, also across the beginning of a story. */
export function goBack(session: Session, now: StoryState, guide: Guide | null): void {
  const before = storyBefore(now.context, guide)
  if (before === null) session.story.send({ type: 'BACK' })
  else session.openStory(before, Infinity)
}

/** The story whose last sentence comes before the one that is said now; null within a story. */
export function storyBefore(
  { source, story, step, answer, drawn }: StoryContext,
  guide: Guide | null,
): StorySource | null {
  const isFirst = step === 0 && answer === null && story !== null && drawn === null
  return isFirst && source !== null && guide !== null ? inRow(source, guide, -1) : null
}

/** Whether all of a story was said: a sentence comes with its picture, and is seen before the next one. */
function isTold(now: StoryState): boolean {
  return now.matches('here') && !now.context.fresh && nextOf(now.context) === null
}

/** Whether nothing comes after what is said now. */
export function isOver(now: StoryState, guide: Guide | null): boolean {
  const { source, drawn, story } = now.context
  return (
    source !== null &&
    story?.beforeTask !== true &&
    drawn === null &&
    isTold(now) &&
    following(source, guide) === null
  )
}

/** A question of the kind that stands here, of a run that nobody has seen. */
export function askAnother(story: StoryActor): void {
  if (anotherOf(story.getSnapshot().context) === null) return
  story.send({ type: 'ANOTHER', seed: Math.floor(performance.timeOrigin + performance.now()) % 1_000_000 })
}

/** Where a story leads on: in a lecture, and among lessons or tasks, to the next one; from a bug to all of them; else to the first that its page names. */
export function following(source: StorySource, guide: Guide | null): StorySource | null {
  if (guide === null) return null
  if (source.list !== undefined || source.kind !== 'scene') return inRow(source, guide, 1)
  if (linksOf(guide, SHELF).some(({ name }) => name === source.id)) return sourceOf(SHELF)
  const next = guide.cards.get(pageName(source))?.next.find((name) => guide.cards.get(name)?.links === null)
  return next === undefined ? null : sourceOf(next)
}

/** Its neighbour, where the reader came by a row. */
function inRow(source: StorySource, guide: Guide, by: number): StorySource | null {
  const { list, kind } = source
  const name = pageName(source)
  const row =
    list !== undefined
      ? linksOf(guide, list)
      : kind === 'scene'
        ? []
        : (listed(guide, name)?.group.links ?? [])
  const here = row.findIndex((link) => link.name === name)
  const other = here < 0 ? undefined : row[here + by]
  return other === undefined ? null : { ...sourceOf(other.name), ...(list !== undefined && { list }) }
}
