import { Check, X } from 'lucide-react'

import { checkText } from '../../../i18n/inspect-words.ts'
import { useT } from '../../../i18n/use-t.ts'
import type { CheckView } from '../../../../model/protocol/view/inspect.ts'
import styles from './InspectLens.module.css'
import { inspectTexts } from './inspect-texts.ts'

/** WAL, snapshots and db against one another: what fits and what does not, with file and offset. */
export function Checks({ checks }: { readonly checks: readonly CheckView[] }) {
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
              {fileOf(check) !== null && <code>{fileOf(check)}</code>} {checkText(check, t)}
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}

function fileOf(check: CheckView): string | null {
  return 'file' in check ? check.file : 'after' in check ? check.after : null
}
