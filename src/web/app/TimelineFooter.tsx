import { useT } from '../i18n/use-t.ts'
import { CompactTimeline, TimelineToggle } from '../ui/timeline/CompactTimeline.tsx'
import { PlaybackControls } from '../ui/timeline/PlaybackControls.tsx'
import { LazyTimeline } from './lazy-timeline.ts'
import styles from './MainLayout.module.css'

/** The timeline below the stage: one slim row, or the detailed timeline with all playback controls. */
export function TimelineFooter({ isOpen, canOpen }: { readonly isOpen: boolean; readonly canOpen: boolean }) {
  const t = useT()
  return (
    <footer className={styles.time} aria-label={t('shell.timeline')}>
      {isOpen ? (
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
      {canOpen && <TimelineToggle isOpen={isOpen} />}
    </footer>
  )
}
