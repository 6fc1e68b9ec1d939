import { ExternalLink, Pause, Play, SkipBack } from 'lucide-react'
import { useEffect } from 'react'

import { useT } from '../ui/kit/use-t.ts'
import { selectPlaybackMode } from '../session/modes/modes.ts'
import { selectDemo } from '../session/steps/step-machine.ts'
import { selectSideBySideRun } from '../session/story/story-machine.ts'
import {
  useActionsLocked,
  useApp,
  useSession,
  useStepSelector,
  useStorySelector,
  useUiModeSelector,
} from '../session/session-context.tsx'
import type { EmbedSettings } from '../session/store/app-state.ts'
import kit from '../ui/kit/controls.module.css'
import { useMediaQuery } from '../ui/kit/use-media.ts'
import { useStorySideView } from '../ui/shared/use-side-view.ts'
import { useWhyCard } from '../ui/shared/why-context.tsx'
import { LazyStoryFigure } from '../ui/panels/LazyStoryFigure.tsx'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { usePlayback } from '../ui/shared/frame-loop.ts'
import { useHasActionBar } from '../ui/stage/controls/use-stage-controls.ts'
import { LazyWhyCard } from '../ui/explain/LazyWhyCard.tsx'
import styles from './EmbedScreen.module.css'
import { Notices } from './regions/Notices.tsx'
import { parseUrlHash, resolveRunFromUrlHash } from '../session/url/parse-url.ts'
import { playAction } from '../ui/shared/session-actions.ts'
import { StageBody } from './regions/StageBody.tsx'
import { useKeyboardShortcuts } from './use-keyboard-shortcuts.ts'
import { toFullPageUrl } from '../ui/share/share-url.ts'
import { selectOpenStoryKind, CaptionArea } from './regions/CaptionArea.tsx'
import { WIDE_EMBED_MEDIA_QUERY, NARROW_MEDIA_QUERY } from '../ui/kit/breakpoints.ts'

// A story needs none of these, nor the menu library that they bring along.
const PanelTabs = lazyComponent(async () => (await import('../ui/panels/PanelTabs.tsx')).PanelTabs)
const ActionBar = lazyComponent(async () => (await import('../ui/actions/ActionBar.tsx')).ActionBar)
const Timeline = lazyComponent(async () => (await import('../ui/timeline/Timeline.tsx')).Timeline)
const TimelineTrack = lazyComponent(async () => (await import('../ui/timeline/Timeline.tsx')).TimelineTrack)
const PlaybackButtons = lazyComponent(
  async () => (await import('../ui/timeline/PlaybackButtons.tsx')).PlaybackButtons,
)

const DEFAULT_EMBED: EmbedSettings = { parts: ['narration'], controls: 'full', lock: null }

/** Layout for an embed: the stage plus only the parts named in the URL, with no page chrome. */
export function EmbedScreen() {
  const embed = useApp(({ view }) => view.embed) ?? DEFAULT_EMBED
  const t = useT()
  const session = useSession()
  const { parts, controls, playground, demo } = embed
  const shown = useApp((state) => state.moment !== null)
  const hasTimeline = parts.includes('timeline')
  const hasNarration = parts.includes('narration')
  const hasPanel = parts.some((part) => part !== 'timeline' && part !== 'narration')
  const title = useStorySelector(({ context }) => context.story?.title)
  const why = useWhyCard()
  const hasActions = useHasActionBar()
  const isLocked = useActionsLocked()
  const isNarrow = useMediaQuery(NARROW_MEDIA_QUERY)
  const sideView = useStorySideView()
  const figure = hasPanel ? null : sideView
  const hasTwoRuns = useStorySelector((now) => selectSideBySideRun(now) !== null)
  const isFigureBeside = useMediaQuery(WIDE_EMBED_MEDIA_QUERY) && figure !== null && !hasTwoRuns
  usePlayback(figure !== null && !isFigureBeside)
  // A story's caption strip has its own navigation buttons, and a playground or a demo only needs Pause.
  const hasStoryNav = useStorySelector(selectOpenStoryKind) === 'story' && hasNarration
  const hasFooter =
    hasTimeline ||
    controls === 'full' ||
    (controls === 'play' && !hasStoryNav && !((playground ?? demo) !== undefined && hasNarration))
  useKeyboardShortcuts(() => undefined)
  useEffect(forwardFocus, [])
  const reload = (): Promise<void> => {
    const { recording, at } = resolveRunFromUrlHash(parseUrlHash(location.hash).state)
    session.setView({ selection: null, line: null })
    return session.load(recording, at)
  }
  return (
    <div className={styles.frame}>
      <div className={`${styles.embed} ${hasPanel || isFigureBeside ? styles.withPanel : ''}`}>
        {/* The buttons and the story navigation precede the stage's controls in tab order. */}
        {playground !== undefined && !isLocked ? (
          <div className={styles.buttons}>
            <ActionBar isCompact={isNarrow} onReset={() => playAction(session, reload)} />
          </div>
        ) : (
          hasActions && (
            <div className={styles.actions}>
              <ActionBar isCompact={isNarrow} />
            </div>
          )
        )}
        {hasNarration ? (
          <div
            className={styles.narration}
            data-kind={hasStoryNav ? 'story' : demo ? 'demo' : playground && 'playground'}
          >
            <div className={styles.textArea}>
              <CaptionArea />
            </div>
            {!hasFooter && controls !== 'none' && (
              <div className={styles.tools}>
                {playground !== undefined && <PauseButton />}
                {demo !== undefined && (
                  <DemoButton onRestart={() => void reload().then(() => session.playDemo(demo))} />
                )}
                <FullPageLink />
              </div>
            )}
          </div>
        ) : (
          <div className={styles.notices}>
            <Notices />
          </div>
        )}
        <main className={styles.stage} aria-label={t('shell.stage')}>
          <h1 className={kit.srOnly}>{title ?? 'etcdscope'}</h1>
          {figure === null || isFigureBeside ? (
            <StageBody />
          ) : (
            <LazyStoryFigure shown={figure}>
              <StageBody />
            </LazyStoryFigure>
          )}
        </main>
        {why.target !== null && (
          <div className={styles.whyCard}>
            <LazyWhyCard />
          </div>
        )}
        {(hasPanel || isFigureBeside) && (
          <aside className={styles.panel} aria-label={t('shell.panel')}>
            {figure !== null ? <LazyStoryFigure shown={figure} /> : shown && <PanelTabs />}
          </aside>
        )}
        {hasFooter && (
          <footer className={styles.time} aria-label={t('shell.timeline')}>
            {controls === 'play' && (
              <div className={styles.transport} role="group" aria-label={t('timeline.playbackControls')}>
                <PlaybackButtons stepUnit="caption" />
              </div>
            )}
            {controls === 'full' ? <Timeline hasTrack={hasTimeline} /> : hasTimeline && <TimelineTrack />}
            {controls !== 'none' && <FullPageLink />}
          </footer>
        )}
      </div>
    </div>
  )
}

/** The element focuses its frame when the user starts it. This passes the focus on to Next or Write. Returns a cleanup function. */
function forwardFocus(): () => void {
  const forward = (): void =>
    void setTimeout(() => {
      if (document.activeElement !== document.body || !document.hasFocus() || window.top === window) return
      document
        .querySelector<HTMLElement>('[aria-keyshortcuts=ArrowRight], [aria-keyshortcuts=n]')
        ?.focus({ preventScroll: true })
    })
  addEventListener('focus', forward, { once: true })
  return () => removeEventListener('focus', forward)
}

function PauseButton() {
  const t = useT('timeline')
  const session = useSession()
  const isPlaying = useUiModeSelector(selectPlaybackMode) === 'playing'
  const [Icon, label] = isPlaying ? [Pause, t('pause')] : [Play, t('play')]
  return (
    <button
      type="button"
      className={styles.tool}
      aria-label={label}
      title={label}
      onClick={() => session.toggle()}
    >
      <Icon size={17} fill="currentColor" aria-hidden />
    </button>
  )
}

/** Pauses a demo while it has steps to play, and otherwise starts it over on a fresh cluster. */
function DemoButton({ onRestart }: { readonly onRestart: () => void }) {
  const t = useT('showMe')
  const isPlaying = useStepSelector((now) => selectDemo(now)?.held === false)
  const isLocked = useActionsLocked()
  if (isPlaying) return <PauseButton />
  if (isLocked) return null
  return (
    <button
      type="button"
      className={styles.tool}
      aria-label={t('startOver')}
      title={t('startOver')}
      onClick={onRestart}
    >
      <SkipBack size={17} fill="currentColor" aria-hidden />
    </button>
  )
}

/** Opens the displayed moment in the full page. */
function FullPageLink() {
  const t = useT('shell')
  const session = useSession()
  const update = ({ currentTarget }: { readonly currentTarget: HTMLAnchorElement }): void => {
    currentTarget.href = toFullPageUrl(session.link(), session.store.getState().view)
  }
  return (
    <a
      className={styles.tool}
      href="./"
      target="_blank"
      rel="noopener"
      aria-label={t('openWhole')}
      title={t('openWhole')}
      onPointerDown={update}
      onFocus={update}
    >
      <ExternalLink size={18} aria-hidden />
    </a>
  )
}
