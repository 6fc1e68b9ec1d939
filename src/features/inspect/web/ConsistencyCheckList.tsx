import { Check, X } from 'lucide-react'

import { formatConsistencyCheck } from '../i18n/inspect-report.ts'
import type { ConsistencyCheckResult } from '../model/protocol.ts'
import styles from './InspectPanel.module.css'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/** Lists the consistency checks between the WAL, the snapshots and the db, each with its result, file and offset. */
export function ConsistencyCheckList({ checks }: { readonly checks: readonly ConsistencyCheckResult[] }) {
  const t = useT(inspectTexts)
  if (checks.length === 0) return null
  return (
    <section aria-label={t('checks')}>
      <h3 className={styles.subtitle}>{t('checks')}</h3>
      <ul className={styles.checks}>
        {checks.map((check, i) => (
          <li key={i} data-ok={check.ok}>
            {check.ok ? (
              <Check size={16} role="img" aria-label={t('fits')} />
            ) : (
              <X size={16} role="img" aria-label={t('doesNotFit')} />
            )}
            <span>
              {fileOf(check) !== null && <code>{fileOf(check)}</code>} {formatConsistencyCheck(check, t)}
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}

function fileOf(check: ConsistencyCheckResult): string | null {
  return 'file' in check ? check.file : 'after' in check ? check.after : null
}
