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
  const hoveredMarker = lane.markers.find(
    (marker) => marker.kind === 'put' && hover !== null && marker.index === hover.index,
  )
  const shown = hoveredMarker?.kind === 'put' ? hoveredMarker : lane.read
  const last = lane.markers.findLast(
    (marker) => marker.kind === 'delete' && marker.revision <= space.read.revision,
  )
  const marker = lane.markers.find((one) => one.kind === 'put' && one.revision === shown?.mod)
  const entry = marker !== undefined && marker.kind === 'put' && marker.index > 0 ? marker : null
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
            session.switchView('logs')
            session.select({ kind: 'entry', member, index: entry.index, term: entry.term })
          }}
        >
          {t('entry', entry)}
        </button>
      )}
    </p>
  )
}
