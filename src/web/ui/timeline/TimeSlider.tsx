import type { KeyboardEvent, RefObject } from 'react'

import { spokenTime } from './clock-text.ts'
import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import { usePlayhead } from '../kit/use-playhead.ts'
import { seenFrom } from './use-follow.ts'

/** The playhead as a slider, for keys and for readers of the screen. Its values are written by hand: time is no state. */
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
  usePlayhead((at) => {
    const seen = seenFrom(session, at)
    const say = (name: string, value: string | number): void =>
      slider.current?.setAttribute(`aria-${name}`, String(value))
    say('valuemax', Math.round(seen / 1000))
    say('valuenow', Math.round(at / 1000))
    say('valuetext', t('tape.sliderValue', { time: spokenTime(at), seen: spokenTime(seen) }))
  }, 2)
  return (
    <div
      ref={slider}
      className={className}
      role="slider"
      tabIndex={0}
      aria-label={t('tape.tape')}
      aria-orientation="horizontal"
      aria-valuemin={0}
      aria-valuemax={0}
      aria-valuenow={0}
      onKeyDown={onKeyDown}
    />
  )
}
