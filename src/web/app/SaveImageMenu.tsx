import { Download } from 'lucide-react'

import { useT } from '../i18n/use-t.ts'
import kit from '../ui/kit/controls.module.css'
import { Menu, MenuItem, MenuLabel } from '../ui/kit/Menu.tsx'
import { IMAGE_FORMATS, useSaveImage } from './SaveImageButtons.tsx'
import styles from './SaveImageMenu.module.css'

/** Header menu that saves the stage as an image. */
export function SaveImageMenu() {
  const t = useT()
  const save = useSaveImage()
  const label = t('shell.savePicture')
  const trigger = (
    <button className={kit.quiet} type="button" aria-label={label} title={label}>
      <Download size={17} strokeWidth={1.8} aria-hidden />
    </button>
  )
  return (
    <Menu trigger={trigger} className={styles.menu}>
      <MenuLabel className={styles.label}>{label}</MenuLabel>
      <div className={styles.buttons}>
        {IMAGE_FORMATS.map((format) => (
          <MenuItem key={format} asChild className={kit.button} onSelect={() => save(format)}>
            <button type="button">{format.toUpperCase()}</button>
          </MenuItem>
        ))}
      </div>
    </Menu>
  )
}
