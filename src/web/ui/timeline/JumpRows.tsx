import { StepBack, StepForward } from 'lucide-react'

import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import type { Landmark } from '../../../model/protocol/messages.ts'
import controls from '../kit/controls.module.css'
import styles from './Deck.module.css'
import { SIGN } from './Transport.tsx'

const LANDMARKS: readonly Landmark[] = ['election', 'refusal', 'commit', 'fault', 'violation']

/** Every landmark with its two buttons. */
export function JumpRows() {
  const t = useT()
  return LANDMARKS.map((what) => (
    <div key={what} className={styles.menuRow}>
      <JumpButton what={what} direction="previous" />
      <span>{t(`jump.${what}`)}</span>
      <JumpButton what={what} direction="next" />
    </div>
  ))
}

function JumpButton({
  what,
  direction,
}: {
  readonly what: Landmark
  readonly direction: 'next' | 'previous'
}) {
  const t = useT()
  const session = useSession()
  const name = t(`jump.${direction} ${what}`)
  /** What was not found is said where the menu stands. */
  const jump = async (menu: HTMLElement | null): Promise<void> => {
    const { notice } = session.store.getState()
    await session.seekLandmark(direction, what)
    if (session.store.getState().notice !== notice) menu?.hidePopover()
  }
  return (
    <button
      type="button"
      className={controls.quiet}
      aria-label={name}
      title={name}
      onClick={(event) => void jump(event.currentTarget.closest('[popover]'))}
    >
      {direction === 'next' ? <StepForward {...SIGN} /> : <StepBack {...SIGN} />}
    </button>
  )
}
