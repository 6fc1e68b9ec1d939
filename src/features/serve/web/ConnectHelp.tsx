import { useState } from 'react'

import { formatSeconds } from '../../../base/text.ts'
import { useApp } from '../../../web/session/session-context.tsx'
import kit from '../../../web/ui/kit/controls.module.css'
import { useT } from '../../../web/ui/kit/use-t.ts'
import { copyText } from '../../../web/ui/shared/links.ts'
import styles from './ConnectHelp.module.css'
import { useLiveStore } from './live-store.ts'

/** How to connect a client, below any notes on the session's limits and on the calls that no row lists. */
export function ConnectHelp() {
  const t = useT('serve')
  const endpoints = useLiveStore((state) => (state.connection === 'ended' ? '' : state.endpoints))
  const refused = useLiveStore((state) => state.refusedCalls)
  const isTooLong = useLiveStore((state) => state.isTooLong)
  const earliestAt = useApp(({ run }) => run.earliestAt)
  const hasEnded = useLiveStore((state) => state.connection === 'ended' && state.controls !== null)
  return (
    <section className={styles.help}>
      {hasEnded && <p>{t('ended')}</p>}
      {isTooLong && <p className={styles.note}>{t('outgrown')}</p>}
      {earliestAt > 0 && (
        <p className={styles.note}>{t('rewindLimit', { seconds: formatSeconds(earliestAt, 0) })}</p>
      )}
      {refused > 0 && (
        <p className={styles.note} title={t('refusedHint')}>
          {t('refused', { n: refused })}
        </p>
      )}
      {endpoints !== '' && <ExampleCommand command={`etcdctl --endpoints=${endpoints} put city oslo`} />}
    </section>
  )
}

function ExampleCommand({ command }: { readonly command: string }) {
  const t = useT('serve')
  const [isCopied, setCopied] = useState(false)
  return (
    <>
      <div className={styles.header}>
        <h2>{t('connectTitle')}</h2>
        <button type="button" className={kit.button} onClick={() => void copyText(command).then(setCopied)}>
          <span role="status">{t(isCopied ? 'copied' : 'copy')}</span>
        </button>
      </div>
      <p>{t('connectText')}</p>
      <code translate="no">{command.split(/(?<=[,=])/).flatMap((part, i) => [part, <wbr key={i} />])}</code>
    </>
  )
}
