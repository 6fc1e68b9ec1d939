import { useState } from 'react'

import { useT } from './use-t.ts'
import { isRunPrivate } from '../../session/private-run.ts'
import { useSession } from '../../session/session-context.tsx'
import { copyText } from './copy-text.ts'

const COPIED_MS = 2000

/**
 * Returns whether a link was just copied, and the function that copies one. It shows an error while private files are open,
 * and the link itself if the clipboard is unavailable.
 */
export function useCopyLink(onCopied?: () => void): readonly [boolean, (link: string) => Promise<void>] {
  const t = useT('shell')
  const session = useSession()
  const [isCopied, setCopied] = useState(false)
  const copy = async (link: string): Promise<void> => {
    if (isRunPrivate(session.store.getState())) return session.showNotice('error', t('privateLink'))
    if (!(await copyText(link))) return session.showNotice('info', link)
    setCopied(true)
    onCopied?.()
    setTimeout(() => setCopied(false), COPIED_MS)
  }
  return [isCopied, copy]
}
