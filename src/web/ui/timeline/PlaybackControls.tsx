import { useId, useRef, useState } from 'react'

import { useT } from '../kit/use-t.ts'
import { useApp, useUiModeSelector, useSession } from '../../session/session-context.tsx'
import { PLAYBACK_STEP_UNITS, type PlaybackStepUnit } from '../../../model/events/event-display.ts'
import type { PlaybackPaceReason, PlaybackSpeed } from '../../../playback/playhead.ts'
import controls from '../kit/controls.module.css'
import { usePlayheadEffect } from '../shared/frame-loop.ts'
import styles from './PlaybackControls.module.css'
import { formatSeconds } from '../../../base/text.ts'
import type { SimMicros } from '../../../model/position.ts'

/** Selects how far the step buttons move the playhead. */
export function StepUnitRow({
  unit,
  choose,
}: {
  readonly unit: PlaybackStepUnit
  readonly choose: (unit: PlaybackStepUnit) => void
}) {
  const t = useT()
  return (
    <label className={styles.speed}>
      {t('timeline.stepTo')}
      <select
        className={controls.select}
        value={unit}
        onChange={(event) =>
          choose(PLAYBACK_STEP_UNITS.find((one) => one === event.target.value) ?? 'caption')
        }
      >
        {PLAYBACK_STEP_UNITS.map((one) => (
          <option key={one} value={one}>
            {t(`timeline.step ${one}`)}
          </option>
        ))}
      </select>
    </label>
  )
}

/**
 * Displays the simulated time, updating the DOM directly instead of through React state. The digits overlay a hidden
 * copy that reserves their space, so an update causes no other layout.
 */
export function SimTimeDisplay() {
  const t = useT()
  const digits = useRef<HTMLSpanElement>(null)
  const sizer = useRef<HTMLSpanElement>(null)
  usePlayheadEffect((at) => {
    const text = formatClock(at)
    setText(digits.current, text)
    if (sizer.current?.textContent.length !== text.length) setText(sizer.current, text)
  }, 2)
  return (
    <div className={styles.clock} role="timer" aria-label={t('timeline.virtual')} aria-live="off">
      <span className={styles.digits}>
        <span className={styles.sizer} ref={sizer} aria-hidden="true">
          {formatClock(0)}
        </span>
        <span className={styles.shown} ref={digits} data-clock="">
          {formatClock(0)}
        </span>
      </span>
    </div>
  )
}

function setText(element: HTMLElement | null, text: string): void {
  if (element?.firstChild instanceof Text) element.firstChild.data = text
}

/** Shows the playback speed and the reason for it: *0.01× slow: election*. */
export function PlaybackSpeedIndicator() {
  const t = useT()
  const { speed, reason } = useApp(({ playback }) => playback.pace)
  const mode = useUiModeSelector((now) => now.value.playback)
  const ended = useApp(({ moment, run }) => moment !== null && moment.pos.at >= run.maxMicros - 100_000)
  const why =
    mode === 'halted'
      ? 'timeline.halted'
      : mode === 'idle'
        ? 'timeline.idle'
        : ended && mode === 'paused'
          ? 'timeline.ended'
          : REASON_KEYS[reason]
  return (
    <div className={styles.pace}>
      {mode !== 'halted' && reason !== 'event-hold' && (
        <span className={styles.paceSpeed}>{formatPlaybackSpeed(speed)}</span>
      )}
      {(speed < 1 || !SLOWDOWN_REASONS.has(reason)) && <span className={styles.paceWhy}>{t(why)}</span>}
    </div>
  )
}

/**
 * Pace reasons that describe a slowdown. They are hidden at 1× or faster, as when a story fast-forwards to its next
 * step.
 */
const SLOWDOWN_REASONS: ReadonlySet<PlaybackPaceReason> = new Set([
  'election',
  'rejection',
  'write',
  'truncation',
  'step-down',
  'handover',
  'snapshot',
  'fault',
  'replay',
])

const REASON_KEYS = {
  election: 'timeline.reasonElection',
  rejection: 'timeline.reasonRejection',
  write: 'timeline.reasonWrite',
  truncation: 'timeline.reasonTruncation',
  'step-down': 'timeline.reasonStepDown',
  handover: 'timeline.reasonHandover',
  snapshot: 'timeline.reasonSnapshot',
  fault: 'timeline.reasonFault',
  replay: 'timeline.reasonReplay',
  idle: 'timeline.reasonIdle',
  leaderless: 'timeline.reasonLeaderless',
  'after-action': 'timeline.reasonAfterAction',
  'event-hold': 'timeline.reasonHolding',
  'user-hold': 'timeline.reasonHeld',
  fixed: 'timeline.reasonFixed',
  paused: 'timeline.reasonPaused',
} as const

/** Fixed playback speeds, in simulated seconds per real second, with their labels. */
const SPEEDS: readonly { readonly speed: number; readonly label: string }[] = [
  { speed: 0.001, label: '1/1000×' },
  { speed: 0.01, label: '1/100×' },
  { speed: 0.05, label: '1/20×' },
  { speed: 0.1, label: '1/10×' },
  { speed: 0.5, label: '1/2×' },
  { speed: 1, label: '1×' },
  { speed: 10, label: '10×' },
  { speed: 100, label: '100×' },
]
const TEMPOS: readonly { readonly factor: number; readonly label: string }[] = [
  { factor: 0.25, label: '¼' },
  { factor: 0.5, label: '½' },
  { factor: 1, label: '1' },
  { factor: 2, label: '2' },
  { factor: 4, label: '4' },
]

/** Selects a fixed playback speed, or Auto and its tempo. */
export function SpeedRow() {
  const t = useT()
  const id = useId()
  const session = useSession()
  const [tempo, choose] = useState(() => TEMPOS.findIndex(({ factor }) => factor === session.clock().tempo))
  const choice = useApp(({ playback }) => playback.speed)
  const odd = choice !== 'auto' && !SPEEDS.some(({ speed }) => speed === choice)
  return (
    <div className={styles.speed}>
      <select
        id={id}
        className={controls.select}
        aria-label={t('timeline.speed')}
        value={String(choice)}
        onChange={(event) => session.chooseSpeed(parseSpeed(event.target.value))}
      >
        <option value="auto">{t('timeline.auto')}</option>
        {odd && <option value={String(choice)}>{formatPlaybackSpeed(choice)}</option>}
        {SPEEDS.map(({ speed, label }) => (
          <option key={speed} value={String(speed)}>
            {label}
          </option>
        ))}
      </select>
      {choice === 'auto' && (
        <span className={styles.tempo}>
          <button
            type="button"
            className={styles.small}
            aria-label={t('timeline.slower')}
            disabled={tempo === 0}
            onClick={() => change(tempo - 1)}
          >
            −
          </button>
          <span className={styles.tempoValue} title={t('timeline.tempo', { factor: labelOf(tempo) })}>
            ×{labelOf(tempo)}
          </span>
          <button
            type="button"
            className={styles.small}
            aria-label={t('timeline.faster')}
            disabled={tempo === TEMPOS.length - 1}
            onClick={() => change(tempo + 1)}
          >
            +
          </button>
        </span>
      )}
    </div>
  )

  function change(to: number): void {
    choose(to)
    session.setTempo(TEMPOS[to]?.factor ?? 1)
  }
  function labelOf(i: number): string {
    return TEMPOS[i]?.label ?? '1'
  }
}

function parseSpeed(value: string): PlaybackSpeed {
  return value === 'auto' ? 'auto' : Number(value)
}

/** Formats a simulated time as `00:12.462` (minutes, seconds, milliseconds), with hours in front if nonzero. */
export function formatClock(at: SimMicros): string {
  const millis = Math.floor(at / 1000)
  const two = (n: number): string => String(n).padStart(2, '0')
  const hours = Math.floor(millis / 3_600_000)
  const clock = `${two(Math.floor(millis / 60_000) % 60)}:${two(Math.floor(millis / 1000) % 60)}.${String(millis % 1000).padStart(3, '0')}`
  return hours === 0 ? clock : `${hours}:${clock}`
}

/** Below this speed, a demo is dwelling on one instant. */
const MIN_SHOWN_SPEED = 0.00001

/** Formats a playback speed as `0.01×`, `0.5×` or `10×`, with two significant digits below 10. A standstill is `0×`. */
export function formatPlaybackSpeed(speed: number): string {
  return `${speed >= 10 || speed < MIN_SHOWN_SPEED ? Math.round(speed) : Number(speed.toPrecision(2))}×`
}

/** Formats a simulated time for screen readers: `12.462 s`. */
export function formatTimeForScreenReader(at: SimMicros): string {
  return `${formatSeconds(at, 3)} s`
}
