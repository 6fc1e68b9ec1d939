import { SlidersHorizontal, StepBack, StepForward } from 'lucide-react'
import type { ReactNode } from 'react'

import { useT } from '../kit/use-t.ts'
import { useApp, useIsLive, useSession, useStorySelector } from '../../session/session-context.tsx'
import { isAwaitingQuizAnswer } from '../../session/story/story-machine.ts'
import controls from '../kit/controls.module.css'
import { Popover } from '../kit/Popover.tsx'
import styles from './PlaybackControls.module.css'
import type { JumpToEventKind } from '../../../model/protocol/messages.ts'
import { PLAYBACK_ICON_PROPS } from './PlaybackButtons.tsx'

/**
 * A popover for running until a condition holds, or jumping to the previous or next election, rejected vote, commit,
 * fault or violation. It is not an ARIA menu, because it also holds the speed and step selects.
 */
export function JumpToEventMenu({ children }: { readonly children: ReactNode }) {
  const t = useT()
  // Disabled while a story asks a question, because jumping ahead would reveal the answer.
  const isHidden = useStorySelector(isAwaitingQuizAnswer)
  const trigger = (
    <button
      type="button"
      className={controls.quiet}
      title={t('timeline.jump')}
      disabled={isHidden}
      aria-keyshortcuts="j"
    >
      <SlidersHorizontal size={16} role="img" aria-label={t('timeline.jump')} />
    </button>
  )
  return (
    <Popover trigger={trigger} label={t('timeline.jump')} align="end" className={styles.menu}>
      {(close) => (
        <>
          <div className={styles.menuUnit}>{children}</div>
          <RunUntilButtons onClose={close} />
          <JumpToEventRows onClose={close} />
        </>
      )}
    </Popover>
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

const LANDMARKS: readonly JumpToEventKind[] = ['election', 'refusal', 'commit', 'fault', 'violation']

/** One menu row for each kind of landmark event, with Previous and Next buttons. */
function JumpToEventRows({ onClose }: { readonly onClose: () => void }) {
  const t = useT()
  return LANDMARKS.map((landmark) => (
    <div key={landmark} className={styles.menuRow}>
      <JumpButton landmark={landmark} direction="previous" onClose={onClose} />
      <span>{t(`jump.${landmark}`)}</span>
      <JumpButton landmark={landmark} direction="next" onClose={onClose} />
    </div>
  ))
}

function JumpButton({
  landmark,
  direction,
  onClose,
}: {
  readonly landmark: JumpToEventKind
  readonly direction: 'next' | 'previous'
  readonly onClose: () => void
}) {
  const t = useT()
  const session = useSession()
  const name = t(`jump.${direction} ${landmark}`)
  /** Seeks to the landmark. If there is none, closes the menu so that it does not cover the notice. */
  const jump = async (): Promise<void> => {
    const { notice } = session.store.getState()
    await session.seekLandmark(direction, landmark)
    if (session.store.getState().notice !== notice) onClose()
  }
  return (
    <button
      type="button"
      className={controls.quiet}
      aria-label={name}
      title={name}
      onClick={() => void jump()}
    >
      {direction === 'next' ? (
        <StepForward {...PLAYBACK_ICON_PROPS} />
      ) : (
        <StepBack {...PLAYBACK_ICON_PROPS} />
      )}
    </button>
  )
}
