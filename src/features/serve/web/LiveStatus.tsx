import { useState } from 'react'

import { useT } from '../../../web/i18n/use-t.ts'
import kit from '../../../web/ui/kit/controls.module.css'
import { Dialog } from '../../../web/ui/kit/Dialog.tsx'
import { PHONE_MEDIA_QUERY, useMediaQuery } from '../../../web/ui/kit/use-media.ts'
import { serveTexts } from '../i18n/serve-texts.ts'
import styles from './LiveStatus.module.css'
import { useLiveStore } from './live-store.ts'
import { downloadSession } from './session-file.ts'

/** The header of a live session: whether the stage shows the present, the way back to it, and Save. */
export function LiveStatus() {
  const t = useT(serveTexts)
  const isPhone = useMediaQuery(PHONE_MEDIA_QUERY)
  const connection = useLiveStore((state) => state.connection)
  const percent = useLiveStore((state) => state.percent)
  const seconds = useLiveStore((state) => state.secondsBehind)
  const controls = useLiveStore((state) => state.controls)
  const [isSaving, setSaving] = useState(false)
  const isOpen = connection === 'open' && percent === null
  const isBehind = isOpen && seconds > 0
  if (controls === null) return <p className={styles.status}>{connection !== 'ended' && t('connecting')}</p>
  return (
    <div className={styles.live}>
      <p className={styles.status} data-live={(isOpen && !isBehind) || undefined}>
        {/* Only the connection is announced, because the other states change with every request. */}
        <span role="status">{connection !== 'open' && t(connection)}</span>
        {connection === 'open' &&
          (percent !== null ? t('replaying', { percent }) : isBehind ? t('behind', { seconds }) : t('live'))}
      </p>
      {/* The button stays while it has the focus, which would otherwise be lost. */}
      <button
        type="button"
        className={`${kit.button} ${styles.goLive}`}
        data-unneeded={!isBehind || undefined}
        aria-disabled={!isBehind}
        onClick={() => isBehind && controls.goLive()}
      >
        {t('goLive')}
      </button>
      <button type="button" className={`${kit.quiet} ${styles.save}`} onClick={() => setSaving(true)}>
        {t(isPhone ? 'saveShort' : 'save')}
      </button>
      {isSaving && <SaveDialog onClose={() => setSaving(false)} />}
    </div>
  )
}

function SaveDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT(serveTexts)
  const isTooLong = useLiveStore((state) => state.isTooLong)
  const save = (): void => {
    const recording = useLiveStore.getState().controls?.record()
    if (recording != null) downloadSession(recording)
    onClose()
  }
  return (
    <Dialog label={t('save')} className={styles.dialog} onClose={onClose}>
      <h2>{t('save')}</h2>
      <p className={styles.warning}>{t(isTooLong ? 'saveTooLong' : 'saveWarning')}</p>
      {!isTooLong && <p>{t('saveHint')}</p>}
      <div className={styles.buttons}>
        <button type="button" className={kit.button} onClick={onClose}>
          {t(isTooLong ? 'close' : 'cancel')}
        </button>
        {!isTooLong && (
          <button type="button" className={`${kit.button} ${kit.solid}`} onClick={save}>
            {t('download')}
          </button>
        )}
      </div>
    </Dialog>
  )
}
