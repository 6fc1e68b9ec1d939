import { use, useEffect, useRef, useState } from 'react'

import { formatCompletedUserAction } from '../../../i18n/captions.ts'
import { atLastPhase, isMidInstant } from '../../../model/playhead-time.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { useLiveMode } from '../kit/use-live-mode.ts'
import { useT } from '../kit/use-t.ts'
import { selectPlaybackMode } from '../../session/modes/modes.ts'
import {
  useNameShortener,
  useApp,
  useUiModeSelector,
  useSession,
  useCapabilities,
} from '../../session/session-context.tsx'
import { ViolationIcon } from '../shared/ViolationIcon.tsx'
import controls from '../kit/controls.module.css'
import { ABSTRACT_TERMS, GlossaryText } from '../shared/GlossaryText.tsx'
import { RichText } from '../shared/RichText.tsx'
import { useWhyCard } from '../shared/why-context.tsx'
import { CaptionLinks } from './CaptionLinks.tsx'
import styles from './CaptionBar.module.css'
import { splitCaption } from './split-caption.ts'
import { useCaption } from './use-caption.ts'
import { KEYMAP } from '../../session/keymap.ts'
import { useShortcuts } from '../shared/use-shortcuts.ts'
import { p } from '../../../i18n/text-part.ts'
import { useHasActionBar } from '../stage/controls/use-stage-controls.ts'
import { CauseLink, namesCause } from './CauseLink.tsx'
import { EarlierMilestones } from '../activities/EarlierMilestones.tsx'
import { PHONE_MEDIA_QUERY } from '../kit/breakpoints.ts'
import { useMediaQuery } from '../kit/use-media.ts'
import { goBackToNow } from '../activities/row-actions.ts'
import { ColumnContext } from '../shared/column-context.ts'

const MAX_LINKS = 2

/** The length in letters above which a caption needs a smaller font. */
const MAX_LENGTH = 150
/** The length in letters up to which a caption has room for long member names. */
const MAX_LENGTH_WITH_FULL_NAMES = 110

/**
 * Shows the current caption, its links and an invitation for new users, and announces the caption through
 * aria-live.
 *
 * A caption is a headline, a second line and a row of links, which need about 110 px.
 */
export function CaptionBar() {
  const t = useT()
  const why = useWhyCard()
  const caption = useCaption(t.lang)
  const { ownsWindow, hasActivityList } = useCapabilities()
  const listsStages = (useMediaQuery(PHONE_MEDIA_QUERY) || !ownsWindow) && hasActivityList
  // A notice is drawn over the caption.
  const covered = useApp(({ notice }) => notice !== null)
  const invitation = useInvitation()
  const shorten = useNameShortener()
  const split = splitCaption(caption.parts)
  const { headline, detail } =
    invitation === null || caption.subject !== 'hint'
      ? split
      : { headline: p`${split.headline}${t('why.invite')}`, detail: p`${invitation}` }
  const keepsNames = measureLength(caption.text) <= MAX_LENGTH_WITH_FULL_NAMES
  const isViolation = caption.event?.kind === 'violation'
  const caused = caption.event !== null && namesCause(caption.event) ? caption.event : null
  const explainable = caption.hasWhyCard ? caption.event : null
  // Remember the last explainable event, so that the shortcut still works just after its caption has gone.
  const [last, setLast] = useState(explainable)
  if (explainable !== null && explainable !== last) setLast(explainable)
  const explainedId = why.target?.kind === 'event' ? why.target.event.id : null
  const isOpen = why.target !== null && (explainable === null || explainedId === explainable.id)
  const session = useSession()
  const toggle = (event: typeof explainable): void => {
    if (isOpen) return why.close()
    if (event === null) return
    // The card describes the result, so the picture must not stop halfway through the event's motion.
    if (session.playhead() === event.at && isMidInstant(session.clock().at))
      void session.seek(posAtEndOfInstant(atLastPhase(event.at)))
    const { facts } = caption
    why.open({ ...(facts.kind === 'milestone' && facts.event === event && facts), kind: 'event', event })
  }
  useShortcuts(KEYMAP, () => ({ toggleWhyCard: () => toggle(explainable ?? last) }))
  return (
    <section
      className={styles.captionBar}
      aria-label={t('why.narration')}
      data-embed={!ownsWindow || undefined}
    >
      {/* Keyed by language, so that no text in the previous language remains. Stages pass too quickly to be heard. */}
      <CaptionAnnouncer key={t.lang} text={caption.isStage ? '' : caption.text} />
      <div className={styles.row} inert={covered}>
        <p
          className={styles.caption}
          data-narration=""
          data-long={measureLength(shorten(caption.text)) > MAX_LENGTH || undefined}
        >
          <span className={styles.headline}>
            {isViolation && (
              <span className={styles.violation}>
                <ViolationIcon size={22} />
              </span>
            )}
            <GlossaryText parts={headline} only={ABSTRACT_TERMS} keepsNames={keepsNames} />
          </span>
          {listsStages && caption.isStage === true && caption.event !== null && (
            <EarlierMilestones event={caption.event} count={ownsWindow ? 2 : 1} />
          )}
          <span className={styles.detail}>
            <GlossaryText parts={detail} only={ABSTRACT_TERMS} keepsNames={keepsNames} />
          </span>
        </p>
        <div className={styles.links}>
          <CaptionLinks
            room={MAX_LINKS - Number(explainable !== null) - Number(caused !== null)}
            caption={caption}
          />
          {explainable !== null && (
            <button
              type="button"
              className={`${controls.link} ${styles.why}`}
              aria-expanded={isOpen}
              aria-keyshortcuts="w"
              onClick={() => toggle(explainable)}
            >
              {t('why.why')}
            </button>
          )}
          {caused !== null ? <CauseLink event={caused} /> : <NoteLine />}
        </div>
      </div>
    </section>
  )
}

/** Returns a caption's length in letters. A Han character counts as two. */
function measureLength(text: string): number {
  return text.replace(/\p{Script=Han}/gu, 'mm').length
}

/** Returns the text that names the gestures, while the playground is at rest before the first action. Otherwise null. */
function useInvitation(): string | null {
  const t = useT('why')
  const hasActions = useHasActionBar()
  const { ownsWindow } = useCapabilities()
  const [isDue, canSlash] = useApp(
    ({ route, view, moment }) =>
      [
        view.showsFirstActionHint &&
          route.page === 'playground' &&
          (view.stage.kind === 'cluster' || view.stage.kind === 'logs') &&
          moment?.world.cluster.leaderHasQuorum === true,
        view.stage.kind === 'cluster' && ownsWindow,
      ] as const,
  )
  return isDue && hasActions ? t('gestures', { canSlash }) : null
}

/** The note beside the links: what an undo took back, that the user has rewound or left a branch, or that an action waits for Play. */
function NoteLine() {
  const t = useT()
  const session = useSession()
  const [undone, hasLeftBranch, hasJustActed] = useApp(
    ({ run, moment }) =>
      [
        run.undone,
        run.hasLeftBranch,
        moment !== null && run.userActions.at(-1)?.pos.at === moment.pos.at,
      ] as const,
  )
  const isActionPaused =
    useUiModeSelector((now) => now.context.isPausedByUser && selectPlaybackMode(now) === 'paused') &&
    hasJustActed
  const isInPast = useApp(({ run, moment }) => (run.userActions.at(-1)?.pos.at ?? 0) > (moment?.pos.at ?? 0))
  const { isAppPlayground, isProjected } = useCapabilities()
  // The list has its own way back.
  const isListOpen = useApp(({ view }) => view.isListOpen)
  const showsList = use(ColumnContext) || isListOpen
  if (undone !== null)
    return (
      <p className={styles.note}>
        {t('why.undone')}
        <RichText parts={formatCompletedUserAction(undone, t.lang)} /> ·{' '}
        <button type="button" className={controls.link} onClick={() => void session.redo()}>
          {t('shell.redo')}
        </button>
      </p>
    )
  if (isInPast && (isAppPlayground || isProjected) && !showsList)
    return (
      <p className={styles.note}>
        {t('timeline.inPast')} ·{' '}
        <button type="button" className={controls.link} onClick={() => goBackToNow(session)}>
          {t('timeline.backToNow')}
        </button>
      </p>
    )
  if (isActionPaused)
    return (
      <p className={styles.note}>
        {t('timeline.stillPaused')} ·{' '}
        <button type="button" className={controls.link} onClick={() => session.play()}>
          {t('timeline.playOn')}
        </button>
      </p>
    )
  return hasLeftBranch && !(isProjected && showsList) ? (
    <p className={styles.note}>{t('timeline.leftBranch')}</p>
  ) : null
}

const ANNOUNCE_PLAYING_MS = 4000
/** Minimum time between screen reader announcements while paused or stepping, when the user expects a prompt one. */
const ANNOUNCE_PAUSED_MS = 400

/**
 * Live region that announces the caption: at most once every four seconds during playback, and never while scrubbing.
 */
export function CaptionAnnouncer({ text }: { readonly text: string }) {
  const live = useLiveMode()
  const mode = useUiModeSelector(selectPlaybackMode)
  const [isScrubbing, isPlaying] = [mode === 'scrubbing', mode === 'playing']
  const line = useRef<HTMLSpanElement>(null)
  const announcedAt = useRef(-Infinity)
  useEffect(() => {
    if (isScrubbing || text === '') return
    const everyMs = isPlaying ? ANNOUNCE_PLAYING_MS : ANNOUNCE_PAUSED_MS
    const wait = Math.max(0, announcedAt.current + everyMs - performance.now())
    const timer = setTimeout(() => {
      announcedAt.current = performance.now()
      if (line.current !== null) line.current.textContent = text
    }, wait)
    return () => clearTimeout(timer)
  }, [isScrubbing, isPlaying, text])
  return <span className={controls.srOnly} ref={line} aria-live={live} role="status" />
}
