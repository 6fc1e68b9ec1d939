import { PencilLine } from 'lucide-react'
import { useId, useRef } from 'react'

import { useT } from '../i18n/use-t.ts'
import { useSession } from '../session/session-context.tsx'
import { EDITORS, type EditorId } from '../session/route.ts'
import kit from '../ui/kit/controls.module.css'
import { standBy } from '../ui/kit/stand-by.ts'
import styles from '../ui/story/StoryTitle.module.css'

/** What a reader can make of his own. The run that is shown stays, and is his. */
export function MakeMenu({ named }: { readonly named: boolean }) {
  const t = useT()
  const session = useSession()
  const id = useId()
  const menu = useRef<HTMLDivElement>(null)
  const begin = (editor: EditorId): void => {
    menu.current?.hidePopover()
    session.navigate({ page: 'editor', editor })
  }
  return (
    <>
      <button
        className={kit.quiet}
        type="button"
        aria-label={t('shell.create')}
        title={t('shell.createHint')}
        popoverTarget={id}
        onClick={(event) => standBy(menu.current, event.currentTarget, 'top')}
      >
        <PencilLine size={17} strokeWidth={1.8} aria-hidden />
        {named && t('shell.create')}
      </button>
      <div id={id} ref={menu} popover="auto" className={styles.menu}>
        {EDITORS.map((editor) => (
          <button key={editor} type="button" onClick={() => begin(editor)}>
            {t(`shell.make-${editor}`)}
          </button>
        ))}
      </div>
    </>
  )
}
