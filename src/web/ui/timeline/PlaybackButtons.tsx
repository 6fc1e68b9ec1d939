import { Pause, Play, SkipBack, SkipForward, StepBack, StepForward } from 'lucide-react'
import type { ReactNode } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { selectPlaybackMode } from '../../session/machines/modes.ts'
import { useApp, useUiModeSelector, useSession, useStorySelector } from '../../session/session-context.tsx'
import { isAwaitingQuizAnswer } from '../../session/machines/story-machine.ts'
import { START_POS, posAtEndOfInstant } from '../../../model/position.ts'
import type { PlaybackStepUnit } from '../../../model/events/event-display.ts'
import styles from './PlaybackControls.module.css'

export const PLAYBACK_ICON_PROPS = { size: 16, fill: 'currentColor', 'aria-hidden': true } as const

/**
 * The step back, play/pause and step buttons. `hasSkipButtons` adds jumps to the start and to the end of the played
 * part.
 */
export function PlaybackButtons({
  unit = 'caption',
  hasSkipButtons = false,
}: {
  readonly unit?: PlaybackStepUnit
  readonly hasSkipButtons?: boolean
}) {
  const t = useT()
  const session = useSession()
  const isPlaying = useUiModeSelector(selectPlaybackMode) === 'playing'
  // Disabled while a story asks a question, because moving the playhead would reveal the answer.
  const isQuestionOpen = useStorySelector(isAwaitingQuizAnswer)
  const locked =
    useApp(({ view }) => view.embed?.lock === 'seek' || view.embed?.lock === 'all') || isQuestionOpen
  const toEnd = (): void => {
    void session.seek(posAtEndOfInstant(Math.max(session.playhead(), session.store.getState().run.seenTo)))
  }
  return (
    <div className={styles.transport}>
      {hasSkipButtons && (
        <TransportButton
          edge
          name={t('timeline.toStart')}
          disabled={locked}
          onClick={() => void session.seek(START_POS)}
        >
          <SkipBack {...PLAYBACK_ICON_PROPS} />
        </TransportButton>
      )}
      <TransportButton
        name={t('timeline.stepBack')}
        disabled={locked}
        onClick={() => void session.step(-1, unit)}
      >
        <StepBack {...PLAYBACK_ICON_PROPS} />
      </TransportButton>
      <TransportButton
        name={t(isPlaying ? 'timeline.pause' : 'timeline.play')}
        solid
        disabled={isQuestionOpen}
        onClick={() => session.toggle()}
      >
        {isPlaying ? <Pause {...PLAYBACK_ICON_PROPS} /> : <Play {...PLAYBACK_ICON_PROPS} />}
      </TransportButton>
      <TransportButton name={t('timeline.step')} disabled={locked} onClick={() => void session.step(1, unit)}>
        <StepForward {...PLAYBACK_ICON_PROPS} />
      </TransportButton>
      {hasSkipButtons && (
        <TransportButton edge name={t('timeline.toEnd')} disabled={locked} onClick={toEnd}>
          <SkipForward {...PLAYBACK_ICON_PROPS} />
        </TransportButton>
      )}
    </div>
  )
}

function TransportButton({
  name,
  solid = false,
  disabled = false,
  edge = false,
  onClick,
  children,
}: {
  readonly name: string
  readonly edge?: boolean
  readonly solid?: boolean
  readonly disabled?: boolean
  readonly onClick: () => void
  readonly children: ReactNode
}) {
  return (
    <button
      type="button"
      className={[styles.key, solid ? styles.solid : '', edge ? styles.edge : ''].join(' ')}
      aria-label={name}
      title={name}
      data-plays={solid || undefined}
      disabled={disabled}
      onClick={onClick}
    >
      {children}
    </button>
  )
}
