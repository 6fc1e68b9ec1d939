import { Plug } from 'lucide-react'
import { use } from 'react'

import { Popover } from '../../../web/ui/kit/Popover.tsx'
import { ColumnContext } from '../../../web/ui/shared/column-context.ts'
import { useT } from '../../../web/ui/kit/use-t.ts'
import kit from '../../../web/ui/kit/controls.module.css'
import { ConnectHelp } from './ConnectHelp.tsx'
import styles from './LiveStatus.module.css'
import { useLiveStore } from './live-store.ts'

/** The header of a live session: whether the stage shows the present, and the way back to it. Without the column, it also opens the help. */
export function LiveStatus() {
  const t = useT('serve')
  const connection = useLiveStore((state) => state.connection)
  const percent = useLiveStore((state) => state.percent)
  const seconds = useLiveStore((state) => state.secondsBehind)
  const controls = useLiveStore((state) => state.controls)
  const hasColumn = use(ColumnContext)
  const isOpen = connection === 'open' && percent === null
  const isBehind = isOpen && seconds > 0
  if (controls === null) return <p className={styles.status}>{connection !== 'ended' && t('connecting')}</p>
  return (
    <div className={styles.live}>
      <p className={styles.status} data-live={(isOpen && !isBehind) || undefined}>
        {/* Only the connection is announced, because the other states change with every request. */}
        <span role="status">{connection !== 'open' && t(connection)}</span>
        {connection === 'open' &&
          (percent !== null ? t('replaying', { percent }) : isBehind ? t('behind', { seconds }) : t('live'))}
      </p>
      {/* The button stays while it has the focus, which would otherwise be lost. */}
      <button
        type="button"
        className={`${kit.button} ${styles.goLive}`}
        data-unneeded={!isBehind || undefined}
        aria-disabled={!isBehind}
        onClick={() => isBehind && controls.goLive()}
      >
        {t('goLive')}
      </button>
      {!hasColumn && (
        <Popover
          trigger={
            <button type="button" className={`${kit.quiet} ${styles.connect}`} aria-label={t('connectTitle')}>
              <Plug size={18} aria-hidden />
              <span>{t('connect')}</span>
            </button>
          }
          label={t('connectTitle')}
          align="end"
          className={styles.help}
        >
          {() => <ConnectHelp />}
        </Popover>
      )}
    </div>
  )
}
