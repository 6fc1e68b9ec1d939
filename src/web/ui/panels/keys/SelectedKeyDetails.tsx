import { useT } from '../../../i18n/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { KeyRow } from '../../../../model/protocol/view/keys.ts'
import controls from '../../kit/controls.module.css'
import { GlossaryTerm } from '../../kit/GlossaryTerm.tsx'
import styles from './KeysPanel.module.css'
import { formatKeyForDisplay, bytesToDisplayText, truncateMiddle } from '../../../renderer/key-text.ts'
import { keyPanelTexts } from '../../../i18n/keys-texts.ts'

/**
 * Shows the selected key at the read revision: its value, create_revision, mod_revision and version, and a link to the log
 * entry that wrote it.
 */
export function SelectedKeyDetails({ member, row }: { readonly member: string; readonly row: KeyRow }) {
  const t = useT(keyPanelTexts)
  const session = useSession()
  const { key, read: shown, deletedAt } = row
  const entry = shown !== null && shown.entry.index > 0 ? shown.entry : null
  return (
    <p className={styles.detail}>
      <b className={styles.mono}>
        {truncateMiddle(formatKeyForDisplay(key), 40)}
        {shown !== null && ` = ${truncateMiddle(bytesToDisplayText(shown.value), 40)}`}
      </b>
      {shown !== null && (
        <span>
          <GlossaryTerm about="create-mod">{t('createdModified', shown)}</GlossaryTerm> ·{' '}
          <GlossaryTerm about="version">{t('version', { n: shown.version })}</GlossaryTerm>
        </span>
      )}
      {shown === null && deletedAt !== null && (
        <span>
          {t('deletedAt', { n: deletedAt })} ·{' '}
          <GlossaryTerm about="version-zero">{t('version', { n: 0 })}</GlossaryTerm>
        </span>
      )}
      {shown !== null && shown.lease !== '0' && (
        <span className={styles.mono}>{t('leaseOf', { id: shown.lease })}</span>
      )}
      {entry !== null && (
        <button
          type="button"
          className={controls.link}
          aria-label={t('showEntry', entry)}
          onClick={() => {
            session.switchView('logs')
            session.select({ kind: 'entry', member, ...entry })
          }}
        >
          {t('entry', entry)}
        </button>
      )}
    </p>
  )
}
