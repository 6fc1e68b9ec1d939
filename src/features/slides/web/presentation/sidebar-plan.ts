import { hasOwnPanel } from '../../../../web/session/store/side-view-state.ts'
import { getStoryInsideView, hasStoryFigure } from '../../../../model/story/side-view.ts'
import type { PlayedStoryCaption, PlayedStory } from '../../../../model/story/story.ts'

/**
 * Content of the presentation sidebar. `current` is for this step, and `all` for every step of the same run; the widest
 * of those sets the width.
 */
export interface PresentationSidebarPlan {
  readonly current: SidebarContent
  readonly all: readonly SidebarContent[]
}

type SidebarContent = 'log' | 'figure' | 'nothing'

const WRITE_COMMAND_PATTERN = /\b(put|del|txn|lease grant)\b/
/** Side views whose panels are not readable on a projector. */
const UNPRESENTABLE_VIEWS = ['runs', 'logs']

/**
 * Plans the presentation sidebar for a step, or returns null if the stage gets the full width. The sidebar stays for
 * all steps of a run, so that members do not move between captions.
 */
export function planPresentationSidebar(
  { runs, steps }: PlayedStory,
  here: PlayedStoryCaption,
): PresentationSidebarPlan | null {
  // Side-by-side stages and the inside view need the full width.
  if (here.beside !== null || getStoryInsideView(here.sideView) !== null) return null
  const hasWrites = runs[here.run]?.lines.some(({ text }) => WRITE_COMMAND_PATTERN.test(text)) === true
  const contentAt = ({ sideView }: PlayedStoryCaption): SidebarContent =>
    !hasStoryFigure(sideView) || UNPRESENTABLE_VIEWS.includes(sideView.view)
      ? 'nothing'
      : hasOwnPanel(sideView)
        ? 'figure'
        : hasWrites
          ? 'log'
          : 'nothing'
  const all = [here, ...steps.filter(({ run, beside }) => run === here.run && beside === null)].map(contentAt)
  return all.every((one) => one === 'nothing') ? null : { current: contentAt(here), all }
}
