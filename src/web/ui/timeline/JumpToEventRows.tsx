import { StepBack, StepForward } from 'lucide-react'

import { useT } from '../kit/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import type { JumpToEventKind } from '../../../model/protocol/messages.ts'
import controls from '../kit/controls.module.css'
import styles from './PlaybackControls.module.css'
import { PLAYBACK_ICON_PROPS } from './PlaybackButtons.tsx'

const LANDMARKS: readonly JumpToEventKind[] = ['election', 'refusal', 'commit', 'fault', 'violation']

/** One menu row for each kind of landmark event, with Previous and Next buttons. */
export function JumpToEventRows({ onClose }: { readonly onClose: () => void }) {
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
