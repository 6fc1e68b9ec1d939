import { useStore } from 'zustand'

import { useApp, useSession, useStorySelector, useCapabilities } from '../session/session-context.tsx'
import { selectSideBySideRun } from '../session/story/story-state.ts'
import { EmbedBar } from '../ui/embed/EmbedBar.tsx'
import { EmbedStoryCaption } from '../ui/embed/EmbedCaption.tsx'
import { NARROW_MEDIA_QUERY, SHORT_EMBED_MEDIA_QUERY, WIDE_EMBED_MEDIA_QUERY } from '../ui/kit/breakpoints.ts'
import kit from '../ui/kit/controls.module.css'
import { useMediaQuery } from '../ui/kit/use-media.ts'
import { useT } from '../ui/kit/use-t.ts'
import { LazyStoryFigure } from '../ui/panels/LazyStoryFigure.tsx'
import { usePlayback } from '../ui/shared/frame-loop.ts'
import { useStorySideView } from '../ui/shared/use-side-view.ts'
import { useWhyCard } from '../ui/shared/why-context.tsx'
import { SlashPrompt } from '../ui/stage/controls/Slash.tsx'
import { useHasActionBar } from '../ui/stage/controls/use-stage-controls.ts'
import { LinePrompt } from '../ui/stage/inside/LinePrompt.tsx'
import { StorySlider } from '../ui/story/StorySlider.tsx'
import { StageLight } from '../ui/stage/StageLight.tsx'
import styles from './EmbedScreen.module.css'
import { Notices } from './regions/Notices.tsx'
import { StageBody } from './regions/StageBody.tsx'
import { useKeyboardShortcuts } from './use-keyboard-shortcuts.ts'
import { useIsSimpleLayout } from './use-simple-layout.ts'
import { ActionBar, CaptionBar, PanelTabs, WhyCard } from './deferred.ts'
import { ExerciseStrip } from '../ui/story/ExerciseStrip.tsx'
import { EmbedTaskCaption, EmbedTaskControls } from '../ui/embed/EmbedTask.tsx'
import { ErrorBoundary } from '../ui/kit/ErrorBoundary.tsx'

/** Lays out an embed: the picture, its caption, a playground's actions and the control bar, plus any panel that the URL names. */
export function EmbedScreen() {
  const t = useT()
  const { parts = [], controls } = useApp(({ view }) => view.embed) ?? {}
  const hasMoment = useApp(({ moment }) => moment !== null)
  const hasPanel = parts.some((part) => part !== 'timeline' && part !== 'narration')
  const title = useStorySelector(({ context }) => context.story?.title)
  const { embed } = useSession()
  const slider = useStore(embed.status, (status) => status.slider)
  const why = useWhyCard()
  const isTask = useCapabilities().captionAuthor === 'task'
  // Until an exercise has loaded, its layers are unknown.
  const hasActions = useHasActionBar() && !(isTask && title === undefined)
  const isNarrow = useMediaQuery(NARROW_MEDIA_QUERY)
  const isShort = useMediaQuery(SHORT_EMBED_MEDIA_QUERY)
  const sideView = useStorySideView()
  const figure = hasPanel ? null : sideView
  const hasTwoRuns = useStorySelector((now) => selectSideBySideRun(now) !== null)
  const isFigureBeside = useMediaQuery(WIDE_EMBED_MEDIA_QUERY) && figure !== null && !hasTwoRuns
  // In a frame, the host page has the title and the main landmarks.
  const isFramed = window.top !== window
  const [Main, Footer] = isFramed ? (['div', 'div'] as const) : (['main', 'footer'] as const)
  usePlayback()
  useKeyboardShortcuts(() => undefined)
  return (
    <div className={styles.frame} data-embed="">
      <div className={`${styles.embed} ${hasPanel || isFigureBeside ? styles.withPanel : ''}`}>
        {/* The stage has many tab stops, so the controls come first. */}
        {(controls !== 'none' || parts.includes('timeline')) && (
          <Footer className={styles.bar}>
            {slider !== null && <StorySlider slider={slider} onSlide={(index) => embed.slide(index)} />}
            <EmbedBar>{isTask ? <EmbedTaskControls /> : null}</EmbedBar>
          </Footer>
        )}
        {hasActions && (
          <div className={styles.actions}>
            <ErrorBoundary>
              <ActionBar isCompact={isNarrow} />
            </ErrorBoundary>
          </div>
        )}
        <div
          className={styles.caption}
          data-reserved={parts.includes('narration') || undefined}
          tabIndex={isShort && parts.includes('narration') ? 0 : undefined}
        >
          {parts.includes('narration') ? (
            <ErrorBoundary>
              <Caption />
            </ErrorBoundary>
          ) : (
            <Notices />
          )}
        </div>
        <Main className={styles.stage} aria-label={isFramed ? undefined : t('shell.stage')}>
          {!isFramed && <h1 className={kit.srOnly}>{title ?? 'etcdscope'}</h1>}
          {figure === null || isFigureBeside ? (
            <StageBody />
          ) : (
            <LazyStoryFigure shown={figure}>
              <StageBody />
            </LazyStoryFigure>
          )}
          <StageLight />
        </Main>
        {why.target !== null && (
          <div className={styles.whyCard}>
            <ErrorBoundary>
              <WhyCard />
            </ErrorBoundary>
          </div>
        )}
        {(hasPanel || isFigureBeside) && (
          <aside className={styles.panel} aria-label={t('shell.panel')}>
            {figure !== null ? <LazyStoryFigure shown={figure} /> : hasMoment && <PanelTabs />}
          </aside>
        )}
      </div>
    </div>
  )
}

/** Shows the caption of the story, an exercise's task, or else the live narration. */
function Caption() {
  const story = useStorySelector((now) => now)
  const { captionAuthor } = useCapabilities()
  // Live narration uses terms that the introductory exercises have not taught yet.
  const isSimple = useIsSimpleLayout()
  const liveNarration = (
    <>
      <CaptionBar />
      <SlashPrompt />
      <LinePrompt />
    </>
  )
  if (captionAuthor === 'task')
    return (
      <Notices>
        <EmbedTaskCaption />
      </Notices>
    )
  if (captionAuthor === 'exercise')
    return (
      <ExerciseStrip now={story} guide={null}>
        <Notices>{!isSimple && liveNarration}</Notices>
      </ExerciseStrip>
    )
  return <Notices>{captionAuthor === 'live' ? liveNarration : <EmbedStoryCaption />}</Notices>
}
