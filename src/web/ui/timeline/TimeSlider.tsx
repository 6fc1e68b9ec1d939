import type { KeyboardEvent, RefObject } from 'react'

import { formatTimeForScreenReader } from './clock-text.ts'
import { useT } from '../kit/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import { usePlayheadEffect } from '../kit/frame-loop.ts'
import { furthestPlayedTime } from './use-scrub.ts'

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
  usePlayheadEffect((at) => {
    const seen = furthestPlayedTime(session, at)
    const setAria = (name: string, value: string | number): void =>
      slider.current?.setAttribute(`aria-${name}`, String(value))
    setAria('valuemax', Math.round(seen / 1000))
    setAria('valuenow', Math.round(at / 1000))
    setAria(
      'valuetext',
      t('timeline.sliderValue', {
        time: formatTimeForScreenReader(at),
        seen: formatTimeForScreenReader(seen),
      }),
    )
  }, 2)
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
