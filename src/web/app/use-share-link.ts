import { useT } from '../i18n/use-t.ts'
import { useSession } from '../session/session-context.tsx'
import { getDisabledSafetyRules } from '../../model/recording/disabled-rules.ts'
import { copyText } from '../ui/kit/copy-text.ts'
import { useLinkCheck } from '../ui/kit/use-link-check.ts'
import { toShareUrl } from './share-url.ts'
import { selectHasCluster } from '../session/pages.ts'

/** Returns a handler that copies a link to the current moment. If the clipboard is unavailable, it shows the link in a notice. */
export function useShareLink(): () => void {
  const t = useT()
  const session = useSession()
  const checkLink = useLinkCheck()
  return () => {
    if (!checkLink()) return
    const { view, route } = session.store.getState()
    const hasRun = selectHasCluster({ view, route })
    const link = hasRun ? toShareUrl(session.link(), session.recording()) : location.href
    void copyText(link).then((copied) => {
      const off = getDisabledSafetyRules(session.recording().config).length > 0
      if (copied && !hasRun) session.showNotice('info', t('shell.pageLinkCopied'))
      else if (copied)
        session.showNotice('info', t('shell.linkCopied') + (off ? ` ${t('rules.linkNote')}` : ''))
      else session.showNotice('info', link)
    })
  }
}
