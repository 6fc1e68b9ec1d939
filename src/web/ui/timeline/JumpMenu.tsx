import { Ellipsis } from 'lucide-react'
import { useId, useRef, type ReactNode, type MouseEvent } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession, useStory } from '../../session/session-context.tsx'
import { asks } from '../../session/machines/story-machine.ts'
import controls from '../kit/controls.module.css'
import { standBy } from '../kit/stand-by.ts'
import { PHONE, useMedia } from '../kit/use-media.ts'
import { BranchRows } from './branches/BranchRows.tsx'
import styles from './Deck.module.css'
import { JumpRows } from './JumpRows.tsx'

/** On until something has come, or to the previous or next election, refused vote, commit, fault or violation. A popover: Escape and a click outside close it. */
export function JumpMenu({
  small = false,
  children = null,
}: {
  /** Its button is a sign alone. */
  readonly small?: boolean
  readonly children?: ReactNode
}) {
  const t = useT()
  const id = useId()
  const isForked = useApp(({ run }) => run.branches.length > 0)
  // Behind a question lies its answer.
  const isHidden = useStory(asks)
  const menu = useRef<HTMLDivElement>(null)
  return (
    <>
      <button
        type="button"
        className={small ? controls.quiet : `${controls.button} ${styles.jump}`}
        title={small ? t('tape.jump') : undefined}
        popoverTarget={id}
        disabled={isHidden}
        aria-keyshortcuts="j"
        onClick={(event) => standBy(menu.current, event.currentTarget, 'bottom', small ? 'left' : 'right')}
      >
        {!small && <span className={styles.jumpWord}>{t('tape.jump')}</span>}
        <Ellipsis
          className={small ? undefined : styles.jumpDots}
          size={16}
          role="img"
          aria-label={t('tape.jump')}
        />
      </button>
      <div id={id} ref={menu} popover="auto" className={styles.menu}>
        <div className={styles.menuUnit}>{children}</div>
        <GoOnRows />
        <CompareRow />
        <JumpRows />
        {isForked && <BranchRows />}
      </div>
    </>
  )
}

/** On a phone the header has no room for *Compare*. */
function CompareRow() {
  const t = useT()
  const session = useSession()
  const phone = useMedia(PHONE)
  const isWhole = useApp(({ view }) => view.embed === null)
  const isExercise = useStory(({ context }) => context.story?.task != null)
  if (!phone || !isWhole || isExercise) return null
  return (
    <div className={styles.goOn}>
      <button type="button" className={controls.quiet} onClick={() => session.compare()}>
        {t('why.playAgain')}
      </button>
    </div>
  )
}

/** What one can wait for: as lab script says it, at the reader's pace. */
const GOALS = ['leader', 'committed', 'healthy'] as const

/** Time goes on until something has come, and stands there. */
function GoOnRows() {
  const t = useT()
  const session = useSession()
  const isLed = useApp(({ moment }) => moment?.world.cluster.leaderHasQuorum === true)
  const goOn = async (goal: (typeof GOALS)[number], { currentTarget }: MouseEvent): Promise<void> => {
    currentTarget.closest<HTMLElement>('[popover]')?.hidePopover()
    session.pause()
    const { exit, stderr } = await session.line(`wait until ${goal}`, true)
    if (exit === 1) session.say('refusal', stderr.trim())
  }
  return (
    <div className={styles.goOn} role="group" aria-label={t('jump.goOn')}>
      <span>{t('jump.goOn')}</span>
      {GOALS.map((goal) => (
        <button
          key={goal}
          type="button"
          className={controls.quiet}
          disabled={goal === 'leader' && isLed}
          onClick={(event) => void goOn(goal, event)}
        >
          {t(`jump.until ${goal}`)}
        </button>
      ))}
    </div>
  )
}
