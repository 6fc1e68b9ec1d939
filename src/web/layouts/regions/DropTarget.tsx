import { useLayoutEffect, useState } from 'react'

import { RECORDING_LIMITS } from '../../../model/recording/recording.ts'
import { parseRecording } from '../../../model/recording/recording-parse.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { useT } from '../../ui/kit/use-t.ts'
import { useIsLive, useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import { type DroppedItem, getDroppedItems, isFileDrag } from '../../ui/kit/files.ts'
import { OpenFilesDialog } from '../../ui/open-files/OpenFilesDialog.tsx'
import styles from './DropTarget.module.css'

/** Handles drop and paste on the whole page. A Markdown story or a JSON recording is played, and other files are opened as a real etcd's. */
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
      const [file, other] = event.dataTransfer?.files ?? []
      const items = getDroppedItems(event)
      const openFiles = (): void => (isLive ? session.showError({ why: 'live-run' }) : setDropped(items))
      // A story becomes part of the URL, so other Markdown, such as incident notes, must not be taken for one.
      if (file?.name.endsWith('.md') === true && other === undefined)
        void file.text().then((text) => (isStory(text) ? openStory(session, text) : openFiles()))
      else if (file?.name.endsWith('.json') === true && other === undefined && !isLive)
        void openRecording(session, file)
      else openFiles()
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

function openStory(session: Session, text: string): void {
  session.openStory({ kind: 'story', id: compressTextForUrl(text) })
}

async function openRecording(session: Session, file: File): Promise<void> {
  const parsed = parseRecording(file.size > RECORDING_LIMITS.bytes ? null : await readJson(file))
  if (parsed.ok) await session.startRun(parsed.value, parsed.value.end)
  else session.showError({ why: 'bad-recording', problem: parsed.error })
}

/** Resolves to null if the file cannot be read or is not JSON. */
async function readJson(file: File): Promise<unknown> {
  try {
    return JSON.parse(await file.text())
  } catch {
    return null
  }
}

/** Returns whether text looks like a story page: it has a title and a `lab` block. */
function isStory(text: string): boolean {
  return /^# \S/m.test(text) && /^(```|~~~)lab\b/m.test(text)
}
