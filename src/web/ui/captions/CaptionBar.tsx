import { useEffect, useRef, useState } from 'react'

import { formatCompletedUserAction } from '../../../i18n/captions.ts'
import { useT } from '../kit/use-t.ts'
import { hasLayer } from '../../../model/frames/layers.ts'
import { selectPlaybackMode } from '../../session/modes/modes.ts'
import {
  useApp,
  useIsLive,
  useUiModeSelector,
  useSession,
  useReaderWord,
  useStepSelector,
} from '../../session/session-context.tsx'
import { comparePos } from '../../../model/position.ts'
import type { AppState } from '../../session/store/app-state.ts'
import { ViolationIcon } from '../shared/ViolationIcon.tsx'
import controls from '../kit/controls.module.css'
import { RichText } from '../shared/RichText.tsx'
import { SHORT_SCREEN_MEDIA_QUERY, PHONE_MEDIA_QUERY } from '../kit/breakpoints.ts'
import { useMediaQuery } from '../kit/use-media.ts'
import { useWhyCard } from '../shared/why-context.tsx'
import { LazyWhyCard } from '../explain/LazyWhyCard.tsx'
import { lazyComponent } from '../kit/lazy-component.tsx'
import { RemoveMemberButton, ShowBytesLink, FollowWriteLink } from './CaptionLinks.tsx'
import styles from './CaptionBar.module.css'
import { splitCaption } from './split-caption.ts'
import { useCaption } from './use-caption.ts'
import { KEYMAP } from '../../session/keymap.ts'
import { useShortcuts } from '../shared/use-shortcuts.ts'

const ViolationActions = lazyComponent(async () => (await import('./ViolationActions.tsx')).ViolationActions)
const WriteStepper = lazyComponent(async () => (await import('./WriteStepper.tsx')).WriteStepper)

/**
 * Shows the current caption, its actions (Why?, Undo) and a hint for new users, and announces the caption through
 * aria-live.
 *
 * A caption is a headline, a second line and a row of links, which need about 110 px. The bar grows when the why-card opens
 * inline. In short windows, on phones and in embeds, the layout shows the card elsewhere.
 */
export function CaptionBar() {
  const t = useT()
  const why = useWhyCard()
  const caption = useCaption(t.lang)
  const [low, phone] = [useMediaQuery(SHORT_SCREEN_MEDIA_QUERY), useMediaQuery(PHONE_MEDIA_QUERY)]
  const embed = useApp(({ view }) => view.embed !== null)
  // A notice is drawn over the caption.
  const covered = useApp(({ notice }) => notice !== null)
  const showsCardInline = why.target !== null && !embed && !low && !phone
  const { headline, detail } = splitCaption(caption.parts)
  const isViolation = caption.event?.kind === 'violation'
  const explainable = caption.hasWhyCard ? caption.event : null
  // Remember the last explainable event, so that the shortcut still works just after its caption has gone.
  const [last, setLast] = useState(explainable)
  if (explainable !== null && explainable !== last) setLast(explainable)
  const explainedId = why.target?.kind === 'event' ? why.target.event.id : null
  const isOpen = why.target !== null && (explainable === null || explainedId === explainable.id)
  const toggle = (event: typeof explainable): void =>
    isOpen ? why.close() : event !== null ? why.open({ kind: 'event', event }) : undefined
  useShortcuts(KEYMAP, () => ({ toggleWhyCard: () => toggle(explainable ?? last) }))
  const isFollowing = useStepSelector(({ context }) => context.sequence?.kind === 'write')
  return (
    <section
      className={styles.captionBar}
      aria-label={t('why.narration')}
      data-embed={embed || undefined}
      data-unfolds={showsCardInline || undefined}
    >
      {/* Keyed by language, so that no text in the previous language remains. */}
      <CaptionAnnouncer key={t.lang} text={caption.text} />
      {showsCardInline ? (
        <LazyWhyCard />
      ) : (
        <div className={styles.row} inert={covered}>
          <p className={styles.caption} data-narration="" data-long={isLong(caption.text) || undefined}>
            <span className={styles.headline}>
              {isViolation && (
                <span className={styles.violation}>
                  <ViolationIcon size={22} />
                </span>
              )}
              <RichText parts={headline} />
            </span>
            <span className={styles.detail}>
              <RichText parts={detail} />
            </span>
          </p>
          <div className={styles.links}>
            {isFollowing && <WriteStepper />}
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
            {!isFollowing && <FollowWriteLink event={caption.event} />}
            <ShowBytesLink event={caption.event ?? undefined} />
            <RemoveMemberButton />
            {isViolation ? <ViolationActions /> : !isFollowing && <NoteLine />}
          </div>
        </div>
      )}
    </section>
  )
}

/** Returns whether a caption needs a smaller font to fit. A Han character counts as two letters. */
function isLong(text: string): boolean {
  return text.replace(/\p{Script=Han}/gu, 'mm').length > 150
}

/**
 * The line under the caption: *n2 crashed · Undo* after an action, *Undone: n2 crashed · Redo* after an undo. Before
 * the first action it shows an introduction, then a hint.
 */
function NoteLine() {
  const t = useT()
  const session = useSession()
  const { action, undone, undoable, redoable, leader, showsFirstActionHint } = useApp((state) => ({
    action: lastActionBeforePlayhead(state),
    undone: state.run.undone,
    undoable: state.run.undoable,
    redoable: state.run.redoable,
    leader: state.moment?.world.cluster.leaderHasQuorum === true ? state.moment.world.cluster.leader : null,
    showsFirstActionHint:
      state.view.showsFirstActionHint &&
      state.view.inside === null &&
      state.view.embed?.playground === undefined &&
      state.view.embed?.lock !== 'act' &&
      state.view.embed?.lock !== 'all',
  }))
  const word = useReaderWord()
  const hasLeftBranch = useApp(({ run }) => run.hasLeftBranch)
  const hasFullDetail = useApp(({ view }) => hasLayer(view.detail, 'menu'))
  const isLive = useIsLive()
  const touch = useMediaQuery('(pointer: coarse)')
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const redo = (
    <button type="button" className={controls.link} onClick={() => void session.redo()}>
      {t('shell.redo')}
    </button>
  )
  if (undone !== null) {
    return (
      <p className={styles.note}>
        {t('why.undone')}
        <RichText parts={formatCompletedUserAction(undone, t.lang)} /> · {redo}
        {/* On a phone, the header has no room for the Undo button. */}
        {undoable && phone && (
          <>
            {' · '}
            <button type="button" className={controls.link} onClick={() => void session.undo()}>
              {t('shell.undo')}
            </button>
          </>
        )}
      </p>
    )
  }
  if (showsFirstActionHint && word !== null)
    return (
      <p className={styles.note}>
        <i className={styles.hint}>{t('tour.challenge', { word: word.key })}</i>
      </p>
    )
  if (undoable && hasLeftBranch)
    return (
      <p className={styles.note}>
        {t('timeline.leftBranch')}
        {' · '}
        <button type="button" className={controls.link} onClick={() => void session.undo()}>
          {t('shell.undo')}
        </button>
      </p>
    )
  if (undoable && action !== null) {
    return (
      <p className={styles.note}>
        <span className={styles.action}>
          <RichText parts={formatCompletedUserAction(action.input, t.lang)} /> ·{' '}
        </span>
        <button type="button" className={controls.link} onClick={() => void session.undo()}>
          {t('shell.undo')}
        </button>
      </p>
    )
  }
  if (redoable && phone) return <p className={styles.note}>{redo}</p>
  // Below full detail, a click on a member crashes it directly, so the hint about a second button does not apply.
  if (!showsFirstActionHint || !hasFullDetail || (isLive && leader === null)) return null
  return (
    <p className={styles.note}>
      {leader === null ? (
        t('why.whatThisIs')
      ) : (
        <i className={styles.hint}>{t('why.invite', { member: leader, touch })}</i>
      )}
    </p>
  )
}

/** Returns the input of the user's last action that the playhead passed last, or null if it has passed none. */
function lastActionBeforePlayhead({ run, moment }: AppState): AppState['run']['lastAction'] {
  const { lastAction, recording } = run
  if (lastAction === null || moment === null || comparePos(lastAction.pos, moment.pos) > 0) return null
  return recording?.inputs.findLast(({ pos }) => comparePos(pos, moment.pos) <= 0) ?? lastAction
}

const ANNOUNCE_PLAYING_MS = 4000
/** Minimum time between screen reader announcements while paused or stepping, when the user expects a prompt one. */
const ANNOUNCE_PAUSED_MS = 400

/**
 * Live region that announces the caption: at most once every four seconds during playback, and never while scrubbing.
 */
function CaptionAnnouncer({ text }: { readonly text: string }) {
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
  return <span className={controls.srOnly} ref={line} aria-live="polite" role="status" />
}
