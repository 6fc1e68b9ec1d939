import { Code } from 'lucide-react'
import { useState } from 'react'
import { createPortal } from 'react-dom'

import { useT } from '../i18n/use-t.ts'
import { useSession } from '../session/session-context.tsx'
import kit from '../ui/kit/controls.module.css'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { SaveImageButtons } from './SaveImageButtons.tsx'

const EmbedDialog = lazyComponent(
  async () => (await import('../ui/embed-dialog/EmbedDialog.tsx')).EmbedDialog,
)

/**
 * Opens the dialog for embedding the current moment. Embed code contains a share URL, so it is refused while private
 * files are open.
 */
export function EmbedButton() {
  const t = useT()
  const session = useSession()
  const [open, setOpen] = useState(false)
  const openDialog = (): void => {
    if (session.store.getState().view.hasPrivateFiles) session.showNotice('error', t('shell.privateOpen'))
    else setOpen(true)
  }
  return (
    <>
      <button className={kit.quiet} type="button" title={t('shell.embedHint')} onClick={openDialog}>
        <Code size={17} strokeWidth={1.8} aria-hidden />
        {t('shell.embed')}
      </button>
      {open &&
        createPortal(
          <EmbedDialog
            imageButtons={<SaveImageButtons onDone={() => undefined} />}
            onClose={() => setOpen(false)}
          />,
          document.body,
        )}
    </>
  )
}
