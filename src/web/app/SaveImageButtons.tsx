import { useT } from '../i18n/use-t.ts'
import { useSession } from '../session/session-context.tsx'
import kit from '../ui/kit/controls.module.css'
import {
  ImageExportError,
  imageFileStem,
  downloadStageImage,
  type ImageFormat,
} from '../ui/stage/export-image.ts'
import { captureStageScene } from '../ui/stage/scene-capture.ts'
import styles from './SaveImageButtons.module.css'

export const IMAGE_FORMATS: readonly ImageFormat[] = ['svg', 'png']

/** Returns a function that downloads the stage as an image and reports the result in a notice. */
export function useSaveImage(): (kind: ImageFormat) => void {
  const t = useT()
  const session = useSession()
  return (kind) => {
    const scene = captureStageScene()
    if (scene === null) return
    const stem = imageFileStem(session.playhead())
    downloadStageImage(scene, kind, stem).then(
      () => session.showNotice('info', t('shell.pictureSaved', { name: `${stem}.${kind}` })),
      (error: unknown) => {
        const why = error instanceof ImageExportError ? error.why : null
        session.showNotice('info', t('shell.pictureFailed', { why }))
      },
    )
  }
}

/** Buttons that save the stage as an SVG or PNG file. `onDone` is called on click, before the save completes. */
export function SaveImageButtons({ onDone }: { readonly onDone?: () => void }) {
  const save = useSaveImage()
  return (
    <span className={styles.buttons}>
      {IMAGE_FORMATS.map((format) => (
        <button
          key={format}
          className={kit.button}
          type="button"
          onClick={() => {
            onDone?.()
            save(format)
          }}
        >
          {format.toUpperCase()}
        </button>
      ))}
    </span>
  )
}
