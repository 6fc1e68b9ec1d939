import { useEffect, useRef, useState } from 'react'

import type { TimeStretch } from '../../../../model/protocol/view/sequence.ts'
import { useT, useTexts } from '../../../../web/i18n/use-t.ts'
import type { StepSequence } from '../../../../web/session/player/step-machine.ts'
import { useApp, useSession } from '../../../../web/session/session-context.tsx'
import controls from '../../../../web/ui/kit/controls.module.css'
import { downloadBlob } from '../../../../web/ui/kit/download-blob.ts'
import { readCanvasPalette } from '../../../../web/ui/stage/paint-canvas.ts'
import { formatFileStem } from './export-texts.ts'
import styles from './ExportDialog.module.css'
import { drawDemoVideoFrames, drawVideoFrames, estimateDemoVideoMs, estimateVideoMs } from './video-frames.ts'
import { exportTexts } from '../../i18n/export-texts.ts'

/** The file is built in memory, which limits its length. */
const MAX_VIDEO_MINUTES = 5

/** Renders `demo` as a video, or else a stretch of the run. `stretch` is null while the user's choice is invalid. */
export function VideoExport({
  stretch,
  demo,
}: {
  readonly stretch: TimeStretch | null
  readonly demo: StepSequence | null
}) {
  const { lang } = useT()
  const texts = useTexts(exportTexts)
  const session = useSession()
  const [inside, stage] = useApp(({ view }) => [view.inside, view.stage] as const)
  const { progress, status, start, cancel } = useVideoJob(demo)
  const ms =
    demo !== null
      ? estimateDemoVideoMs(session, demo, lang)
      : stretch === null
        ? 0
        : estimateVideoMs(session, stretch)
  const seconds = Math.round(ms / 1000)
  const isTooLong = seconds > MAX_VIDEO_MINUTES * 60
  const canSave = stretch !== null && !isTooLong
  return (
    <section aria-label={texts.video}>
      <h3>{texts.video}</h3>
      <p>
        {isTooLong
          ? texts.tooLong({ minutes: MAX_VIDEO_MINUTES })
          : canSave &&
            (demo === null ? texts.summary({ seconds, inside, stage }) : texts.demoSummary({ seconds }))}
      </p>
      <div className={styles.buttons}>
        <button
          type="button"
          className={
            progress === null ? `${controls.button} ${canSave ? controls.solid : ''}` : controls.button
          }
          disabled={progress === null && !canSave}
          onClick={() => (progress === null && canSave ? void start(stretch) : cancel())}
        >
          {progress === null ? texts.saveVideo : texts.cancel}
        </button>
        {progress !== null && <progress value={progress} aria-label={texts.rendering} />}
      </div>
      <p role="status">{status}</p>
    </section>
  )
}

/** Runs one export at a time. `progress` is from 0 to 1, or null while idle. Unmounting cancels the export. */
function useVideoJob(demo: StepSequence | null) {
  const { lang } = useT()
  const texts = useTexts(exportTexts)
  const session = useSession()
  const job = useRef<AbortController | null>(null)
  const [progress, setProgress] = useState<number | null>(null)
  const [status, setStatus] = useState('')
  const cancel = (): void => job.current?.abort()
  useEffect(() => () => job.current?.abort(), [])
  const start = async (stretch: TimeStretch): Promise<void> => {
    const { signal } = (job.current = new AbortController())
    setProgress(0)
    setStatus(texts.rendering)
    try {
      const { encodeVideo } = await import('./encode-video.ts')
      const frames =
        demo === null ? drawVideoFrames(session, stretch, lang) : drawDemoVideoFrames(session, demo, lang)
      const video = await encodeVideo(frames, readCanvasPalette(document.body), signal, (share) =>
        setProgress(Math.floor(share * 100) / 100),
      )
      if (video === null) return setStatus(texts.noEncoder)
      const stem =
        demo?.kind === 'demo'
          ? `etcdscope-${demo.id}`
          : formatFileStem(session.store.getState().view, stretch.from, stretch.to)
      const name = stem + video.extension
      downloadBlob(video.blob, name)
      setStatus(texts.saved({ name }))
    } catch {
      setStatus(signal.aborted ? texts.canceled : texts.videoFailed)
    } finally {
      setProgress(null)
    }
  }
  return { progress, status, start, cancel }
}
