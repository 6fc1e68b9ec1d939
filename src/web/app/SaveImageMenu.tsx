import { Download } from 'lucide-react'
import { useId, useRef } from 'react'

import { useT } from '../i18n/use-t.ts'
import kit from '../ui/kit/controls.module.css'
import { positionPopover } from '../ui/kit/position-popover.ts'
import { SaveImageButtons } from './SaveImageButtons.tsx'
import styles from './SaveImageMenu.module.css'

/** Header button with a popover for saving the stage as an image. Escape or a click outside closes it. */
export function SaveImageMenu() {
  const t = useT()
  const id = useId()
  const menu = useRef<HTMLDivElement>(null)
  return (
    <>
      <button
        className={kit.quiet}
        type="button"
        aria-label={t('shell.savePicture')}
        title={t('shell.savePicture')}
        popoverTarget={id}
        onClick={(event) => positionPopover(menu.current, event.currentTarget, 'top')}
      >
        <Download size={17} strokeWidth={1.8} aria-hidden />
      </button>
      <div id={id} ref={menu} popover="auto" className={styles.menu}>
        <p>{t('shell.savePicture')}</p>
        <SaveImageButtons onDone={() => menu.current?.hidePopover()} />
      </div>
    </>
  )
}
