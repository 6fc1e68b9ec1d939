import type { PlayedStoryCaption, PlayedStory } from '../../../../story/story.ts'
import { LazyStoryFigure } from '../../../../web/ui/panels/LazyStoryFigure.tsx'
import styles from './PresentationSidebar.module.css'
import { Scaled } from './Scaled.tsx'
import { hasStoryFigure, replacesCluster } from '../../../../story/page/side-view.ts'

/** Shows a step's figure beside the stage. A step without one leaves that room empty. */
export function PresentationSidebar({ caption }: { readonly caption: PlayedStoryCaption }) {
  if (!hasPresentableFigure(caption)) return <div className={styles.room} />
  return (
    <aside className={`${styles.room} ${styles.board}`}>
      <div className={styles.figure}>
        <Scaled by={1.62}>
          <LazyStoryFigure shown={caption.sideView} />
        </Scaled>
      </div>
    </aside>
  )
}

/** Returns whether a step has a figure for the presentation sidebar. */
function hasPresentableFigure({ sideView, beside }: PlayedStoryCaption): boolean {
  return beside === null && hasStoryFigure(sideView)
}

/**
 * Returns whether a step reserves room for a sidebar. If any step of a run has a figure, the room stays reserved in
 * the others, so that members do not move between captions.
 */
export function hasPresentationSidebar({ steps }: PlayedStory, here: PlayedStoryCaption): boolean {
  const { beside, sideView } = here
  const needsFullWidth = beside !== null || replacesCluster(sideView)
  return !needsFullWidth && [here, ...steps.filter(({ run }) => run === here.run)].some(hasPresentableFigure)
}
