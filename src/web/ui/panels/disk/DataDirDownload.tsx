import { useState } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { DataDirExportView } from '../../../../model/panels/disk.ts'
import controls from '../../kit/controls.module.css'
import { downloadBlob } from '../../kit/download-blob.ts'
import styles from './DiskPanel.module.css'
import { diskTexts } from '../../../../i18n/disk-texts.ts'

/** Buttons that download a data dir as a zip that a real etcd can boot from, and then show the commands to start it. */
export function DataDirDownload({ member }: { readonly member: string }) {
  const t = useT(diskTexts)
  const session = useSession()
  const [done, setDone] = useState<Pick<DataDirExportView, 'name' | 'commands'> | null>(null)
  const load = async (of: string | null): Promise<void> => {
    const response = await session.queryPanel({ about: 'data-dir', member: of })
    if (!response.ok) return session.showError(response.error)
    const { zip, name, commands } = response.value.view.dataDir
    downloadZip(zip, name)
    setDone({ name, commands })
  }
  return (
    <>
      <span className={styles.download} role="group" aria-label={t('download')}>
        <span>{t('download')}</span>
        <button type="button" className={controls.link} onClick={() => void load(member)}>
          {t('downloadOf', { member })}
        </button>
        <button type="button" className={controls.link} onClick={() => void load(null)}>
          {t('downloadAll')}
        </button>
      </span>
      {done !== null && (
        <div className={styles.commands} role="status">
          <p>{t('downloaded', { name: done.name })}</p>
          <pre>{done.commands.join('\n')}</pre>
          <button type="button" className={controls.button} onClick={() => setDone(null)}>
            {t('closeCommand')}
          </button>
        </div>
      )}
    </>
  )
}

/** Saves bytes as a zip file through the browser's download mechanism. */
function downloadZip(bytes: Uint8Array, name: string): void {
  downloadBlob(new Blob([bytes as BlobPart], { type: 'application/zip' }), name)
}
