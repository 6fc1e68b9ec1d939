import { isStoryNarrating, type StoryMachineState } from '../../session/machines/story-machine.ts'
import { getStoryCaptionAt } from '../../session/machines/story-state.ts'
import { useApp, useStorySelector } from '../../session/session-context.tsx'
import type { StorySideViewSpec } from '../../../model/story/side-view.ts'

/** Returns the side view that the narrating story requested with `show`, or null if there is none. */
export function useStorySideView(): StorySideViewSpec | null {
  const shown = useStorySelector(selectSideView)
  return shown?.isDefault === true ? null : shown
}

function selectSideView(now: StoryMachineState): StorySideViewSpec | null {
  return isStoryNarrating(now) ? (getStoryCaptionAt(now.context.story, now.context)?.sideView ?? null) : null
}

/** Side views that the regular panels already cover on a wide screen. */
const VIEWS_WITHOUT_TAB = ['logs', 'nothing']

/**
 * Returns the story's side view if it gets its own tab among the panels, and whether that tab is selected. A story that
 * requests none shows its logs there.
 */
export function useSideViewTab(): readonly [subject: StorySideViewSpec | null, isChosen: boolean] {
  const sideView = useStorySelector(selectSideView)
  const [isSelected, isEmbedded] = useApp(({ view }) => [view.showsSideView, view.embed !== null])
  return sideView === null || isEmbedded || VIEWS_WITHOUT_TAB.includes(sideView.view)
    ? [null, false]
    : [sideView, isSelected]
}
