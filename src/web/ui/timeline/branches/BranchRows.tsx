import { GitBranch } from 'lucide-react'

import { useT } from '../../../i18n/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import { focusPlay } from '../../kit/focus-play.ts'
import { clockText } from '../clock-text.ts'
import styles from './Branches.module.css'
import { useBranches } from './use-branches.ts'

/** Every old branch as a button that brings it back, the newest first. */
export function BranchRows() {
  const t = useT()
  const session = useSession()
  const branches = useBranches()
  return (
    <div className={styles.rows} role="group" aria-label={t('branches.title')}>
      <p className={styles.title} aria-hidden="true">
        <GitBranch size={14} aria-hidden />
        {t('branches.title')}
      </p>
      {branches.map(({ branch, from, what, name }, i) => (
        <button
          key={i}
          type="button"
          className={styles.row}
          aria-label={t('branches.bringBack', { name })}
          onClick={(event) => {
            event.currentTarget.closest<HTMLElement>('[popover]')?.hidePopover()
            focusPlay()
            void session.returnTo(branch, null)
          }}
        >
          <b>{what ?? t('branches.noAction')}</b>
          <span>
            {clockText(from)} → {clockText(branch.seenTo)}
          </span>
        </button>
      ))}
    </div>
  )
}
