import { hasStoryFigure, replacesCluster } from '../../../../story/side-view.ts'
import type { PlayedStoryCaption, PlayedStory } from '../../../../story/story.ts'

/** Returns whether a step has a figure for the presentation sidebar. */
export function hasPresentableFigure({ sideView, beside }: PlayedStoryCaption): boolean {
  return beside === null && hasStoryFigure(sideView)
}

/**
 * Returns whether a step has a sidebar in presentation mode. If any step of a run has a figure, the sidebar stays for
 * the others, so that members do not move between captions.
 */
export function hasPresentationSidebar({ steps }: PlayedStory, here: PlayedStoryCaption): boolean {
  const { beside, sideView } = here
  const needsFullWidth = beside !== null || replacesCluster(sideView)
  return !needsFullWidth && [here, ...steps.filter(({ run }) => run === here.run)].some(hasPresentableFigure)
}
