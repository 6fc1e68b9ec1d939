import { BookOpenText, PanelRight, Plus } from 'lucide-react'
import { memo } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import controls from '../../kit/controls.module.css'
import { WordLabel } from '../../tour/WordLabel.tsx'
import { StatusPill } from './StatusPill.tsx'
import styles from './StageControls.module.css'
import { useStageControls } from './use-stage-controls.ts'
import { playAction } from '../../shared/session-actions.ts'
import { ViewTabs } from './ViewTabs.tsx'

/** The controls that float over the top of the stage: the view tabs, the notation toggle, the status pill and Details. */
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
      {hasQuorum && <StatusPill className={styles.quorum} />}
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
