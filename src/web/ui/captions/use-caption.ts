import type { Lang } from '../../../base/lang.ts'
import { useEffect, useRef, useState } from 'react'

import { selectPlaybackMode } from '../../session/machines/modes.ts'
import { useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { DisplayedMoment } from '../../session/store/app-state.ts'
import { subscribeToAnimationFrame } from '../kit/frame-loop.ts'
import { captionDwellMs, pickCaptionAtStep, pickCaptionWhilePlaying } from './caption-scheduler.ts'
import { latestCaptions, type EventCaption } from './event-caption.ts'

/** The current event caption, or null when there is none and the idle cluster is described instead. */
export type CurrentEventCaption = EventCaption | null

/** Delay between the end of the last event caption and the idle caption. It does not apply when there is no leader. */
const IDLE_DELAY_MS = 6000
const MAX_RECENT_CAPTIONS = 90

/** The current caption, and the viewer time in ms until which it stays if no new event occurs. */
interface CaptionState {
  readonly caption: CurrentEventCaption
  readonly untilMs: number
}

/**
 * Returns the current caption: that of the displayed step when paused, or of a recent event during playback. While
 * `held` is true (the pointer is over it), playback does not replace it.
 */
export function useCaption(lang: Lang, held: boolean): CurrentEventCaption {
  const session = useSession()
  const [shown, setShown] = useState<CurrentEventCaption>(() => computeCaption(session, lang).caption)
  const [renderedLang, setRenderedLang] = useState(lang)
  // Recompute during render, so that no frame shows a caption in the previous language.
  if (renderedLang !== lang) {
    setRenderedLang(lang)
    setShown(computeCaption(session, lang).caption)
  }
  const last = useRef<{ readonly key: readonly unknown[]; readonly untilMs: number }>({ key: [], untilMs: 0 })
  useEffect(() => {
    const update = (): void => {
      const { moment, run } = session.store.getState()
      const isPlaying = selectPlaybackMode(session.modes.getSnapshot()) === 'playing'
      if (held && isPlaying) return
      const hasLeader = moment?.world.cluster.leaderHasQuorum
      const key = [lang, isPlaying, run.epoch, hasLeader, isPlaying ? moment?.events : moment?.pos]
      const isUnchanged = key.every((part, i) => part === last.current.key[i])
      if (isUnchanged && (!isPlaying || session.viewMs(session.playhead()) < last.current.untilMs)) return
      const { caption, untilMs } = computeCaption(session, lang)
      last.current = { key, untilMs }
      setShown(caption)
    }
    update()
    // Update on store changes, so that the caption renders together with its state, and on every frame for time-based
    // expiry.
    const unsubscribers = [session.store.subscribe(update), subscribeToAnimationFrame(update)]
    return () => unsubscribers.forEach((stop) => stop())
  }, [session, lang, held])
  return shown
}

/** Computes the caption for the playhead position. A pure function of the session's state. */
export function computeCaption(session: Session, lang: Lang): CaptionState {
  const { moment } = session.store.getState()
  if (moment === null) return { caption: null, untilMs: Infinity }
  const leaderless = !moment.world.cluster.leaderHasQuorum
  const captions = recentCaptions(moment, lang, leaderless)
  if (selectPlaybackMode(session.modes.getSnapshot()) !== 'playing')
    return { caption: pickCaptionAtStep(captions, moment.pos), untilMs: Infinity }
  const nowMs = session.viewMs(session.playhead())
  const top = pickCaptionWhilePlaying(captions, nowMs, (at) => session.viewMs(at))
  if (top === null) return { caption: null, untilMs: Infinity }
  const { caption, untilMs } = top
  const overMs =
    session.viewMs(caption.event.at) +
    (leaderless ? captionDwellMs(caption) : captionDwellMs(caption) * 2 + IDLE_DELAY_MS)
  return nowMs > overMs ? { caption: null, untilMs } : { caption, untilMs: Math.min(untilMs, overMs) }
}

function recentCaptions(
  { events }: DisplayedMoment,
  lang: Lang,
  leaderless: boolean,
): ReturnType<typeof latestCaptions> {
  return latestCaptions(events, lang, MAX_RECENT_CAPTIONS, (event) => leaderless && isBackgroundWrite(event))
}

/**
 * Returns whether an event is routine write traffic, which must not hide the more important caption that there is no
 * leader.
 */
function isBackgroundWrite(event: TraceEvent): boolean {
  return event.kind === 'proposed' || (event.kind === 'client-sent' && !event.byUser)
}
