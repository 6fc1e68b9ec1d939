import { useT } from '../../kit/use-t.ts'
import type { KeySpaceView, WatcherView } from '../../../../model/panels/keys.ts'
import styles from './KeysPanel.module.css'
import { truncateMiddle } from '../../../../renderer/shared/key-text.ts'
import type { KeysPanelTranslator } from './keys-texts.ts'
import { keyPanelTexts } from '../../../../i18n/keys-texts.ts'

/** Lists the watches on a member, with each one's next revision, the number of events it received, and how it ended. */
export function WatchList({ space }: { readonly space: KeySpaceView }) {
  const t = useT(keyPanelTexts)
  if (space.watchers.length === 0) return null
  return (
    <ul className={styles.chips} aria-label={t('watchers')}>
      {space.watchers.map((watcher) => (
        <li key={watcher.request} data-over={watcher.state !== 'waiting' || undefined}>
          <svg viewBox="-7 -9 14 18" width="12" height="16" aria-hidden="true">
            <path
              d="M0-8L6-2V8H-6V-2Z"
              fill={watcher.synced ? 'currentColor' : 'none'}
              stroke="currentColor"
              strokeWidth="1.6"
              strokeDasharray={watcher.state === 'waiting' ? undefined : '2 2'}
            />
          </svg>
          <b className={styles.mono}>
            {t('watcher', { n: watcher.request, key: truncateMiddle(spanText(watcher), 24) })}
          </b>
          <span>{stateText(t, watcher, space.revision)}</span>
          {watcher.responseCount > 0 && <span>{t('heard', { n: watcher.responseCount })}</span>}
        </li>
      ))}
    </ul>
  )
}

function spanText({ what, member }: WatcherView): string {
  const from = what.revision > 0 ? ` --rev=${what.revision}` : ''
  const span = what.span === undefined ? '' : what.span.kind === 'prefix' ? ' --prefix' : ' …'
  return `${what.key}${span}${from} @${member}`
}

function stateText(t: KeysPanelTranslator, watcher: WatcherView, revision: number): string {
  const { state, next, synced, compactRevision, text } = watcher
  if (state !== 'waiting') {
    if (compactRevision > 0) return t('cancelled', { text: t('overtaken') })
    return state === 'ok' ? t('ended') : text
  }
  if (next === null) return t('inFlight')
  if (synced) return next > revision + 1 ? t('waitsFor', { next }) : t('inStep')
  return t('behind', { next, n: Math.max(0, revision - next + 1) })
}
