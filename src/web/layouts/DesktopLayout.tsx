import { type CSSProperties, use } from 'react'

import { isStoryNarrating, selectOpenStoryKind } from '../session/story/story-state.ts'
import { useT } from '../ui/kit/use-t.ts'
import { useApp, useIsLive, useSession, useStorySelector } from '../session/session-context.tsx'
import { PAGE_COLUMN } from '../../renderer/layout/homes.ts'
import { ColumnContext } from '../ui/shared/column-context.ts'
import { WIDTHS } from '../ui/kit/breakpoints.ts'
import { useViewport } from '../ui/kit/use-media.ts'
import { useStorySideView } from '../ui/shared/use-side-view.ts'
import { LazyStoryFigure } from '../ui/panels/LazyStoryFigure.tsx'
import { ActionBar } from './deferred.ts'
import { useWhyCard } from '../ui/shared/why-context.tsx'
import { ClientForm } from '../ui/stage/deferred.ts'
import { useHasActionBar } from '../ui/stage/controls/use-stage-controls.ts'
import { CaptionArea, Column, Header } from './deferred-app.ts'
import { SidePanelBody } from './regions/SidePanelBody.tsx'
import { TimelineFooter } from './regions/TimelineFooter.tsx'
import { ResizeHandle, usePaneSize, type PaneSizeBounds } from './regions/ResizeHandle.tsx'
import styles from './MainLayout.module.css'
import { StageBody } from './regions/StageBody.tsx'
import { WhyDock } from './regions/WhyDock.tsx'
import { useHidesPanels, useIsSimpleLayout } from './use-simple-layout.ts'
import { TaskPanelContext } from '../ui/shared/task-panel-context.ts'
import { ErrorBoundary } from '../ui/kit/ErrorBoundary.tsx'

/** Layout for wide screens: the stage, the playground's column and any side panel, above the timeline, the caption and the action bar. */
export function DesktopLayout({ onHelp }: { readonly onHelp: () => void }) {
  const t = useT()
  const { width } = useViewport()
  const session = useSession()
  const [page, isDetailsOpen, isClientSelected] = useApp(
    ({ route, view }) => [route.page, view.isDetailsOpen, view.selection?.kind === 'client'] as const,
  )
  const isPlayground = page === 'playground'
  const hasActions = useHasActionBar()
  const isLive = useIsLive()
  const storyKind = useStorySelector(selectOpenStoryKind)
  const isSimple = useIsSimpleLayout()
  const hidesPanels = useHidesPanels()
  const subject = useStorySideView()
  const isNarrating = useStorySelector(isStoryNarrating)
  const hasChosenPanel = useApp(({ view }) => !view.showsSideView)
  const hasPanels = isPlayground
    ? isDetailsOpen
    : subject !== null || hasChosenPanel || !(isSimple || isNarrating || hidesPanels)
  const task = use(TaskPanelContext)
  const isWide = task?.isWide === true
  const panelSize = usePaneSize(isWide ? 'panel-wide' : 'panel', panelWidthBounds(width, isWide))
  const stageWidth = width - (hasPanels ? panelSize.value : 0) - PAGE_COLUMN.width
  const hasRoom = stageWidth >= WIDTHS.narrow
  const hasColumn = isPlayground && hasActions && hasRoom
  const isWhyBeside = useWhyCard().target !== null && hasRoom
  return (
    <ColumnContext value={hasColumn}>
      <div
        className={styles.desktop}
        data-page={page}
        data-story-kind={storyKind}
        data-simple={isSimple || undefined}
        style={
          {
            '--panel': `${hasPanels ? panelSize.value : 0}px`,
            '--column': `${hasColumn || isWhyBeside ? PAGE_COLUMN.width : 0}px`,
          } as CSSProperties
        }
      >
        <Header
          onHelp={onHelp}
          skipTo={[hasActions ? 'actions' : 'caption', 'main', ...(hasColumn ? (['column'] as const) : [])]}
          hasShowMe={isPlayground && hasActions && !isLive && !hasColumn}
        />
        {/* The actions and the story navigation precede the stage's many controls in tab order. */}
        {hasActions && !isPlayground && (
          <div className={styles.actions}>
            <ErrorBoundary>
              <ActionBar />
            </ErrorBoundary>
          </div>
        )}
        <div className={styles.bottom}>
          {hasActions && isPlayground && (
            <div className={styles.actions}>
              <ErrorBoundary>
                <ActionBar endsWithRequests />
              </ErrorBoundary>
            </div>
          )}
          <section id="caption" className={styles.narration} aria-label={t('shell.narration')}>
            <ErrorBoundary>
              <CaptionArea />
            </ErrorBoundary>
            {isPlayground && isClientSelected && (
              <div className={styles.form}>
                <ClientForm onSent={() => session.select(null)} />
              </div>
            )}
          </section>
        </div>
        <main id="main" className={styles.stage} aria-label={t('shell.stage')}>
          <StageBody />
          {!hasColumn && <WhyDock place={hasRoom ? 'beside' : 'below'} />}
        </main>
        {/* After the stage in tab order, so that a card follows what it is about. */}
        {hasColumn && (
          <aside id="column" className={styles.column} aria-label={t('shell.column')}>
            <ErrorBoundary>
              <Column />
            </ErrorBoundary>
          </aside>
        )}
        {hasPanels && (
          <aside className={styles.side} aria-label={t('shell.panel')}>
            <ResizeHandle label={t('shell.split')} orientation="vertical" {...panelSize} />
            {isSimple && subject !== null && !hasChosenPanel ? (
              <LazyStoryFigure shown={subject} />
            ) : (
              <ErrorBoundary>
                <SidePanelBody hasSummary={page !== 'story'} />
              </ErrorBoundary>
            )}
          </aside>
        )}
        {!isSimple && (
          <ErrorBoundary>
            <TimelineFooter />
          </ErrorBoundary>
        )}
      </div>
    </ColumnContext>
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
  const usual = width >= 1440 ? 600 : width >= 1360 ? 560 : width >= 1180 ? 536 : 440
  return { min, max, initial: wide && width >= 1180 ? max : usual }
}
