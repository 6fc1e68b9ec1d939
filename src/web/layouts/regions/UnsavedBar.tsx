import { TriangleAlert } from 'lucide-react'
import { useStore } from 'zustand'

import { unsavedItems } from '../../session/kept/kept-store.ts'
import kit from '../../ui/kit/controls.module.css'
import { downloadBlob } from '../../ui/kit/files.ts'
import { useT } from '../../ui/kit/use-t.ts'
import styles from './UnsavedBar.module.css'

/** A bar above the page while a run or a draft cannot be stored. It offers the latest unsaved item of each kind as a file. */
export function UnsavedBar() {
  const t = useT('shell')
  const { items } = useStore(unsavedItems)
  const latest = [...Map.groupBy(items, ({ kind }) => kind).values()].flatMap((all) => all.slice(0, 1))
  if (latest.length === 0) return null
  const download = (): void => {
    for (const file of latest.map(({ toFile }) => toFile())) downloadBlob(file, file.name)
  }
  return (
    <aside className={styles.bar} aria-label={t('notSaved')}>
      <TriangleAlert size={18} aria-hidden />
      <span role="alert">{t('notSaved')}</span>
      <button type="button" className={kit.button} onClick={download}>
        {t('saveFiles', { n: latest.length })}
      </button>
    </aside>
  )
}
