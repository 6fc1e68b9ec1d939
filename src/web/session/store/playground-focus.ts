import type { PacingSegment } from '../../../model/pacing/episode.ts'
import { EMBEDDED_PLAYGROUNDS } from '../../../model/recording/embedded-playgrounds.ts'
import { getStoryInsideView, type StoryInsideView } from '../../../model/story/side-view.ts'
import type { UiViewState } from './app-state.ts'

/** Returns the half of the opened member that an embedded playground is about, or null for any other view. */
export function getPlaygroundFocus({ embed }: UiViewState): StoryInsideView['focus'] {
  if (embed?.playground === undefined) return null
  return getStoryInsideView(EMBEDDED_PLAYGROUNDS[embed.playground].sideView)?.focus ?? null
}

/** Drops the key events of the half that a playground does not show, so that playback neither holds for them nor captions them. */
export function focusSegments(
  segments: readonly PacingSegment[],
  view: UiViewState,
): readonly PacingSegment[] {
  const focus = getPlaygroundFocus(view)
  if (focus === null) return segments
  const shown = focus === 'log' ? ['wal'] : ['index', 'db']
  return segments.map((segment) => ({
    ...segment,
    keyEvents: segment.keyEvents.filter(
      ({ inside }) => inside?.parts.some((part) => shown.includes(part)) ?? true,
    ),
  }))
}
