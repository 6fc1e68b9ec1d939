import { BookOpenText, PanelRight, Plus } from 'lucide-react'
import { memo } from 'react'

import { useT } from '../../kit/use-t.ts'
import { ORIGIN } from '../../../../renderer/graphics/geometry.ts'
import { quorumBarMarks, quorumBarWidth } from '../../../../renderer/shared/quorum-bar.ts'
import { useApp, useSession, useCoarseWorld } from '../../../session/session-context.tsx'
import controls from '../../kit/controls.module.css'
import { ViolationIcon } from '../../shared/ViolationIcon.tsx'
import { WordLabel } from '../../tour/WordLabel.tsx'
import { summarizeQuorum } from './quorum-summary.ts'
import styles from './StageControls.module.css'
import { SvgMarks } from '../../shared/SvgMarks.tsx'
import { useStageControls } from './use-stage-controls.ts'
import { playAction } from '../../shared/session-actions.ts'
import { ViewTabs } from './ViewTabs.tsx'

/** The controls that float over the top of the stage: the view tabs, the notation toggle, the quorum display and Details. */
export const StageControls = memo(function StageControls() {
  const t = useT()
  const session = useSession()
  const { hasQuorum, hasDetails, hasTabs, hasNotation, hasWordLabel } = useStageControls()
  const [isDetailsOpen, showsNotation] = useApp(({ view }) => [view.isDetailsOpen, view.showsNotation])
  if (!hasQuorum && !hasDetails && !hasTabs && !hasWordLabel) return null
  return (
    <div className={styles.controls}>
      {hasTabs && <ViewTabs className={styles.tabs} />}
      {hasNotation && (
        <button
          type="button"
          className={`${controls.button} ${styles.notation}`}
          aria-pressed={showsNotation}
          aria-label={t('stage.notation')}
          title={t('stage.notationHint')}
          onClick={() => session.setView({ showsNotation: !showsNotation })}
        >
          <BookOpenText size={17} aria-hidden />
          <span>{t('stage.notation')}</span>
        </button>
      )}
      {hasQuorum && <QuorumDisplay />}
      {hasWordLabel && <WordLabel className={styles.word} />}
      {hasDetails && (
        <button
          type="button"
          className={`${controls.button} ${styles.details}`}
          aria-expanded={isDetailsOpen}
          aria-label={t('shell.details')}
          title={t('shell.detailsHint')}
          onClick={() => session.setView({ isDetailsOpen: !isDetailsOpen })}
        >
          <PanelRight size={17} aria-hidden />
          <span>{t('shell.details')}</span>
        </button>
      )}
    </div>
  )
})

/** The empty seat that adds a member. */
export const AddMemberSeat = memo(function AddMemberSeat() {
  const t = useT()
  const session = useSession()
  if (!useStageControls().hasSeat) return null
  return (
    <button
      type="button"
      className={styles.seat}
      onClick={() => playAction(session, () => session.addMember())}
    >
      <span>
        <Plus size={24} strokeWidth={1.6} aria-hidden />
      </span>
      {t('actions.addMember')}
    </button>
  )
})

/** Shows how many voters are up and how many are needed, with one small member per voter and a line at the quorum. */
function QuorumDisplay() {
  const t = useT()
  const world = useCoarseWorld()
  if (world === null) return null
  const { sets, countedBy, connected } = summarizeQuorum(world)
  const [{ up, voters, quorum, pips }, outgoing] = sets
  const bar = { kind: 'member', quorum, pips } as const
  const notes = [
    ...(outgoing === undefined ? [] : [t('actions.outgoingVoters', outgoing)]),
    ...(countedBy === null ? [] : [t('actions.countedBy', { name: countedBy })]),
    ...(connected < up ? [t('actions.connected', { n: connected })] : []),
  ]
  return (
    <div className={styles.quorum} role="group" aria-label={t('actions.quorum')}>
      <svg className={styles.voters} viewBox={`-1 -13 ${quorumBarWidth(voters, 16)} 26`} aria-hidden>
        <SvgMarks marks={quorumBarMarks('voters', bar, ORIGIN, 16)} isIcon />
      </svg>
      <span data-lost={up < quorum || undefined}>{t('actions.votersUp', { up, voters, quorum })}</span>
      {notes.map((note) => (
        <small key={note}>{note}</small>
      ))}
      {world.violations.length > 0 && (
        <small data-lost>
          <ViolationIcon /> {t('shell.broken', { n: world.violations.length })}
        </small>
      )}
    </div>
  )
}
