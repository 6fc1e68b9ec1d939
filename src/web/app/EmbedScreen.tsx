import { ExternalLink } from 'lucide-react'

import { useT } from '../i18n/use-t.ts'
import { useApp, useSession, useStorySelector } from '../session/session-context.tsx'
import type { EmbedSettings } from '../session/store/app-state.ts'
import kit from '../ui/kit/controls.module.css'
import { useWhyCard } from '../ui/kit/why-context.tsx'
import { PanelTabs } from '../ui/panels/PanelTabs.tsx'
import { ActionBar } from '../ui/actions/ActionBar.tsx'
import { useHasActionBar } from '../ui/stage/use-stage-controls.ts'
import { PlaybackControls } from '../ui/timeline/PlaybackControls.tsx'
import { LazyTimeline } from './lazy-timeline.ts'
import { PlaybackButtons } from '../ui/timeline/PlaybackButtons.tsx'
import { LazyWhyCard } from '../ui/explain/LazyWhyCard.tsx'
import styles from './EmbedScreen.module.css'
import { Notices } from './Notices.tsx'
import { StageBody } from './StageBody.tsx'
import { useMinimalEmbedLayers } from './use-minimal-layers.ts'
import { useKeyboardShortcuts } from './use-keyboard-shortcuts.ts'
import { toFullPageUrl } from './share-url.ts'
import { selectOpenStoryKind, CaptionArea } from './CaptionArea.tsx'

/** Layout for an embed: the stage plus only the parts named in the URL, with no page chrome. */
export function EmbedScreen({ embed }: { readonly embed: EmbedSettings }) {
  const t = useT()
  const session = useSession()
  const shown = useApp((state) => state.moment !== null)
  const hasTimeline = embed.parts.includes('timeline')
  const hasPanel = embed.parts.some((part) => part !== 'timeline' && part !== 'narration')
  const why = useWhyCard()
  const hasActions = useHasActionBar()
  // A story's caption strip has its own navigation buttons.
  const hasStoryNav = useStorySelector(selectOpenStoryKind) === 'story' && embed.parts.includes('narration')
  useKeyboardShortcuts(() => undefined)
  useMinimalEmbedLayers(embed)
  const fullPageUrl = (): string => toFullPageUrl(session.link(), session.store.getState().view)
  return (
    <div className={styles.frame}>
      <div className={`${styles.embed} ${hasPanel ? styles.withPanel : ''}`}>
        {/* Comes first so that the story navigation precedes the stage's controls in tab order. */}
        {embed.parts.includes('narration') ? (
          <div className={styles.narration}>
            <CaptionArea armed={false} />
          </div>
        ) : (
          <div className={styles.notices}>
            <Notices />
          </div>
        )}
        <main className={styles.stage} aria-label={t('shell.stage')}>
          <h1 className={kit.srOnly}>etcdscope</h1>
          <StageBody />
          {embed.controls !== 'none' && (
            <a
              className={`${kit.button} ${styles.open}`}
              href="./"
              target="_blank"
              rel="noopener"
              onPointerDown={(event) => (event.currentTarget.href = fullPageUrl())}
              onFocus={(event) => (event.currentTarget.href = fullPageUrl())}
            >
              <span>{t('shell.openWhole')}</span>
              <ExternalLink size={17} aria-hidden />
            </a>
          )}
        </main>
        {hasActions && (
          <div className={styles.actions}>
            <ActionBar layout="row" />
          </div>
        )}
        {why.target !== null && (
          <div className={styles.whyCard}>
            <LazyWhyCard />
          </div>
        )}
        {hasPanel && (
          <aside className={styles.panel} aria-label={t('shell.panel')}>
            {shown && <PanelTabs />}
          </aside>
        )}
        {(hasTimeline || embed.controls === 'full' || (embed.controls === 'play' && !hasStoryNav)) && (
          <footer
            className={`${styles.time} ${embed.controls === 'full' ? styles.full : ''} ${hasTimeline ? '' : styles.compact}`}
            aria-label={t('shell.timeline')}
          >
            {embed.controls === 'play' && <CompactControls />}
            {embed.controls === 'full' && (
              <div className={styles.playbackControls}>
                <PlaybackControls />
              </div>
            )}
            {hasTimeline && (
              <div className={styles.timeline}>
                <LazyTimeline />
              </div>
            )}
          </footer>
        )}
      </div>
    </div>
  )
}

/** Minimal playback controls for an inline embed. */
function CompactControls() {
  const t = useT()
  return (
    <div className={styles.transport} role="group" aria-label={t('timeline.deck')}>
      <PlaybackButtons />
    </div>
  )
}
