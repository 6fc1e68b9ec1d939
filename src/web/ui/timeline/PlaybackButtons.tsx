import { Pause, Play, StepBack, StepForward } from 'lucide-react'
import type { ReactNode } from 'react'

import { useT } from '../kit/use-t.ts'
import { selectPlaybackMode } from '../../session/modes/modes.ts'
import { useApp, useUiModeSelector, useSession, useStorySelector } from '../../session/session-context.tsx'
import { isAwaitingQuizAnswer } from '../../session/story/story-machine.ts'
import type { PlaybackStepUnit } from '../../../model/events/event-display.ts'
import styles from './PlaybackControls.module.css'

export const PLAYBACK_ICON_PROPS = { size: 16, fill: 'currentColor', 'aria-hidden': true } as const

/** The step back, play/pause and step buttons. */
export function PlaybackButtons({ unit = 'caption' }: { readonly unit?: PlaybackStepUnit }) {
  const t = useT()
  const session = useSession()
  const isPlaying = useUiModeSelector(selectPlaybackMode) === 'playing'
  // Disabled while a story asks a question, because moving the playhead would reveal the answer.
  const isQuestionOpen = useStorySelector(isAwaitingQuizAnswer)
  const locked =
    useApp(({ view }) => view.embed?.lock === 'seek' || view.embed?.lock === 'all') || isQuestionOpen
  return (
    <div className={styles.transport}>
      <TransportButton
        name={t('timeline.stepBack')}
        disabled={locked}
        onClick={() => void session.step(-1, unit)}
      >
        <StepBack {...PLAYBACK_ICON_PROPS} />
      </TransportButton>
      <TransportButton
        name={t(isPlaying ? 'timeline.pause' : 'timeline.play')}
        plays
        disabled={isQuestionOpen}
        onClick={() => session.toggle()}
      >
        {isPlaying ? <Pause {...PLAYBACK_ICON_PROPS} /> : <Play {...PLAYBACK_ICON_PROPS} />}
      </TransportButton>
      <TransportButton name={t('timeline.step')} disabled={locked} onClick={() => void session.step(1, unit)}>
        <StepForward {...PLAYBACK_ICON_PROPS} />
      </TransportButton>
    </div>
  )
}

function TransportButton({
  name,
  plays = false,
  disabled = false,
  onClick,
  children,
}: {
  readonly name: string
  readonly plays?: boolean
  readonly disabled?: boolean
  readonly onClick: () => void
  readonly children: ReactNode
}) {
  return (
    <button
      type="button"
      className={styles.key}
      aria-label={name}
      title={name}
      data-plays={plays || undefined}
      disabled={disabled}
      onClick={onClick}
    >
      {children}
    </button>
  )
}
