import { Code } from 'lucide-react'
import { useState } from 'react'
import { createPortal } from 'react-dom'

import { useT } from '../i18n/use-t.ts'
import { useSession } from '../session/session-context.tsx'
import kit from '../ui/kit/controls.module.css'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { PictureButtons } from './PictureButtons.tsx'

const EmbedDialog = lazyComponent(
  async () => (await import('../ui/embed-dialog/EmbedDialog.tsx')).EmbedDialog,
)

/** Opens the dialog that puts this moment into somebody's page. It has an address in it, so it is off where links are. */
export function EmbedButton() {
  const t = useT()
  const session = useSession()
  const [open, setOpen] = useState(false)
  const wish = (): void => {
    if (session.store.getState().view.privateOpen) session.say('refusal', t('shell.privateOpen'))
    else setOpen(true)
  }
  return (
    <>
      <button className={kit.quiet} type="button" title={t('shell.embedHint')} onClick={wish}>
        <Code size={17} strokeWidth={1.8} aria-hidden />
        {t('shell.embed')}
      </button>
      {open &&
        createPortal(
          <EmbedDialog
            pictures={<PictureButtons onDone={() => undefined} />}
            onClose={() => setOpen(false)}
          />,
          document.body,
        )}
    </>
  )
}
