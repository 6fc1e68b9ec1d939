import { useLayoutEffect, useState } from 'react'

import { useT } from '../../ui/kit/use-t.ts'
import { useIsLive, useSession } from '../../session/session-context.tsx'
import { type DroppedItem, getDroppedItems, isFileDrag } from '../../ui/kit/files.ts'
import { OpenFilesDialog } from '../../ui/open-files/OpenFilesDialog.tsx'
import { isStory, openTextFile, openStory } from '../../ui/open-files/open-text.ts'
import styles from './DropTarget.module.css'

/** Handles drop and paste on the whole page. A story is played, and other files are opened as a real etcd's. */
export function DropTarget() {
  const t = useT()
  const session = useSession()
  const isLive = useIsLive()
  const [isDragging, setDragging] = useState(false)
  const [dropped, setDropped] = useState<readonly DroppedItem[] | null>(null)
  useLayoutEffect(() => {
    const over = (event: DragEvent): void => {
      if (!isFileDrag(event)) return
      // Otherwise the browser would navigate to the dropped file.
      event.preventDefault()
      setDragging(true)
    }
    const leave = ({ relatedTarget }: DragEvent): void => {
      if (relatedTarget === null) setDragging(false)
    }
    const drop = (event: DragEvent): void => {
      setDragging(false)
      if (event.defaultPrevented || !isFileDrag(event)) return
      event.preventDefault()
      const items = getDroppedItems(event)
      const openFiles = (): void => (isLive ? session.showError({ why: 'live-run' }) : setDropped(items))
      void openTextFile(session, items).then((isOpened) => isOpened || openFiles())
    }
    const paste = (event: ClipboardEvent): void => {
      const text = event.clipboardData?.getData('text/plain') ?? ''
      const isTyping = event.target instanceof Element && event.target.closest('input, textarea') !== null
      if (!event.defaultPrevented && !isTyping && isStory(text)) openStory(session, text)
    }
    const listeners = new AbortController()
    const { signal } = listeners
    addEventListener('paste', paste, { signal })
    addEventListener('dragover', over, { signal })
    addEventListener('dragleave', leave, { signal })
    addEventListener('drop', drop, { signal })
    return () => listeners.abort()
  }, [session, isLive])
  return (
    <>
      {isDragging && !isLive && (
        <div className={styles.target}>
          <p>{t('shell.dropFiles')}</p>
        </div>
      )}
      {dropped !== null && <OpenFilesDialog dropped={dropped} onClose={() => setDropped(null)} />}
    </>
  )
}
