import { ChevronDown, ChevronUp } from 'lucide-react'
import { useState, type ComponentType, type ReactNode } from 'react'

import { useT } from '../../kit/use-t.ts'
import { isClusterHiddenByQuiz } from '../../../session/machines/story-machine.ts'
import { getStoryCaptionAt } from '../../../session/machines/story-state.ts'
import { useApp, useWorldWithoutTimers, useStorySelector } from '../../../session/session-context.tsx'
import type { StorySideViewSpec } from '../../../../story/side-view.ts'
import { storyFigureTexts } from '../../../../i18n/story-figure-texts.ts'
import { STORY_FIGURES } from '../../../../renderer/figures/build-figure.ts'
import { describeMemberRow, drawMemberRow } from '../../../../renderer/figures/member-row.ts'
import { FigureImage, FigureView } from './FigureView.tsx'
import styles from './StoryFigure.module.css'

export interface StoryFigureProps {
  readonly shown: StorySideViewSpec
  /** The panel to show for a view that has no figure of its own. */
  readonly Panel: ComponentType
  /**
   * The stage, when there is no room for both. A button in the member row then switches between the figure and the
   * stage.
   */
  readonly children?: ReactNode
}

/** The read-only illustration of a story step: one figure, with the latest client responses under it. */
export function StoryFigure({ shown, Panel, children }: StoryFigureProps) {
  const t = useT(storyFigureTexts)
  const world = useWorldWithoutTimers()
  const caption = useStorySelector(({ context }) => getStoryCaptionAt(context.story, context))
  const isReady = useStorySelector(({ context }) => context.captionAt !== null || context.story?.task != null)
  const isCovered = useStorySelector(isClusterHiddenByQuiz)
  const isSessionReady = useApp(({ status }) => status.kind === 'ready')
  // The user's choices apply only until the next caption.
  const [override, setOverride] = useState<{ at: typeof caption; showsStage?: boolean }>({
    at: null,
  })
  const chosen = override.at === caption ? override : { at: caption }
  if (world === null || !isReady || (children !== undefined && (isCovered || !isSessionReady)))
    return children
  const { members } = world
  const build = STORY_FIGURES[shown.view]
  // A side-by-side comparison of two runs is drawn on the stage, so show the stage by default.
  const isStageShown = children !== undefined && (chosen.showsStage ?? caption?.beside != null)
  const Chevron = isStageShown ? ChevronUp : ChevronDown
  return (
    <div className={styles.storyFigure} data-subject={shown.view}>
      {children !== undefined && (
        <div className={styles.row}>
          <div role="img" aria-label={describeMemberRow(world, t)} data-drawn="figure">
            <FigureImage drawing={drawMemberRow(world)} />
          </div>
          <button
            type="button"
            className={styles.fold}
            aria-expanded={isStageShown}
            aria-label={t(isStageShown ? 'hidePicture' : 'showPicture')}
            onClick={() => setOverride({ ...chosen, showsStage: !isStageShown })}
          >
            {members.length < 6 && t('picture')} <Chevron size={18} aria-hidden />
          </button>
        </div>
      )}
      {isStageShown ? (
        children
      ) : build === undefined ? (
        <div className={styles.panel} data-drawn="figure">
          <Panel />
        </div>
      ) : (
        <FigureView build={build} world={world} replacesStage={children !== undefined} />
      )}
    </div>
  )
}
