import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import type { DiskFilesView } from '../../../../model/protocol/view/disk.ts'
import styles from './DiskPanel.module.css'

/** How long a finished WAL cut stays on screen, in simulated microseconds. */
const DISPLAY_MICROS = 1_500_000

/** The steps of etcd's `wal.cut`, in order. */
const STEPS = ['truncate', 'fdatasync', 'head → .tmp', 'fsync', 'rename', 'fsync dir'] as const

/**
 * Shows the steps of a WAL cut (segment rotation) while it is in progress and shortly after. The model writes the new
 * segment at once and makes it durable with one fsync, so no step is checked off until then.
 */
export function WalCutSteps({ disk, member }: { readonly disk: DiskFilesView; readonly member: string }) {
  const t = useT('disk')
  const recent = useApp(({ moment }) => {
    if (moment === null) return false
    const cut = moment.events.findLast((event) => event.kind === 'wal-cut' && event.member === member)
    return cut !== undefined && moment.pos.at - cut.at < DISPLAY_MICROS
  })
  if (!disk.cutting && !recent) return null
  return (
    <div className={styles.cut}>
      <p>{t(disk.cutting ? 'cutNow' : 'cutDone')}</p>
      <ol>
        {STEPS.map((step, i) => (
          <li key={step} data-done={!disk.cutting || undefined}>
            {disk.cutting ? i + 1 : '✓'} {step}
          </li>
        ))}
      </ol>
    </div>
  )
}
