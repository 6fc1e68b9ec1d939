import { useState } from 'react'

import { clamp } from '../../../../renderer/graphics/geometry.ts'
import { findPlaylistStory, getPlaylistLinks, type Guide } from '../../../../story/guide/guide.ts'
import { pageNameToStoryRef, storyRefToPageName } from '../../../../story/story-ref.ts'
import { useApp, useSession } from '../../../../web/session/session-context.tsx'
import type { StoryContext } from '../../../../web/session/story/story-state.ts'
import { useT } from '../../../../web/ui/kit/use-t.ts'
import type { StoryNavItem } from '../../../../web/ui/story/story-navigation.ts'
import { buildLecture, type Lecture, type TextSlide } from '../lecture/lecture.ts'

/** The playlist that is being presented, and the presenter's position in it. */
export interface PresentedPlaylist {
  /** The number of stories. */
  readonly length: number
  /** Null for a custom playlist, which has only stories. */
  readonly lecture: Lecture | null
  /** The index of the open story, or of the slide that covers it: -1 for the outline, and from `length` on the recap. */
  readonly position: number
  /** The slide at `position`, or null if a story is on screen. */
  readonly slide: TextSlide | null
  /** Goes to a position, and to that step if it is another story. Returns false if there is no such position. */
  readonly goTo: (position: number, step?: number) => boolean
  /** The jump targets: each story, and the recap. */
  readonly places: readonly StoryNavItem[]
}

export const OUTLINE_POSITION = -1

/** Returns the playlist of the open story, or null if it has none or the guide is still loading. */
export function usePlaylist({ source, step }: StoryContext, guide: Guide | null): PresentedPlaylist | null {
  const t = useT('lecture')
  const session = useSession()
  const list = source?.list
  const links = guide === null ? [] : getPlaylistLinks(guide, list)
  const story = links.findIndex(({ name }) => source !== null && name === storyRefToPageName(source))
  const lecture = buildLecture(guide?.cards.get(list ?? ''), t)
  const recapSlide = useApp(({ view }) => view.slide)
  /** Whether the outline covers a story. Opening another story uncovers it. */
  const [outline, setOutline] = useState({ story: -1, isShown: false })
  if (outline.story !== story)
    setOutline({ story, isShown: outline.story < 0 && story === 0 && step === 0 && lecture !== null })
  if (guide === null || list === undefined || story < 0) return null
  const getSlide = (at: number): TextSlide | null =>
    (at === OUTLINE_POSITION ? lecture?.outline : lecture?.recap[at - links.length]) ?? null
  const recap = recapSlide === null ? null : links.length + recapSlide - 1
  const position =
    recap !== null && getSlide(recap) !== null ? recap : outline.isShown ? OUTLINE_POSITION : story
  const goTo = (to: number, toStep = 0): boolean => {
    const link = links[to]
    if (link === undefined && getSlide(to) === null) return false
    setOutline({ story, isShown: to === OUTLINE_POSITION })
    session.setView({ slide: to < links.length ? null : to - links.length + 1 })
    if (link !== undefined && to !== story)
      session.openStory({ ...pageNameToStoryRef(link.name), list }, toStep)
    return true
  }
  const names = links.map(({ name }) => findPlaylistStory(guide, name)?.title ?? name)
  const places = [...names, ...(getSlide(links.length) === null ? [] : [t('recap')])].map((name, index) => ({
    id: String(index),
    name,
    isCurrent: index === clamp(position, 0, links.length),
    event: () => void goTo(index),
  }))
  return { length: links.length, lecture, position, slide: getSlide(position), goTo, places }
}
