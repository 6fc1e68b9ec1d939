import { useEffect, useState, type PointerEvent } from 'react'

import { playbackOf, type PlaybackMode } from '../session/machines/modes.ts'
import { useApp, useSession } from '../session/session-context.tsx'
import { comparePos } from '../../model/position.ts'
import { isNewsOfRun } from '../../model/recording/refusal.ts'
import type { AppState, Notice } from '../session/store/app-state.ts'

const NEWS_STAYS_MS = 6000
/** Time to notice a refusal, and to read it slowly, even aloud. */
const REFUSAL_STAYS_MS = 6000
const LETTER_MS = 100

/**
 * Takes the notice away when it has been read, or when the reader went on and it speaks of a moment that is over. It
 * waits while a pointer or the focus is on it: the answer is what tells that. A notice about a bad address, or
 * about a link that now plays differently, stays until the reader's first action or until it is dismissed.
 */
export function useNoticeLife() {
  const session = useSession()
  const notice = useApp((state) => state.notice)
  // Which one: whatever goes under a pointer never hears that it left.
  const [held, hold] = useState<number | null>(null)
  const isHeld = notice !== null && held === notice.id
  useEffect(() => {
    if (notice === null) return
    const mode = (): PlaybackMode => playbackOf(session.modes.getSnapshot())
    const before = { ...session.store.getState(), mode: mode() }
    return session.store.subscribe((now) => {
      if (now.notice === notice && isOver(notice, before, { ...now, mode: mode() })) session.dismissNotice()
    })
  }, [notice, session])
  useEffect(() => {
    if (notice === null || isHeld || isOfAddress(notice)) return
    const timer = setTimeout(() => session.dismissNotice(), staysMs(notice))
    return () => clearTimeout(timer)
  }, [notice, isHeld, session])
  return {
    // One that appears under a pointer that rests is not held by it.
    onPointerMove: ({ movementX, movementY }: PointerEvent) => {
      if (movementX !== 0 || movementY !== 0) hold(notice?.id ?? null)
    },
    onPointerLeave: () => hold(null),
    onFocus: () => hold(notice?.id ?? null),
    onBlur: () => hold(null),
  }
}

type Shown = Pick<AppState, 'run' | 'moment'> & { readonly mode: PlaybackMode }

/** Whether the reader has gone on since: another action, another moment looked at. */
function isOver(notice: Notice, before: Shown, now: Shown): boolean {
  if (isOfAddress(notice)) return now.run.lastAction !== before.run.lastAction
  if (now.run.epoch !== before.run.epoch || now.mode === 'scrubbing') return true
  const stands = before.mode === 'paused' && now.mode === 'paused'
  return stands && before.moment !== null && now.moment !== null && !isSame(before.moment, now.moment)
}

function isSame(one: NonNullable<AppState['moment']>, other: NonNullable<AppState['moment']>): boolean {
  return comparePos(one.pos, other.pos) === 0
}

function isOfAddress({ refusal }: Notice): boolean {
  return refusal !== null && (refusal.why === 'several' || isNewsOfRun(refusal))
}

function staysMs({ tone, text }: Notice): number {
  return tone === 'news' ? NEWS_STAYS_MS : REFUSAL_STAYS_MS + text.length * LETTER_MS
}
