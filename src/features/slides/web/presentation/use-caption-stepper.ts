import type { Lang } from '../../../../base/lang.ts'
import { useEffect, useRef, useState } from 'react'

import { useSession } from '../../../../web/session/session-context.tsx'
import { comparePos, type Pos } from '../../../../model/position.ts'
import { hasCaption } from '../../../../model/events/event-display.ts'
import type { FrameCaption } from '../../../../web/ui/captions/frame-caption.ts'
import { useCaption } from '../../../../web/ui/captions/use-caption.ts'

/** Steps through a run one caption at a time. Each caption stays until the presenter advances. */
export interface CaptionStepper {
  readonly narration: FrameCaption
  /** Plays to the next captioned event and pauses there. If called again before then, pauses at once. */
  readonly next: () => void
  readonly back: () => void
}

export function useCaptionStepper(lang: Lang): CaptionStepper {
  const session = useSession()
  const narration = useCaption(lang)
  /** Caption to keep showing while playing to the next one. Undefined while paused or playing freely. */
  const [frozen, setFrozen] = useState<FrameCaption | undefined>(undefined)
  /** Positions that the presenter advanced from, for going back. */
  const trail = useRef<readonly Pos[]>([])
  const isAdvancing = frozen !== undefined
  useEffect(() => {
    if (!isAdvancing) return
    const from = session.store.getState().moment?.pos ?? null
    const unsubscribe = session.store.subscribe(({ moment }) => {
      const nextEvent = moment?.events.find(
        (event) => hasCaption(event) && from !== null && comparePos(event, from) > 0,
      )
      if (nextEvent === undefined) return
      unsubscribe()
      session.pause()
      // Playback may already have passed the event. Keep the old caption until it is back, or a later one would flash.
      void session.seek({ at: nextEvent.at, seq: nextEvent.seq }).finally(() => setFrozen(undefined))
    })
    return unsubscribe
  }, [isAdvancing, session])
  return {
    narration: frozen ?? narration,
    next: () => {
      const { moment } = session.store.getState()
      if (isAdvancing || moment === null) {
        setFrozen(undefined)
        return session.pause()
      }
      trail.current = [...trail.current, moment.pos]
      setFrozen(narration)
      session.play()
    },
    back: () => {
      setFrozen(undefined)
      session.pause()
      const { moment } = session.store.getState()
      if (moment === null) return
      const from = trail.current.findLast((pos) => comparePos(pos, moment.pos) < 0)
      trail.current = from === undefined ? [] : trail.current.slice(0, trail.current.indexOf(from))
      void (from === undefined ? session.step(-1, 'caption') : session.seek(from))
    },
  }
}
