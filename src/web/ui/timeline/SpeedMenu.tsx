import { ChevronDown, Gauge } from 'lucide-react'
import { useState } from 'react'

import { isAwaitingQuizAnswer } from '../../session/story/story-state.ts'
import { useT } from '../kit/use-t.ts'
import { useApp, useIsLive, useSession, useStorySelector } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { Popover } from '../kit/Popover.tsx'
import styles from './PlaybackControls.module.css'
import { StepButton } from './PlaybackButtons.tsx'
import { PLAYBACK_STEP_UNITS, type PlaybackStepUnit } from '../../../model/events/event-display.ts'
import type { CurrentSpeed, PlaybackSpeed } from '../../../playback/playhead.ts'

/** A popover for choosing the speed, stepping, and running until a condition holds. It is not an ARIA menu, because it holds selects. */
export function SpeedMenu(stepping: StepRowProps) {
  const t = useT('timeline')
  const speed = useApp(({ playback }) => playback.speed)
  // Disabled while a story asks a question, because jumping ahead would reveal the answer.
  const isDisabled = useStorySelector(isAwaitingQuizAnswer)
  const label = t('speedIs', {
    speed: speed === 'auto' ? t('auto').toLowerCase() : formatPlaybackSpeed(speed),
  })
  const trigger = (
    <button
      type="button"
      className={`${controls.quiet} ${styles.opener}`}
      aria-label={label}
      disabled={isDisabled}
      aria-keyshortcuts="j"
    >
      <span>
        {label}
        <ChevronDown size={14} aria-hidden />
      </span>
      <Gauge size={18} aria-hidden />
    </button>
  )
  return (
    <Popover trigger={trigger} label={t('menu')} align="end" className={styles.menu}>
      {(close) => (
        <>
          <SpeedRow />
          <SpeedLine />
          <StepRow {...stepping} />
          <RunUntilButtons onClose={close} />
        </>
      )}
    </Popover>
  )
}

/** Fixed playback speeds, in simulated seconds per real second. */
const SPEEDS: readonly number[] = [0.001, 0.01, 0.05, 0.1, 0.5, 1, 10, 100]
const SPEED_FACTORS: readonly { readonly factor: number; readonly label: string }[] = [
  { factor: 0.25, label: '¼' },
  { factor: 0.5, label: '½' },
  { factor: 1, label: '1' },
  { factor: 2, label: '2' },
  { factor: 4, label: '4' },
]

/** Any other reason for the speed is a cue, which slows time down. */
const REASON_WORDS: Partial<
  Record<CurrentSpeed['reason'], 'paused' | 'waiting' | 'held' | 'skipped' | 'idle'>
> = {
  paused: 'paused',
  'user-hold': 'waiting',
  'event-hold': 'held',
  waiting: 'skipped',
  leaderless: 'skipped',
  idle: 'idle',
}

/** Selects a fixed playback speed, or Auto and its speed factor. */
function SpeedRow() {
  const t = useT()
  const session = useSession()
  const [chosen, choose] = useState(() =>
    SPEED_FACTORS.findIndex(({ factor }) => factor === session.clock().speedFactor),
  )
  const choice = useApp(({ playback }) => playback.speed)
  return (
    <div className={styles.speed}>
      <select
        className={controls.select}
        aria-label={t('timeline.speed')}
        value={String(choice)}
        onChange={(event) => session.chooseSpeed(parseSpeed(event.target.value))}
      >
        <option value="auto">{t('timeline.auto')}</option>
        {/* The URL may have set another speed. */}
        {[...new Set(choice === 'auto' ? SPEEDS : [...SPEEDS, choice])].map((speed) => (
          <option key={speed} value={String(speed)}>
            {formatPlaybackSpeed(speed)}
          </option>
        ))}
      </select>
      {choice === 'auto' && (
        <span className={styles.factor}>
          <button
            type="button"
            className={styles.small}
            aria-label={t('timeline.slower')}
            disabled={chosen === 0}
            onClick={() => change(chosen - 1)}
          >
            −
          </button>
          <span className={styles.factorValue} title={t('timeline.speedFactor', { factor: labelOf(chosen) })}>
            ×{labelOf(chosen)}
          </span>
          <button
            type="button"
            className={styles.small}
            aria-label={t('timeline.faster')}
            disabled={chosen === SPEED_FACTORS.length - 1}
            onClick={() => change(chosen + 1)}
          >
            +
          </button>
        </span>
      )}
    </div>
  )

  function change(to: number): void {
    choose(to)
    session.setSpeedFactor(SPEED_FACTORS[to]?.factor ?? 1)
  }
  function labelOf(i: number): string {
    return SPEED_FACTORS[i]?.label ?? '1'
  }
}

/** Says what the Auto speed is doing with time just now. */
function SpeedLine() {
  const t = useT('timeline')
  const { speed, reason } = useApp(({ playback }) => playback.currentSpeed)
  return reason === 'fixed' ? null : (
    <p className={styles.reason}>
      {t(`speed ${REASON_WORDS[reason] ?? 'slowed'}`, { speed: formatPlaybackSpeed(speed) })}
    </p>
  )
}

function parseSpeed(value: string): PlaybackSpeed {
  return value === 'auto' ? 'auto' : Number(value)
}

/** Formats a playback speed as `1/100×`, `0.7×` or `10×`. */
export function formatPlaybackSpeed(speed: number): string {
  return speed <= 0.5 ? `1/${Number((1 / speed).toPrecision(2))}×` : `${Number(speed.toPrecision(2))}×`
}

interface StepRowProps {
  /** How far a step moves the playhead. */
  readonly unit: PlaybackStepUnit
  readonly onChooseUnit: (unit: PlaybackStepUnit) => void
  /** False if the step buttons are on the timeline itself. */
  readonly hasButtons: boolean
}

function StepRow({ unit, onChooseUnit, hasButtons }: StepRowProps) {
  const t = useT('timeline')
  return (
    <div className={styles.stepRow}>
      {hasButtons ? <StepButton direction={-1} unit={unit} /> : <span aria-hidden>{t('stepTo')}</span>}
      <select
        className={controls.select}
        aria-label={t('stepTo')}
        value={unit}
        onChange={({ target }) =>
          onChooseUnit(PLAYBACK_STEP_UNITS.find((one) => one === target.value) ?? 'caption')
        }
      >
        {PLAYBACK_STEP_UNITS.map((one) => (
          <option key={one} value={one}>
            {t(`step ${one}`)}
          </option>
        ))}
      </select>
      {hasButtons && <StepButton direction={1} unit={unit} />}
    </div>
  )
}

/** Conditions that the user can run until, named as in the lab script's `wait until`. */
const WAIT_CONDITIONS = ['leader', 'committed', 'healthy'] as const

/** Buttons that play until a condition holds and then pause. */
function RunUntilButtons({ onClose }: { readonly onClose: () => void }) {
  const t = useT()
  const session = useSession()
  const hasLeader = useApp(({ moment }) => moment?.world.cluster.leaderHasQuorum === true)
  if (useIsLive()) return null
  const runUntil = async (condition: (typeof WAIT_CONDITIONS)[number]): Promise<void> => {
    onClose()
    session.pause()
    const { exit, stderr } = await session.runLine(`wait until ${condition}`, true)
    if (exit === 1) session.showNotice('error', stderr.trim())
  }
  return (
    <div className={styles.goOn} role="group" aria-label={t('jump.goOn')}>
      <span>{t('jump.goOn')}</span>
      {WAIT_CONDITIONS.map((condition) => (
        <button
          key={condition}
          type="button"
          className={controls.quiet}
          disabled={condition === 'leader' && hasLeader}
          onClick={() => void runUntil(condition)}
        >
          {t(`jump.until ${condition}`)}
        </button>
      ))}
    </div>
  )
}
