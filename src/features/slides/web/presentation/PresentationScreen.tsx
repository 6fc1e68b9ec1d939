import { useLayoutEffect, useState } from 'react'

import { withHashParams } from '../../../../base/hash-params.ts'
import { HelpDialog } from '../../../../web/layouts/regions/HelpDialog.tsx'
import { useKeyboardShortcuts } from '../../../../web/layouts/use-keyboard-shortcuts.ts'
import {
  useApp,
  useCapabilities,
  useSession,
  useStorySelector,
} from '../../../../web/session/session-context.tsx'
import { getStoryMode } from '../../../../web/session/story/story-state.ts'
import controls from '../../../../web/ui/kit/controls.module.css'
import { lazyComponent } from '../../../../web/ui/kit/lazy-component.tsx'
import { isOverlayOpen } from '../../../../web/ui/kit/overlay.ts'
import { useViewport } from '../../../../web/ui/kit/use-media.ts'
import { useT } from '../../../../web/ui/kit/use-t.ts'
import { checkShareable } from '../../../../web/ui/shared/links.ts'
import { setPresentationMode } from '../../../../web/ui/shared/session-actions.ts'
import { useShortcuts } from '../../../../web/ui/shared/use-shortcuts.ts'
import { useWhyCard } from '../../../../web/ui/shared/why-context.tsx'
import { useLogsOptions } from '../../../../web/ui/stage/controls/use-stage-controls.ts'
import { buildStoryNavItems, useGuideForNavigation } from '../../../../web/ui/story/story-navigation.ts'
import { PRESENTATION_KEYMAP } from '../keymap.ts'
import { LectureView } from './LectureView.tsx'
import styles from './PresentationScreen.module.css'
import { ProjectedPlayground } from './ProjectedPlayground.tsx'
import { Scaled } from './Scaled.tsx'
import { SceneListDialog } from './SceneListDialog.tsx'
import { usePlaylist } from './use-playlist.ts'

const QrCode = lazyComponent(async () => (await import('./QrCode.tsx')).QrCode)

/**
 * The least size in which each screen is laid out, before it is enlarged to fill the window. At 1280 × 720, the playground's
 * smallest text, 14 px, becomes 18 px.
 */
const DESIGN_SIZES = { lecture: { width: 1366, height: 768 }, playground: { width: 992, height: 558 } }

/** Presentation mode: a lecture while a story is narrated, and otherwise the playground. Has the keys that both share. */
export function PresentationScreen() {
  const t = useT('presentation')
  const session = useSession()
  const guide = useGuideForNavigation()
  const { context } = useStorySelector((now) => now)
  const playlist = usePlaylist(context, guide)
  const hasSlide = playlist?.slide != null
  const { captionAuthor, hasDetails } = useCapabilities()
  const isLecture = captionAuthor === 'story' || hasSlide
  const [dialog, setDialog] = useState<'help' | 'stories' | null>(null)
  const [blank, setBlank] = useState<'blank' | 'end' | 'qr' | null>(null)
  const [hasCaption, setHasCaption] = useState(true)
  const places = playlist?.places ?? buildStoryNavItems(context, guide).filter(({ name }) => name !== null)
  const hasPlaces = places.length > 0 && context.source?.kind !== 'demo'
  const showsLogs = useLogsOptions() !== undefined
  const toggleLogs = (): void => session.switchView(showsLogs ? 'cluster' : 'logs')
  const leave = (): void => setPresentationMode(session, false)
  const showQrCode = (): void => {
    if (checkShareable(session)) setBlank('qr')
  }
  const isEscapeTaken = useIsEscapeTaken(isLecture)
  const hasPanel = useApp(({ view }) => view.isDetailsOpen) && hasDetails
  const resume = useResume(isLecture)
  useKeyboardShortcuts(() => setDialog('help'))
  useShortcuts(PRESENTATION_KEYMAP, () => ({
    listStories: hasPlaces && (() => setDialog('stories')),
    toggleCaptions: () => setHasCaption(!hasCaption),
    blank: () => setBlank('blank'),
    unblank: blank !== null && (() => setBlank(null)),
    showQrCode,
    toggleLogs: !hasSlide && toggleLogs,
    cancel: !isEscapeTaken && (hasPanel ? () => session.setView({ isDetailsOpen: false }) : leave),
    leave,
  }))
  useLayoutEffect(() => {
    // Escape exits fullscreen without firing a key event, so listen for the exit itself.
    const onFullscreenChange = (): void => {
      if (document.fullscreenElement !== null || document.querySelector('dialog[open]') !== null) return
      if (!isEscapeTaken && !hasPanel && !isOverlayOpen()) return setPresentationMode(session, false)
      document.body.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true }),
      )
    }
    document.addEventListener('fullscreenchange', onFullscreenChange)
    return () => document.removeEventListener('fullscreenchange', onFullscreenChange)
  }, [session, isEscapeTaken, hasPanel])
  const { scale, width } = usePageScale(DESIGN_SIZES[isLecture ? 'lecture' : 'playground'])
  const shared = { hasCaption, isBlank: blank !== null, onQrCode: showQrCode, onLeave: leave }
  return (
    <Scaled
      by={scale}
      className={styles.screen}
      data-presentation=""
      data-lecture={isLecture ? '' : undefined}
    >
      {isLecture ? (
        <LectureView
          {...shared}
          guide={guide}
          playlist={playlist}
          logsToggle={{ label: t(showsLogs ? 'showCluster' : 'showLogs'), run: toggleLogs }}
          onList={places.length > 1 ? () => setDialog('stories') : null}
          onEnd={() => setBlank('end')}
        />
      ) : (
        <ProjectedPlayground {...shared} width={width} onResume={resume} />
      )}
      {dialog === 'help' && <HelpDialog onClose={() => setDialog(null)} />}
      {dialog === 'stories' && <SceneListDialog items={places} onClose={() => setDialog(null)} />}
      {blank !== null && (
        <button type="button" className={styles.blank} onClick={() => setBlank(null)}>
          {blank === 'qr' ? (
            <QrCode link={withHashParams(session.link(), { present: null })} />
          ) : (
            <span className={blank === 'end' ? styles.end : controls.srOnly}>{t(blank)}</span>
          )}
        </button>
      )}
    </Scaled>
  )
}

/**
 * Returns the action that leads back to the story that the presenter broke into, or null if there is none. It outlasts a demo
 * or a new cluster, which close the story.
 */
function useResume(isLecture: boolean): (() => void) | null {
  const session = useSession()
  const { phase, context } = useStorySelector((now) => now)
  const [left, setLeft] = useState<typeof context | null>(null)
  if (isLecture && left !== null) setLeft(null)
  if (!isLecture && phase === 'takenOver' && left !== context && getStoryMode(context) === 'story')
    setLeft(context)
  if (left?.source == null) return null
  const { source, step } = left
  return () => {
    session.select(null)
    if (phase === 'takenOver') session.sendToStory({ type: 'GO' })
    else session.openStory(source, step)
  }
}

/** Returns whether Escape has something to close before it ends the presentation: a card, a line or a demo. */
function useIsEscapeTaken(isLecture: boolean): boolean {
  const hasWhyCard = useWhyCard().target !== null
  const isDemo = useCapabilities().captionAuthor === 'demo'
  const isInUse = useApp(({ view }) => (view.selection ?? view.slash ?? view.line) !== null)
  return !isLecture && (hasWhyCard || isDemo || isInUse)
}

/**
 * Returns the factor that makes a layout of at least this size fill the window, and the layout's width. Dialogs read the
 * factor from `--page-scale`.
 */
function usePageScale(least: Readonly<Record<'width' | 'height', number>>) {
  const { width, height } = useViewport()
  const scale = Math.min(width / least.width, height / least.height)
  useLayoutEffect(() => {
    const { style } = document.documentElement
    style.setProperty('--page-scale', String(scale))
    return () => void style.removeProperty('--page-scale')
  }, [scale])
  return { scale, width: width / scale }
}
