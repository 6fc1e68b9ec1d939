import { useEffect, useEffectEvent, useLayoutEffect, useState } from 'react'

import type { DataDirProblem } from '../../../model/recording/data-dirs.ts'
import { OPENED_FILES_SEED, type OpenFilesResponse } from '../../../model/protocol/queries.ts'
import { RECORDING_VERSION } from '../../../model/recording/recording.ts'
import { useT } from '../kit/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { Dialog } from '../shared/Dialog.tsx'
import { type DroppedItem, getDroppedItems, isFileDrag } from '../kit/files.ts'
import styles from './OpenFilesDialog.module.css'
import { openTextFile } from './open-text.ts'
import { readFiles } from './read-files.ts'

/** Starts the cluster from the files of a real etcd. If they cannot be used, it says why and leaves the run as it is. */
export function OpenFilesDialog({
  dropped = null,
  onClose,
}: {
  /** Files that were dropped on the page, which are read at once. */
  readonly dropped?: readonly DroppedItem[] | null
  readonly onClose: () => void
}) {
  const t = useT('openFiles')
  const session = useSession()
  const [items, setItems] = useState(dropped)
  const [failure, setFailure] = useState<{ items: typeof items; problem: DataDirProblem } | null>(null)
  const problem = failure?.items === items ? failure.problem : null

  const handleResponse = useEffectEvent(async (response: OpenFilesResponse) => {
    if (!response.ok) return setFailure({ items, problem: response.error })
    const { config, start } = response.value
    const { release } = config
    onClose()
    await session.startRun({ version: RECORDING_VERSION, seed: OPENED_FILES_SEED, config, inputs: [] })
    if (session.recording().config.dataDirs !== config.dataDirs) return
    if (start.kind === 'exited') {
      // The notice goes away, but the Disk panel keeps the message and shows where reading stopped.
      session.setView({ panel: 'disk', selection: { kind: 'member', member: start.member } })
      session.showNotice('error', t('exited', { ...start, release }))
    } else session.showNotice('info', start.kind === 'alone' ? t('alone', start) : t(start.kind, { release }))
  })
  useEffect(() => {
    if (items === null) return
    const reading = new AbortController()
    void readFiles(session, items, reading.signal).then((response) =>
      reading.signal.aborted ? undefined : handleResponse(response),
    )
    return () => reading.abort()
  }, [session, items])

  const open = async (chosen: readonly DroppedItem[]): Promise<void> =>
    (await openTextFile(session, chosen)) ? onClose() : setItems(chosen)
  const receive = useEffectEvent((chosen: readonly DroppedItem[]) => void open(chosen))

  // While it is open, the dialog takes drops before the page does.
  useLayoutEffect(() => {
    const drop = (event: DragEvent): void => {
      if (!isFileDrag(event)) return
      event.preventDefault()
      receive(getDroppedItems(event))
    }
    addEventListener('drop', drop, true)
    return () => removeEventListener('drop', drop, true)
  }, [])

  const choose = (isFolder: boolean): void => {
    const input = document.createElement('input')
    Object.assign(input, { type: 'file', multiple: true, webkitdirectory: isFolder })
    input.addEventListener('change', () => void open([...(input.files ?? [])]))
    input.click()
  }

  return (
    <Dialog label={t('title')} className={styles.dialog} onClose={onClose}>
      <h2>{t('title')}</h2>
      <p>{t('intro')}</p>
      <p className={styles.privacy}>{t('privacy')}</p>
      <p role="status" className={styles.status}>
        {problem !== null ? t(problem) : items !== null && t('reading')}
      </p>
      <div className={styles.actions}>
        {'webkitdirectory' in HTMLInputElement.prototype && (
          <button
            type="button"
            className={`${controls.button} ${controls.solid}`}
            onClick={() => choose(true)}
          >
            {t('chooseFolder')}
          </button>
        )}
        <button type="button" className={controls.button} onClick={() => choose(false)}>
          {t('chooseFiles')}
        </button>
        <button type="button" className={`${controls.button} ${styles.cancel}`} onClick={onClose}>
          {t('cancel')}
        </button>
      </div>
    </Dialog>
  )
}
