import { X } from 'lucide-react'
import { useCallback, useLayoutEffect, useRef, useState } from 'react'

import type { Lang } from '../../../base/lang.ts'
import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import controls from '../kit/controls.module.css'
import { Dialog } from '../kit/Dialog.tsx'
import { downloadBlob } from '../kit/download-blob.ts'
import { captureStageScene } from '../stage/scene-capture.ts'
import { formatSeconds, useExportTexts } from './export-texts.ts'
import styles from './ExportDialog.module.css'
import { paintSlide, slideToSvg } from './slide-image.ts'
import { composeSlide, readCaption, type Slide } from './slide.ts'
import { VideoExport } from './VideoExport.tsx'

/** Saves the view on screen as an image with its caption, or a stretch of the run as a video. */
export function ExportDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT()
  const texts = useExportTexts()
  return (
    <Dialog label={texts.title} className={styles.dialog} onClose={onClose}>
      <div className={styles.head}>
        <h2>{texts.title}</h2>
        <button type="button" className={controls.quiet} aria-label={t('stage.close')} onClick={onClose}>
          <X size={18} aria-hidden />
        </button>
      </div>
      <div className={styles.columns}>
        <ImageExport />
        <VideoExport />
      </div>
    </Dialog>
  )
}

interface Still {
  readonly slide: Slide
  /** The stage, whose theme applies. */
  readonly element: HTMLElement
  /** The file name without its extension. */
  readonly stem: string
}

function captureStill(session: Session, lang: Lang): Still | null {
  const scene = captureStageScene()
  if (scene === null) return null
  const stem = `etcdscope-${formatSeconds(session.playhead())}s`
  const { stretch } = session.store.getState().view
  const marks = (stretch && scene.fit?.(stretch)) ?? scene.marks
  return {
    slide: composeSlide({ ...scene, marks }, readCaption(session, lang)),
    element: scene.element,
    stem,
  }
}

function ImageExport() {
  const { lang } = useT()
  const texts = useExportTexts()
  const session = useSession()
  const canvas = useRef<HTMLCanvasElement>(null)
  const [status, setStatus] = useState('')
  const [still, setStill] = useState<Still | null>(null)
  // The stage cannot be captured while React renders, so that waits until this section is mounted.
  const capture = useCallback(
    (section: HTMLElement | null) => {
      if (section !== null) setStill(captureStill(session, lang))
    },
    [session, lang],
  )
  useLayoutEffect(() => {
    if (still !== null && canvas.current !== null) paintSlide(canvas.current, still.slide, still.element)
  }, [still])
  if (still === null) return <section ref={capture} hidden />
  const save = (blob: Blob | null, extension: string): void => {
    const name = `${still.stem}.${extension}`
    if (blob !== null) downloadBlob(blob, name)
    setStatus(blob === null ? texts.imageTooLarge : texts.saved({ name }))
  }
  return (
    <section aria-label={texts.image}>
      <h3>{texts.image}</h3>
      <canvas ref={canvas} className={styles.preview} role="img" aria-label={still.slide.caption} />
      <div className={styles.buttons}>
        <button
          type="button"
          className={`${controls.button} ${controls.solid}`}
          onClick={() => save(slideToSvg(still.slide, still.element), 'svg')}
        >
          {texts.saveAs({ format: 'SVG' })}
        </button>
        <button
          type="button"
          className={controls.button}
          onClick={() => canvas.current?.toBlob((blob) => save(blob, 'png'))}
        >
          {texts.saveAs({ format: 'PNG' })}
        </button>
      </div>
      <p role="status">{status}</p>
    </section>
  )
}
