import type { CSSProperties } from 'react'

import { useT } from '../i18n/use-t.ts'
import { useApp, useStorySelector } from '../session/session-context.tsx'
import type { PanelId } from '../session/store/panels.ts'
import { HANDHELD_MEDIA_QUERY, useMediaQuery } from '../ui/kit/use-media.ts'
import { useWhyCard } from '../ui/kit/why-context.tsx'
import { useStorySideView } from '../ui/kit/use-side-view.ts'
import { LazyStoryFigure } from '../ui/panels/LazyStoryFigure.tsx'
import { useHasStageFooter } from '../ui/stage/StageFooter.tsx'
import { useBackgroundPlayback } from '../ui/stage/use-background-playback.ts'
import { PlaybackControls } from '../ui/timeline/PlaybackControls.tsx'
import { LazyTimeline } from './lazy-timeline.ts'
import { Header } from './Header.tsx'
import { SidePanelBody } from './SidePanelBody.tsx'
import { TourHeader } from './TourHeader.tsx'
import { ResizeHandle } from './ResizeHandle.tsx'
import styles from './MainLayout.module.css'
import { StageBody } from './StageBody.tsx'
import { useIsSimpleLayout } from './story-layers.ts'
import { useAreaAboveKeyboard } from './use-above-keyboard.ts'
import { useAuthoringMode } from './use-authoring-mode.ts'
import { usePaneSize, type PaneSizeBounds } from './use-pane-size.ts'
import { useViewport } from './use-viewport.ts'
import { selectOpenStoryKind, CaptionArea } from './CaptionArea.tsx'

/** Layout for narrow screens. The panel is a bottom sheet below the caption, or sits beside the stage in landscape. */
export function PhoneLayout({ onHelp }: { readonly onHelp: () => void }) {
  const t = useT()
  const { height } = useViewport()
  const visibleArea = useAreaAboveKeyboard()
  const why = useWhyCard()
  const storyKind = useStorySelector(selectOpenStoryKind)
  const sheet = usePaneSize('sheet', sheetBounds(height))
  // The sheet grows temporarily to fit a why-card, a form or a panel's content. The user's chosen size is kept.
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  const showsClientForm = useApp(({ view }) => view.selection?.kind === 'client') && isHandheld
  const showsActions = useHasStageFooter() && isHandheld
  const panel = useApp(({ view }) => view.panel)
  const isInTour = useApp(({ view }) => view.tour?.endedAtAction === null)
  const isSimple = useIsSimpleLayout()
  const subject = useStorySideView()
  useBackgroundPlayback(subject !== null || visibleArea !== null)
  const authoringMode = useAuthoringMode()
  const isAuthoring = authoringMode !== null && panel === 'guide'
  // A received assignment is solved on the stage, so leave the stage its room.
  const panelFraction =
    authoringMode === 'received' && panel === 'log' ? 0 : (MIN_SHEET_FRACTION[panel] ?? 0.38)
  const minFraction = isAuthoring || why.target !== null || panel === 'console' ? 0.42 : panelFraction
  const minHeight =
    minFraction > 0 ? height * minFraction : showsClientForm ? FORM_HEIGHT : showsActions ? ROW_HEIGHT : 0
  const sheetHeight = Math.max(sheet.value, Math.min(sheet.max, minHeight))
  return (
    <div
      className={styles.phone}
      // An exercise in the simplified layout uses the story grid: stage and caption only.
      data-story-kind={isSimple ? 'story' : storyKind}
      data-subject={subject !== null || undefined}
      data-tour={isInTour ? 'led' : undefined}
      data-keyboard={visibleArea !== null || undefined}
      style={
        {
          '--sheet': `${sheetHeight}px`,
          ...(visibleArea !== null && { height: visibleArea.height, translate: `0 ${visibleArea.top}px` }),
        } as CSSProperties
      }
    >
      {isInTour ? <TourHeader /> : <Header onHelp={onHelp} />}
      <main className={styles.stage} aria-label={t('shell.stage')}>
        {subject === null || subject.view === 'nothing' ? (
          <StageBody />
        ) : (
          <LazyStoryFigure shown={subject}>
            <StageBody />
          </LazyStoryFigure>
        )}
      </main>
      <section className={styles.narration} aria-label={t('shell.narration')}>
        <CaptionArea armed={!isHandheld} />
      </section>
      {!isInTour && !isSimple && storyKind !== 'story' && (
        <aside className={styles.side} aria-label={t('shell.panel')}>
          <div className={styles.grab}>
            <ResizeHandle label={t('shell.sheet')} orientation="horizontal" {...sheet} />
          </div>
          <SidePanelBody
            coverable
            events={sheet.value >= 320 && !isAuthoring}
            form={showsClientForm}
            showsActions={isHandheld}
          />
        </aside>
      )}
      {!isInTour && !isSimple && (
        <footer className={styles.time} aria-label={t('shell.timeline')}>
          <div className={styles.timeline}>
            <LazyTimeline />
          </div>
          <div className={styles.playbackControls}>
            <PlaybackControls />
          </div>
        </footer>
      )}
    </div>
  )
}

function sheetBounds(height: number): PaneSizeBounds {
  return { min: 0, max: Math.max(120, height - 48 - 200 - 160), initial: Math.round(height * 0.26) }
}

/**
 * Minimum sheet height per panel, as a fraction of the screen height. The log and the guide leave more room for the
 * stage.
 */
const MIN_SHEET_FRACTION: Partial<Record<PanelId, number>> = { log: 0, guide: 0.3 }

/** Height in pixels of one row of touch-sized action buttons. */
const ROW_HEIGHT = 46

/** Height in pixels of the touch-sized client form: two rows of fields and three request results. */
const FORM_HEIGHT = 196
