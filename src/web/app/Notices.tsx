import { X } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'

import { useT } from '../i18n/use-t.ts'
import { ETCDSCOPE_VERSION } from '../../model/recording/expected.ts'
import { useApp, useSession } from '../session/session-context.tsx'
import kit from '../ui/kit/controls.module.css'
import styles from './Notices.module.css'
import { useNoticeLife } from './use-notice-life.ts'

/**
 * A refusal or a piece of news: one sentence in the place of the narration's, which comes back when it has been read.
 * So it lies over no member, and nothing moves for it. Over an unfolded why-card it stands under the card.
 */
export function Notices({ children }: { readonly children?: ReactNode }) {
  const t = useT()
  const session = useSession()
  const notice = useApp((state) => state.notice)
  const hands = useNoticeLife()
  return (
    <div className={styles.stack}>
      {children}
      <div className={styles.place} role="status">
        {notice !== null && (
          <p
            key={notice.id}
            className={`${styles.notice} ${notice.tone === 'refusal' ? styles.refusal : ''}`}
            {...hands}
          >
            <span>
              {t('shell.refusal', notice)}
              {notice.refusal?.why === 'plays-otherwise' && <MadeBy engine={notice.refusal.engine} />}
            </span>
            <button type="button" aria-label={t('shell.dismiss')} onClick={() => session.dismissNotice()}>
              <X size={16} aria-hidden />
            </button>
          </p>
        )}
      </div>
    </div>
  )
}

/** The way to the release that made a link, which plays it as it was; nothing where the site does not keep that one. */
function MadeBy({ engine }: { readonly engine: string }) {
  const t = useT()
  const [address, setAddress] = useState<string | null>(null)
  useEffect(() => {
    let asked = true
    void keptRelease(engine).then((kept) => asked && setAddress(kept))
    return () => void (asked = false)
  }, [engine])
  if (address === null) return null
  return (
    <>
      {' '}
      <a className={kit.link} href={address}>
        {t('shell.openRelease', { version: engine })}
      </a>
    </>
  )
}

/**
 * This same link in the folder of another release, as `npm run release` names it: in the page's own folder, or beside it. Some sites
 * answer any address with a page of theirs, so what comes has to be a script.
 */
async function keptRelease(version: string): Promise<string | null> {
  if (version === ETCDSCOPE_VERSION) return null
  const { hash } = location
  for (const at of ['.', '..'])
    try {
      const folder = new URL(`${at}/etcdscope-${encodeURIComponent(version)}/`, location.href)
      const found = await fetch(new URL('etcd-scope.js', folder), { method: 'HEAD', mode: 'same-origin' })
      if (found.ok && found.headers.get('content-type')?.includes('javascript') === true)
        return new URL(`index.html${hash}`, folder).href
    } catch {
      // A page from a file, or in a frame without an origin, may not ask.
      return null
    }
  return null
}
