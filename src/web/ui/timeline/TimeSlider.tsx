import { useEffect, useEffectEvent, type KeyboardEvent, type RefObject, type PointerEvent } from 'react'

import { useT } from '../kit/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { usePlayheadEffect } from '../shared/frame-loop.ts'
import { toLocalPoint } from '../kit/use-size.ts'
import type { Session } from '../../session/session.ts'
import type { Lang } from '../../../base/lang.ts'
import { getTranslator } from '../../../i18n/translator.ts'
import { formatSeconds } from '../../../base/text.ts'
import type { SimMicros } from '../../../model/position.ts'

/**
 * Exposes the playhead as a slider for keyboards and screen readers. Its ARIA values are set directly on the DOM,
 * because time is not React state.
 */
export function TimeSlider({
  slider,
  className,
  onKeyDown,
}: {
  readonly slider: RefObject<HTMLDivElement | null>
  readonly className: string | undefined
  readonly onKeyDown: (event: KeyboardEvent<HTMLDivElement>) => void
}) {
  const t = useT()
  const session = useSession()
  const version = useApp(({ run }) => run.version)
  const describe = (): void => {
    const at = session.playhead()
    const setAria = (name: string, value: string | number): void =>
      slider.current?.setAttribute(`aria-${name}`, String(value))
    setAria('valuemax', Math.round(furthestPlayedTime(session, at) / 1000))
    setAria('valuenow', Math.round(at / 1000))
    setAria('valuetext', describePlayhead(session, t.lang))
  }
  usePlayheadEffect(describe, 2)
  // While paused, the playhead does not move, but the language may change, and an action may cut off the timeline.
  const describeAgain = useEffectEvent(describe)
  useEffect(() => describeAgain(), [version, t.lang])
  return (
    <div
      ref={slider}
      className={className}
      role="slider"
      tabIndex={0}
      aria-label={t('timeline.timeline')}
      aria-orientation="horizontal"
      aria-valuemin={0}
      aria-valuemax={0}
      aria-valuenow={0}
      onKeyDown={onKeyDown}
    />
  )
}

export interface ScrubHandlers {
  readonly onPointerDown: (event: PointerEvent<HTMLDivElement>) => void
  readonly onPointerMove: (event: PointerEvent<HTMLDivElement>) => void
  readonly onLostPointerCapture: () => void
  readonly onKeyDown: (event: KeyboardEvent<HTMLDivElement>) => void
}

/** How far each key moves the playhead, in ms of viewer time. */
const KEY_MS: Readonly<Record<string, number>> = {
  ArrowLeft: -1000,
  ArrowDown: -1000,
  ArrowRight: 1000,
  ArrowUp: 1000,
  PageDown: -10_000,
  PageUp: 10_000,
}

/**
 * Returns pointer and keyboard handlers for scrubbing the timeline. `msAt` maps an x coordinate in the element to viewer time
 * in ms. Scrubbing is limited to the played part of the run.
 */
export function useTimelineScrub(
  ref: RefObject<HTMLElement | null>,
  msAt: (x: number) => number,
): ScrubHandlers {
  const session = useSession()
  const isScrubbing = (event: PointerEvent): boolean => event.currentTarget.hasPointerCapture(event.pointerId)
  const seenTo = (): number => furthestPlayedTime(session, session.clock().at)
  const to = (event: PointerEvent): void => {
    if (ref.current === null) return
    const { x } = toLocalPoint(event, ref.current)
    session.scrub(Math.min(seenTo(), session.atViewMs(msAt(x))))
  }
  const start = (event: PointerEvent<HTMLDivElement>): void => {
    event.currentTarget.setPointerCapture(event.pointerId)
    session.scrubStart()
    to(event)
  }
  return {
    onPointerDown: (event) => {
      if (event.button === 0) start(event)
    },
    onPointerMove: (event) => {
      if (isScrubbing(event)) to(event)
    },
    onLostPointerCapture: () => session.scrubEnd(),
    onKeyDown: (event) => {
      if (event.ctrlKey || event.metaKey || event.altKey) return
      const by = KEY_MS[event.key]
      if (by === undefined && event.key !== 'Home' && event.key !== 'End') return
      event.preventDefault()
      event.stopPropagation()
      if (by === undefined) session.scrub(event.key === 'Home' ? 0 : seenTo())
      else session.scrubBy(by)
    },
  }
}

/** Returns the furthest simulated time that has been played, given that the playhead is at `at`. */
export function furthestPlayedTime(session: Session, at: number): number {
  return Math.max(at, session.store.getState().run.seenTo)
}

/** Returns the playhead as a slider's value text: `2.500 s of 12.462 s played`. */
export function describePlayhead(session: Session, lang: Lang): string {
  const at = session.playhead()
  const format = (time: SimMicros): string => `${formatSeconds(time, 3)} s`
  return getTranslator(lang)('timeline.sliderValue', {
    time: format(at),
    seen: format(furthestPlayedTime(session, at)),
  })
}
