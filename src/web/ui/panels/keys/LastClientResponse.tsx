import { formatClientCommand } from '../../../../i18n/captions/caption-data.ts'
import { useT } from '../../kit/use-t.ts'
import { selectPlaybackMode } from '../../../session/machines/modes.ts'
import { useApp, useUiModeSelector } from '../../../session/session-context.tsx'
import { USER_CLIENT_NAME } from '../../../../model/input/client-name.ts'
import styles from './KeyRequestForm.module.css'
import { keyPanelTexts } from '../../../../i18n/keys-texts.ts'

/** Shows the user's last request as an etcdctl command, with its response or error. */
export function LastClientResponse() {
  const t = useT(keyPanelTexts)
  const last = useApp(({ moment }) =>
    moment?.world.clients
      .find(({ name }) => name === USER_CLIENT_NAME)
      ?.requests.findLast(({ byUser }) => byUser),
  )
  const isPaused = useUiModeSelector(selectPlaybackMode) === 'paused'
  if (last === undefined) return null
  const { state, to, responseCount: n } = last
  const pendingText = isPaused
    ? t('pausedWaits', { to })
    : n === 0
      ? t('waiting', { to })
      : t('listens', { to, n })
  return (
    <div className={styles.reply} role="group" aria-label={t('answer')}>
      <pre>{`$ etcdctl ${formatClientCommand(last.what)}`}</pre>
      <pre role="status">{state === 'waiting' ? pendingText : last.text}</pre>
    </div>
  )
}
