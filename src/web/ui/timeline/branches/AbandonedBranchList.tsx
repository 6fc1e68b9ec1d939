import { GitBranch } from 'lucide-react'

import { useT } from '../../../i18n/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import { focusPlayButton } from '../../kit/focus-play.ts'
import { formatClock } from '../clock-text.ts'
import styles from './Branches.module.css'
import { useAbandonedBranches } from './use-branches.ts'

/** Lists the run's abandoned branches, newest first, as buttons that restore them. */
export function AbandonedBranchList({ onClose }: { readonly onClose: () => void }) {
  const t = useT()
  const session = useSession()
  const branches = useAbandonedBranches()
  return (
    <div className={styles.rows} role="group" aria-label={t('branches.title')}>
      <p className={styles.title} aria-hidden="true">
        <GitBranch size={14} aria-hidden />
        {t('branches.title')}
      </p>
      {branches.map(({ branch, from, description, name }, i) => (
        <button
          key={i}
          type="button"
          className={styles.row}
          aria-label={t('branches.bringBack', { name })}
          onClick={() => {
            onClose()
            focusPlayButton()
            void session.restoreBranch(branch, null)
          }}
        >
          <b>{description ?? t('branches.noAction')}</b>
          <span>
            {formatClock(from)} → {formatClock(branch.seenTo)}
          </span>
        </button>
      ))}
    </div>
  )
}
