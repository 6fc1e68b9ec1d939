import { useState, type CSSProperties } from 'react'

import { useT } from '../i18n/use-t.ts'
import { useApp, useStorySelector } from '../session/session-context.tsx'
import { isWidePanel } from '../session/store/panels.ts'
import { SHORT_SCREEN_MEDIA_QUERY, useMediaQuery } from '../ui/kit/use-media.ts'
import { useStorySideView, useSideViewTab } from '../ui/kit/use-side-view.ts'
import { LazyStoryFigure } from '../ui/panels/LazyStoryFigure.tsx'
import { PlaybackControls } from '../ui/timeline/PlaybackControls.tsx'
import { LazyTimeline } from './lazy-timeline.ts'
import { CompactTimeline } from '../ui/timeline/CompactTimeline.tsx'
import { Header } from './Header.tsx'
import { SidePanelBody } from './SidePanelBody.tsx'
import { TourHeader } from './TourHeader.tsx'
import { ResizeHandle } from './ResizeHandle.tsx'
import styles from './MainLayout.module.css'
import { selectOpenStoryKind, CaptionArea } from './CaptionArea.tsx'
import { StageBody } from './StageBody.tsx'
import { useIsSimpleLayout } from './story-layers.ts'
import { useAuthoringMode } from './use-authoring-mode.ts'
import { usePaneSize, type PaneSizeBounds } from './use-pane-size.ts'
import { useViewport } from './use-viewport.ts'

/** Layout for wide screens: the side panel next to the stage, and the timeline, open or collapsed, below both. */
export function DesktopLayout({ onHelp }: { readonly onHelp: () => void }) {
  const t = useT()
  const isShort = useMediaQuery(SHORT_SCREEN_MEDIA_QUERY)
  const { width } = useViewport()
  const timeline = useApp(({ view }) => view.isTimelineOpen)
  const storyKind = useStorySelector(selectOpenStoryKind)
  const isInTour = useApp(({ view }) => view.tour?.endedAtAction === null)
  const [wasInTour, setWasInTour] = useState(isInTour)
  if (isInTour && !wasInTour) setWasInTour(true)
  const isSimple = useIsSimpleLayout()
  const subject = useStorySideView()
  const [, isSubject] = useSideViewTab()
  const hasSide = !isInTour && subject?.view !== 'nothing' && (!isSimple || subject !== null)
  const authoringMode = useAuthoringMode()
  const wide =
    useApp(({ view }) => isWidePanel(view.panel) || (view.panel === 'guide' && authoringMode === 'grades')) &&
    !isSubject
  const defaultSize = usePaneSize('panel', panelWidthBounds(width, false))
  const panelSize = usePaneSize(wide ? 'panel-wide' : 'panel', panelWidthBounds(width, wide))
  return (
    <div
      className={`${styles.desktop} ${isShort ? styles.short : ''}`}
      data-timeline={timeline ? 'open' : 'folded'}
      data-story-kind={storyKind}
      data-simple={isSimple || undefined}
      data-no-panel={(!isInTour && !hasSide) || undefined}
      data-tour={isInTour ? 'led' : undefined}
      data-entering={(wasInTour && !isInTour) || undefined}
      style={{ '--panel': `${panelSize.value}px`, '--tabs': `${defaultSize.value}px` } as CSSProperties}
    >
      {isInTour ? <TourHeader /> : <Header onHelp={onHelp} />}
      <main className={styles.stage} aria-label={t('shell.stage')}>
        <StageBody />
      </main>
      <section className={styles.narration} aria-label={t('shell.narration')}>
        <CaptionArea />
      </section>
      {hasSide && (
        <aside className={styles.side} aria-label={t('shell.panel')}>
          <ResizeHandle label={t('shell.split')} orientation="vertical" {...panelSize} />
          {isSimple && subject !== null ? (
            <LazyStoryFigure shown={subject} />
          ) : (
            <SidePanelBody coverable={isShort} events={storyKind !== 'story' && authoringMode === null} />
          )}
        </aside>
      )}
      {!isInTour && !isSimple && (
        <footer className={styles.time} aria-label={t('shell.timeline')}>
          {timeline ? (
            <>
              <div className={styles.playbackControls}>
                <PlaybackControls />
              </div>
              <div className={styles.timeline}>
                <LazyTimeline />
              </div>
            </>
          ) : (
            <CompactTimeline />
          )}
        </footer>
      )}
    </div>
  )
}

/**
 * Returns the side panel's width limits in pixels. They leave the stage 560 px on wide screens, less on narrower ones,
 * and give the panel 520 px where possible.
 */
function panelWidthBounds(width: number, wide: boolean): PaneSizeBounds {
  const stage = width >= 1440 ? 560 : width >= 1366 ? 520 : 400
  const max = Math.max(320, Math.min(864, width - stage))
  const min = Math.min(width >= 1180 ? 520 : 400, max)
  const usual = width >= 1440 ? 600 : width >= 1366 ? 620 : width >= 1180 ? 536 : 440
  return { min, max, initial: wide && width >= 1180 ? max : usual }
}
