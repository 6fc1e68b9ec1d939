import { X } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'

import { useT } from '../ui/kit/use-t.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../model/recording/default-recordings.ts'
import { ETCDSCOPE_VERSION } from '../../model/recording/link-fingerprint.ts'
import { useApp, useSession } from '../session/session-context.tsx'
import kit from '../ui/kit/controls.module.css'
import styles from './Notices.module.css'
import { useNoticeAutoDismiss } from './use-notice-auto-dismiss.ts'

/**
 * Shows the current error or info notice in place of the caption until it is dismissed, so it covers no member and
 * shifts no layout. With a why-card expanded, it appears below the card.
 */
export function Notices({ children }: { readonly children?: ReactNode }) {
  const t = useT()
  const session = useSession()
  const notice = useApp((state) => state.notice)
  const continues = notice?.continues
  const hoverProps = useNoticeAutoDismiss()
  // The obstacle may be in the settings, so this resets them too.
  const reset = (): void => void session.startRun(DEFAULT_RECORDING, PLAYGROUND_START_POS)
  return (
    <div className={styles.stack}>
      {children}
      <div className={styles.slot} role="status">
        {notice !== null && (
          <p
            key={notice.id}
            className={`${styles.notice} ${notice.tone === 'error' ? styles.error : ''}`}
            {...hoverProps}
          >
            <span>
              {t('shell.userError', notice)}
              {notice.error?.why === 'replay-mismatch' && (
                <OriginalReleaseLink engine={notice.error.engine} />
              )}
            </span>
            {notice.offersReset && (
              <button type="button" className={`${kit.button} ${kit.solid}`} onClick={reset}>
                {t('showMe.reset')}
              </button>
            )}
            {continues !== undefined && (
              <button
                type="button"
                className={`${kit.button} ${kit.solid}`}
                onClick={() => session.openStory(continues.source, continues.step)}
              >
                {t('guide.resume')}
              </button>
            )}
            <button
              type="button"
              className={styles.dismiss}
              aria-label={t('shell.dismiss')}
              onClick={() => session.dismissNotice()}
            >
              <X size={16} aria-hidden />
            </button>
          </p>
        )}
      </div>
    </div>
  )
}

/**
 * Link that opens a shared run in the etcdscope release that created it. Renders nothing if the site does not host that
 * release.
 */
function OriginalReleaseLink({ engine }: { readonly engine: string }) {
  const t = useT()
  const [url, setUrl] = useState<string | null>(null)
  useEffect(() => {
    let isCurrent = true
    void findReleaseUrl(engine).then((kept) => isCurrent && setUrl(kept))
    return () => void (isCurrent = false)
  }, [engine])
  if (url === null) return null
  return (
    <>
      {' '}
      <a className={kit.link} href={url}>
        {t('shell.openRelease', { version: engine })}
      </a>
    </>
  )
}

/**
 * Returns the current link's URL under another etcdscope release, or null if none is hosted. Probes the folder that
 * `npm run release` creates, inside and next to the page's own. The response must be a script, because some hosts
 * answer every URL with HTML.
 */
async function findReleaseUrl(version: string): Promise<string | null> {
  if (version === ETCDSCOPE_VERSION) return null
  const { hash } = location
  for (const at of ['.', '..'])
    try {
      const folder = new URL(`${at}/etcdscope-${encodeURIComponent(version)}/`, location.href)
      const found = await fetch(new URL('etcd-scope.js', folder), { method: 'HEAD', mode: 'same-origin' })
      if (found.ok && found.headers.get('content-type')?.includes('javascript') === true)
        return new URL(`index.html${hash}`, folder).href
    } catch {
      return null
    }
  return null
}
