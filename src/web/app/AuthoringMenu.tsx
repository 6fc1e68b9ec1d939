import { PencilLine } from 'lucide-react'

import { useT } from '../i18n/use-t.ts'
import { useSession } from '../session/session-context.tsx'
import { AUTHORING_EDITOR_IDS } from '../session/route.ts'
import kit from '../ui/kit/controls.module.css'
import { Menu, MenuItem } from '../ui/kit/Menu.tsx'

/** Header menu that opens the authoring tools. The current run is kept as their starting point. */
export function AuthoringMenu({ showsLabel }: { readonly showsLabel: boolean }) {
  const t = useT()
  const session = useSession()
  const trigger = (
    <button className={kit.quiet} type="button" aria-label={t('shell.create')} title={t('shell.createHint')}>
      <PencilLine size={17} strokeWidth={1.8} aria-hidden />
      {showsLabel && t('shell.create')}
    </button>
  )
  return (
    <Menu trigger={trigger}>
      {AUTHORING_EDITOR_IDS.map((editor) => (
        <MenuItem key={editor} onSelect={() => session.navigate({ page: 'editor', editor })}>
          {t(`shell.make-${editor}`)}
        </MenuItem>
      ))}
    </Menu>
  )
}
