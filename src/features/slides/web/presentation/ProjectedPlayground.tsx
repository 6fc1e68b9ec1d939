import { PanelRightClose, PanelRightOpen, QrCode, X, type LucideIcon } from 'lucide-react'
import type { ComponentProps, CSSProperties } from 'react'

import { PAGE_COLUMN } from '../../../../renderer/layout/homes.ts'
import { CaptionArea, Column, Timeline } from '../../../../web/layouts/deferred-app.ts'
import { ActionBar } from '../../../../web/layouts/deferred.ts'
import { PanelPortalHost, SidePanelBody } from '../../../../web/layouts/regions/SidePanelBody.tsx'
import { StageBody } from '../../../../web/layouts/regions/StageBody.tsx'
import { WhyDock } from '../../../../web/layouts/regions/WhyDock.tsx'
import {
  useApp,
  useCapabilities,
  useSession,
  useStorySelector,
} from '../../../../web/session/session-context.tsx'
import controls from '../../../../web/ui/kit/controls.module.css'
import { ErrorBoundary } from '../../../../web/ui/kit/ErrorBoundary.tsx'
import { useT } from '../../../../web/ui/kit/use-t.ts'
import { ColumnContext } from '../../../../web/ui/shared/column-context.ts'
import { useRetainedState } from '../../../../web/ui/shared/session-hooks.ts'
import { useShortcuts } from '../../../../web/ui/shared/use-shortcuts.ts'
import { useWhyCard } from '../../../../web/ui/shared/why-context.tsx'
import { PRESENTATION_KEYMAP } from '../keymap.ts'
import styles from './ProjectedPlayground.module.css'
import { useRunStepper } from './use-run-stepper.ts'

/** The share of the screen's width that *Details* takes, in place of the column. */
const PANEL_SHARE = 0.42

/** The playground's regions without the header, for a screen that is `width` pixels wide before it is enlarged. */
export function ProjectedPlayground({
  width,
  hasCaption,
  isBlank,
  onResume,
  onQrCode,
  onLeave,
}: {
  readonly width: number
  readonly hasCaption: boolean
  readonly isBlank: boolean
  /** Returns to the story that was broken into, if any. */
  readonly onResume: (() => void) | null
  readonly onQrCode: () => void
  readonly onLeave: () => void
}) {
  const t = useT()
  const own = useT('presentation')
  const session = useSession()
  const { hasActionBar, hasDetails, captionAuthor } = useCapabilities()
  const [isFolded, setFolded] = useRetainedState('column is folded', false)
  const hasPanel = useApp(({ view }) => view.isDetailsOpen) && hasDetails
  const hasColumn = hasDetails && !isFolded && !hasPanel
  const isWhyBeside = useWhyCard().target !== null && !hasPanel
  // After a demo or a new cluster, the run is the presenter's own, and a key must not replace it.
  const isInStory = useStorySelector(({ phase }) => phase === 'takenOver')
  const stepper = useRunStepper()
  useShortcuts(PRESENTATION_KEYMAP, () => ({
    // A demo has the keys of a story.
    step:
      !isBlank &&
      captionAuthor !== 'demo' &&
      ((key) => (key === 'PageUp' ? stepper.back() : ((isInStory && onResume) || stepper.next)())),
  }))
  const toggleColumn = (): void => {
    setFolded(hasColumn)
    session.setView({ isDetailsOpen: false })
  }
  const sizes = {
    '--column': `${hasColumn || isWhyBeside ? PAGE_COLUMN.width : 0}px`,
    '--panel': `${hasPanel ? Math.round(PANEL_SHARE * width) : 0}px`,
  }
  return (
    <ColumnContext value={hasColumn}>
      <div className={styles.playground} style={sizes as CSSProperties}>
        {hasActionBar && (
          <div className={styles.actions}>
            <ErrorBoundary>
              <ActionBar endsWithRequests />
            </ErrorBoundary>
          </div>
        )}
        <div
          className={styles.bottom}
          data-grows={captionAuthor === 'exercise' || undefined}
          data-silent={!hasCaption || undefined}
        >
          <section id="caption" className={styles.caption} aria-label={t('shell.narration')}>
            <ErrorBoundary>
              <CaptionArea hasStoryStrip={false} />
            </ErrorBoundary>
          </section>
          <div className={styles.corner}>
            {hasDetails && (
              <IconButton
                icon={hasColumn ? PanelRightClose : PanelRightOpen}
                label={own(hasColumn ? 'foldColumn' : 'unfoldColumn')}
                onClick={toggleColumn}
              />
            )}
            <IconButton icon={QrCode} label={own('codeLabel')} aria-keyshortcuts="q" onClick={onQrCode} />
            <IconButton icon={X} label={own('exitLabel')} onClick={onLeave} />
            {onResume !== null && (
              <button
                type="button"
                className={controls.button}
                aria-keyshortcuts={isInStory ? 'PageDown' : undefined}
                onClick={onResume}
              >
                {own('resume')}
              </button>
            )}
          </div>
        </div>
        <main id="main" className={styles.stage} aria-label={t('shell.stage')}>
          <StageBody />
          {!hasColumn && <WhyDock place={hasPanel ? 'below' : 'beside'} />}
        </main>
        {hasColumn && (
          <aside id="column" className={styles.column} aria-label={t('shell.column')}>
            <ErrorBoundary>
              <Column />
            </ErrorBoundary>
          </aside>
        )}
        {hasPanel && (
          <aside className={styles.panel} aria-label={t('shell.panel')}>
            <ErrorBoundary>
              <PanelPortalHost>
                <SidePanelBody hasSummary={false} />
              </PanelPortalHost>
            </ErrorBoundary>
          </aside>
        )}
        <footer className={styles.time} aria-label={t('shell.timeline')}>
          <ErrorBoundary>
            <Timeline />
          </ErrorBoundary>
        </footer>
      </div>
    </ColumnContext>
  )
}

function IconButton({
  icon: Icon,
  label,
  ...props
}: ComponentProps<'button'> & { readonly icon: LucideIcon; readonly label: string }) {
  return (
    <button
      type="button"
      className={`${controls.quiet} ${styles.icon}`}
      aria-label={label}
      title={label}
      {...props}
    >
      <Icon size={18} aria-hidden />
    </button>
  )
}
