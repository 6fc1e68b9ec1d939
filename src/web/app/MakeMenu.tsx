import { PencilLine } from 'lucide-react'
import { useId, useRef } from 'react'

import { useT } from '../i18n/use-t.ts'
import { useSession } from '../session/session-context.tsx'
import { MAKINGS, type Making } from '../session/store/app-state.ts'
import kit from '../ui/kit/controls.module.css'
import { standBy } from '../ui/kit/stand-by.ts'
import styles from '../ui/story/StoryTitle.module.css'

/** What a reader can make of his own. The run that is shown stays, and is his. */
export function MakeMenu({ named }: { readonly named: boolean }) {
  const t = useT()
  const session = useSession()
  const id = useId()
  const menu = useRef<HTMLDivElement>(null)
  const begin = (making: Making): void => {
    menu.current?.hidePopover()
    session.story.send({ type: 'LEAVE' })
    session.show({ making, lens: 'guide', tape: false, opening: null })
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
        {MAKINGS.map((making) => (
          <button key={making} type="button" onClick={() => begin(making)}>
            {t(`shell.make-${making}`)}
          </button>
        ))}
      </div>
    </>
  )
}
