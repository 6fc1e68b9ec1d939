import { useT } from '../i18n/use-t.ts'
import { useSession } from '../session/session-context.tsx'
import kit from '../ui/kit/controls.module.css'
import { PictureError, pictureStem, savePicture, type PictureKind } from '../ui/stage/save-picture.ts'
import { shownScene } from '../ui/stage/shown-scene.ts'
import styles from './PictureMenu.module.css'

/** The moment on the stage as a file of either kind; `onDone` is called at once. */
export function PictureButtons({ onDone }: { readonly onDone: () => void }) {
  const t = useT()
  const session = useSession()
  const save = (kind: PictureKind): void => {
    onDone()
    const scene = shownScene()
    if (scene === null) return
    const stem = pictureStem(session.playhead())
    savePicture(scene, kind, stem).then(
      () => session.say('news', t('shell.pictureSaved', { name: `${stem}.${kind}` })),
      (error: unknown) => {
        const why = error instanceof PictureError ? error.why : null
        session.say('news', t('shell.pictureFailed', { why }))
      },
    )
  }
  return (
    <span className={styles.buttons}>
      <button className={kit.button} type="button" onClick={() => save('svg')}>
        SVG
      </button>
      <button className={kit.button} type="button" onClick={() => save('png')}>
        PNG
      </button>
    </span>
  )
}
