import { useT } from '../../kit/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { KeyRow } from '../../../../model/panels/keys.ts'
import controls from '../../kit/controls.module.css'
import { GlossaryTerm } from '../../kit/GlossaryTerm.tsx'
import { ObjectText } from './ObjectText.tsx'
import styles from './KeysPanel.module.css'
import {
  formatKeyForDisplay,
  bytesToDisplayText,
  truncateMiddle,
} from '../../../../renderer/shared/key-text.ts'
import { keyPanelTexts } from '../../../../i18n/keys-texts.ts'

/**
 * Shows the selected key at the read revision: its value, create_revision, mod_revision and version, and a link to the log
 * entry that wrote it. The bytes of a masked value are shown only on request.
 */
export function SelectedKeyDetails({
  member,
  row,
  isRaw,
  onToggleRaw,
}: {
  readonly member: string
  readonly row: KeyRow
  readonly isRaw: boolean
  readonly onToggleRaw: () => void
}) {
  const t = useT(keyPanelTexts)
  const session = useSession()
  const { key, read: shown, deletedAt } = row
  const entry = shown !== null && shown.entry.index > 0 ? shown.entry : null
  return (
    <>
      <p className={styles.detail}>
        <b className={styles.mono}>
          {truncateMiddle(formatKeyForDisplay(key), shown?.isMasked ? Infinity : 40)}
          {shown !== null && !shown.isMasked && ` = ${truncateMiddle(bytesToDisplayText(shown.value), 40)}`}
        </b>
        {shown?.isMasked && <ObjectText value={shown} />}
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
        {shown?.isMasked && (
          <button type="button" className={controls.link} aria-expanded={isRaw} onClick={onToggleRaw}>
            {t(isRaw ? 'hideRaw' : 'showRaw')}
          </button>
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
      {isRaw && shown?.isMasked && (
        <pre className={styles.raw} tabIndex={0}>
          {bytesToDisplayText(shown.value)}
          {shown.valueBytes > shown.value.length && '…'}
        </pre>
      )}
    </>
  )
}
