import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import type { DiskFilesView } from '../../../../model/protocol/view/disk.ts'
import controls from '../../kit/controls.module.css'
import { useWhy } from '../../kit/why-context.tsx'
import { diskTexts } from './disk-texts.ts'
import styles from './DiskLens.module.css'

/** The line that the member's process died with, in etcd's words. */
export function DiedBanner({ disk, member }: { readonly disk: DiskFilesView; readonly member: string }) {
  const t = useT(diskTexts)
  const { ask } = useWhy()
  const id = disk.died?.event ?? -1
  const event = useApp(({ moment }) => moment?.events.find((one) => one.id === id) ?? null)
  if (disk.died === null) return null
  return (
    <div className={styles.died} role="status">
      {t('died', { member })} <code>{disk.died.text}</code>{' '}
      {event !== null && (
        <button type="button" className={controls.button} onClick={() => ask({ kind: 'event', event })}>
          {t('why')}
        </button>
      )}
    </div>
  )
}
