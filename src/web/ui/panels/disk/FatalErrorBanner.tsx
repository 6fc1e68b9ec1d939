import { useT } from '../../kit/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import type { DiskFilesView } from '../../../../model/panels/disk.ts'
import controls from '../../kit/controls.module.css'
import { useWhyCard } from '../../kit/why-context.tsx'
import styles from './DiskPanel.module.css'
import { diskTexts } from '../../../../i18n/disk-texts.ts'

/** Shows the fatal error with which a member's process exited, as etcd prints it. */
export function FatalErrorBanner({
  disk,
  member,
}: {
  readonly disk: DiskFilesView
  readonly member: string
}) {
  const t = useT(diskTexts)
  const { open } = useWhyCard()
  const id = disk.fatalError?.event ?? -1
  const event = useApp(({ moment }) => moment?.events.find((one) => one.id === id) ?? null)
  if (disk.fatalError === null) return null
  return (
    <div className={styles.fatalError} role="status">
      {t('died', { member })} <code>{disk.fatalError.text}</code>{' '}
      {event !== null && (
        <button type="button" className={controls.button} onClick={() => open({ kind: 'event', event })}>
          {t('why')}
        </button>
      )}
    </div>
  )
}
