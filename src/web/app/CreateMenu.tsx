import { PencilLine } from 'lucide-react'
import { useId, useRef } from 'react'

import { useT } from '../i18n/use-t.ts'
import { useSession } from '../session/session-context.tsx'
import { EDITORS, type EditorId } from '../session/route.ts'
import kit from '../ui/kit/controls.module.css'
import { positionPopover } from '../ui/kit/position-popover.ts'
import styles from '../ui/story/StoryTitle.module.css'

/** Header menu that opens the authoring tools. The current run is kept as their starting point. */
export function CreateMenu({ showsLabel }: { readonly showsLabel: boolean }) {
  const t = useT()
  const session = useSession()
  const id = useId()
  const menu = useRef<HTMLDivElement>(null)
  const openEditor = (editor: EditorId): void => {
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
        onClick={(event) => positionPopover(menu.current, event.currentTarget, 'top')}
      >
        <PencilLine size={17} strokeWidth={1.8} aria-hidden />
        {showsLabel && t('shell.create')}
      </button>
      <div id={id} ref={menu} popover="auto" className={styles.menu}>
        {EDITORS.map((editor) => (
          <button key={editor} type="button" onClick={() => openEditor(editor)}>
            {t(`shell.make-${editor}`)}
          </button>
        ))}
      </div>
    </>
  )
}
