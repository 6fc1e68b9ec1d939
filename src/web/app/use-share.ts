import { useT } from '../i18n/use-t.ts'
import { useSession } from '../session/session-context.tsx'
import { missingRules } from '../../model/recording/missing-rules.ts'
import { copyText } from '../ui/kit/copy-text.ts'
import { sharedAddress } from './whole-address.ts'

/** Returns a handler that copies a link to the current moment. If the clipboard is unavailable, it shows the link in a notice. */
export function useShare(): () => void {
  const t = useT()
  const session = useSession()
  return () => {
    if (session.store.getState().view.privateOpen) return session.say('refusal', t('shell.privateOpen'))
    const link = sharedAddress(session.link(), session.recording())
    void copyText(link).then((copied) => {
      const off = missingRules(session.recording().config).length > 0
      if (copied) session.say('news', t('shell.linkCopied') + (off ? ` ${t('rules.linkSays')}` : ''))
      else session.say('news', link)
    })
  }
}
