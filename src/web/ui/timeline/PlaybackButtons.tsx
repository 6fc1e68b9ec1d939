import { Hourglass, Pause, Play, StepBack, StepForward } from 'lucide-react'
import type { ReactNode } from 'react'

import { isAwaitingQuizAnswer } from '../../session/story/story-state.ts'
import { useT } from '../kit/use-t.ts'
import {
  useIsPlaying,
  useSession,
  useStorySelector,
  useUiModeSelector,
} from '../../session/session-context.tsx'
import type { PlaybackStepUnit } from '../../../model/events/event-display.ts'
import styles from './PlaybackControls.module.css'

const PLAYBACK_ICON_PROPS = { size: 16, fill: 'currentColor', 'aria-hidden': true } as const

/** The play/pause button. With a `stepUnit`, it is between the two step buttons. */
export function PlaybackButtons({ stepUnit }: { readonly stepUnit?: PlaybackStepUnit | undefined }) {
  const t = useT()
  const session = useSession()
  const isPlaying = useIsPlaying()
  const isHeld = useUiModeSelector((modes) => modes.hasTag('held'))
  const Icon = !isPlaying ? Play : isHeld ? Hourglass : Pause
  // Disabled while a story asks a question, because moving the playhead would reveal the answer.
  const isQuestionOpen = useStorySelector(isAwaitingQuizAnswer)
  return (
    <div className={styles.transport}>
      {stepUnit !== undefined && <StepButton direction={-1} unit={stepUnit} />}
      <TransportButton
        name={t(!isPlaying ? 'timeline.play' : isHeld ? 'timeline.pauseWhileHeld' : 'timeline.pause')}
        plays
        disabled={isQuestionOpen}
        onClick={() => (isPlaying ? session.pauseForUser() : session.play())}
      >
        <Icon {...PLAYBACK_ICON_PROPS} />
        {isPlaying && isHeld && <span className={styles.held}>{t('timeline.waitsForYou')}</span>}
      </TransportButton>
      {stepUnit !== undefined && <StepButton direction={1} unit={stepUnit} />}
    </div>
  )
}

export function StepButton({
  direction,
  unit,
}: {
  readonly direction: 1 | -1
  readonly unit: PlaybackStepUnit
}) {
  const t = useT('timeline')
  const session = useSession()
  const isQuestionOpen = useStorySelector(isAwaitingQuizAnswer)
  const Icon = direction > 0 ? StepForward : StepBack
  return (
    <TransportButton
      name={t(direction > 0 ? 'step' : 'stepBack')}
      disabled={isQuestionOpen}
      onClick={() => void session.step(direction, unit)}
    >
      <Icon {...PLAYBACK_ICON_PROPS} />
    </TransportButton>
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
