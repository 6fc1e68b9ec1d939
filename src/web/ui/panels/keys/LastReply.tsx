import { command } from '../../../i18n/captions/client.ts'
import { useT } from '../../../i18n/use-t.ts'
import { playbackOf } from '../../../session/machines/modes.ts'
import { useApp, useMode } from '../../../session/session-context.tsx'
import { READER } from '../../../../model/input/client-name.ts'
import styles from './KeyForm.module.css'
import { keysTexts } from './keys-texts.ts'

/** The reader's last request as etcdctl shows it: the command, and the answer or the error. */
export function LastReply() {
  const t = useT(keysTexts)
  const last = useApp(({ moment }) =>
    moment?.world.clients.find(({ name }) => name === READER)?.requests.findLast(({ byReader }) => byReader),
  )
  const isPaused = useMode(playbackOf) === 'paused'
  if (last === undefined) return null
  const { state, to, heard: n } = last
  const waits = isPaused ? t('pausedWaits', { to }) : n === 0 ? t('waiting', { to }) : t('listens', { to, n })
  return (
    <div className={styles.reply} role="group" aria-label={t('answer')}>
      <pre>{`$ etcdctl ${command(last.what)}`}</pre>
      <pre role="status">{state === 'waiting' ? waits : last.text}</pre>
    </div>
  )
}
