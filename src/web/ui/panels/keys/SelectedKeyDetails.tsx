import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { KeyHistoryLane, KeySpaceView } from '../../../../model/protocol/view/keys.ts'
import controls from '../../kit/controls.module.css'
import { GlossaryTerm } from '../../kit/GlossaryTerm.tsx'
import styles from './KeysPanel.module.css'
import { formatKeyForDisplay, bytesToDisplayText, truncateMiddle } from '../key-text.ts'
import { keyPanelTexts } from '../../../i18n/keys-texts.ts'

/**
 * Shows the selected key at the read line: its value, create_revision, mod_revision and version, and a link to the log
 * entry that wrote it.
 */
export function SelectedKeyDetails({
  member,
  lane,
  space,
}: {
  readonly member: string
  readonly lane: KeyHistoryLane
  readonly space: KeySpaceView
}) {
  const t = useT(keyPanelTexts)
  const session = useSession()
  const hover = useApp(({ view }) => (view.hover?.kind === 'entry' ? view.hover : null))
  const hoveredMark = lane.marks.find(
    (mark) => mark.kind === 'put' && hover !== null && mark.index === hover.index,
  )
  const shown = hoveredMark?.kind === 'put' ? hoveredMark : lane.read
  const last = lane.marks.findLast((mark) => mark.kind === 'delete' && mark.revision <= space.read.revision)
  const mark = lane.marks.find((one) => one.kind === 'put' && one.revision === shown?.mod)
  const entry = mark !== undefined && mark.kind === 'put' && mark.index > 0 ? mark : null
  return (
    <p className={styles.detail}>
      <b className={styles.mono}>
        {truncateMiddle(formatKeyForDisplay(lane.key), 40)}
        {shown !== null && ` = ${truncateMiddle(bytesToDisplayText(shown.value), 40)}`}
      </b>
      {shown !== null && (
        <span>
          <GlossaryTerm about="create-mod">{t('createdModified', shown)}</GlossaryTerm> ·{' '}
          <GlossaryTerm about="version">{t('version', { n: shown.version })}</GlossaryTerm>
        </span>
      )}
      {shown === null && last?.kind === 'delete' && (
        <span>
          {t('deletedAt', { n: last.revision })} ·{' '}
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
            session.select({ kind: 'entry', member, index: entry.index, term: entry.term })
            session.setView({ panel: 'log' })
          }}
        >
          {t('entry', entry)}
        </button>
      )}
    </p>
  )
}
