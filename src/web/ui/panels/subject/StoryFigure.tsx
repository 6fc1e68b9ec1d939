import { ChevronDown, ChevronUp } from 'lucide-react'
import { useState, type ComponentType, type ReactNode } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { isClusterHiddenByQuiz } from '../../../session/machines/story-machine.ts'
import { getStoryCaptionAt } from '../../../session/machines/story-state.ts'
import { useApp, useWorldWithoutTimers, useStorySelector } from '../../../session/session-context.tsx'
import type { StorySideViewSpec } from '../../../../model/story/side-view.ts'
import { ClientsFigure, RecentResponses } from './ClientsFigure.tsx'
import { KeysFigure, LeasesFigure } from './KeyFigures.tsx'
import { ClusterSummaryRow } from './ClusterSummaryRow.tsx'
import { MembershipFigure, ReleasesFigure } from './MemberFigures.tsx'
import { HighlightedMessages } from './HighlightedMessages.tsx'
import type { FigureProps } from './figure-parts.tsx'
import styles from './StoryFigure.module.css'
import { TerminalFigure } from './TerminalFigure.tsx'
import { storyFigureTexts } from '../../../i18n/story-figure-texts.ts'

interface FigureSpec {
  readonly Component: ComponentType<FigureProps>
  /** Whether the figure already shows client responses, so that they need not be listed under it. */
  readonly showsResponses?: true
}

/** The story figures, keyed by the argument of a story's `show` line. Other arguments display a panel instead. */
export const STORY_FIGURES: Readonly<Record<string, FigureSpec>> = {
  keys: { Component: KeysFigure },
  leases: { Component: LeasesFigure },
  members: { Component: MembershipFigure },
  releases: { Component: ReleasesFigure },
  clients: { Component: ClientsFigure, showsResponses: true },
  'only clients': { Component: ClientsFigure, showsResponses: true },
  console: { Component: TerminalFigure, showsResponses: true },
}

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
  const [isSessionReady, isPresenting] = useApp(({ status, view }) => [status.kind === 'ready', view.present])
  // The user's choices apply only until the next caption.
  const [override, setOverride] = useState<{ at: typeof caption; showsStage?: boolean }>({
    at: null,
  })
  const chosen = override.at === caption ? override : { at: caption }
  if (world === null || !isReady || (children !== undefined && (isCovered || !isSessionReady)))
    return children
  const { members } = world
  const figure = STORY_FIGURES[shown.view]
  // A side-by-side comparison of two runs is drawn on the stage, so show the stage by default.
  const isStageShown = children !== undefined && (chosen.showsStage ?? caption?.beside != null)
  const Chevron = isStageShown ? ChevronUp : ChevronDown
  return (
    <div className={styles.storyFigure} data-subject={shown.view}>
      {children !== undefined && (
        <ClusterSummaryRow world={world}>
          <button
            type="button"
            className={styles.fold}
            aria-expanded={isStageShown}
            aria-label={t(isStageShown ? 'hidePicture' : 'showPicture')}
            onClick={() => setOverride({ ...chosen, showsStage: !isStageShown })}
          >
            {members.length < 6 && t('picture')} <Chevron size={18} aria-hidden />
          </button>
        </ClusterSummaryRow>
      )}
      {isStageShown ? (
        children
      ) : figure === undefined ? (
        <div className={styles.panel} data-drawn="figure">
          <Panel />
        </div>
      ) : (
        <div className={styles.figure} data-drawn="figure" tabIndex={0} role="group" aria-label={t('figure')}>
          <figure.Component world={world} />
          {children !== undefined && <HighlightedMessages />}
          {figure.showsResponses !== true && !isPresenting && <RecentResponses world={world} />}
        </div>
      )}
    </div>
  )
}
