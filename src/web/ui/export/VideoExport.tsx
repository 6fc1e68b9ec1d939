import { useEffect, useRef, useState } from 'react'

import type { TimeStretch } from '../../../model/protocol/view/sequence.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { downloadBlob } from '../kit/download-blob.ts'
import { readCanvasPalette } from '../stage/paint-canvas.ts'
import { formatSeconds, useExportTexts } from './export-texts.ts'
import styles from './ExportDialog.module.css'
import { suggestStretches } from './stretches.ts'
import { drawVideoFrames, estimateVideoMs } from './video-frames.ts'

/** The file is built in memory, which limits its length. */
const MAX_VIDEO_MINUTES = 5
const ENDS = ['from', 'to'] as const

/** Lets the user choose a stretch of the run, and renders it as a video. */
export function VideoExport() {
  const texts = useExportTexts()
  const session = useSession()
  const [inside, isSequence] = useApp(({ view }) => [view.inside, view.isSequence] as const)
  const [{ presets, end }] = useState(() => {
    const [state, now] = [session.store.getState(), session.playhead()]
    return { presets: suggestStretches(state, now), end: Math.max(now, state.run.seenTo) }
  })
  const toFields = ({ from, to }: TimeStretch) => ({ from: formatSeconds(from), to: formatSeconds(to) })
  const [fields, setFields] = useState(() => toFields(presets[0] ?? { from: 0, to: end }))
  const { progress, status, start, cancel } = useVideoJob()
  const stretch = { from: Math.round(Number(fields.from) * 1e6), to: Math.round(Number(fields.to) * 1e6) }
  const isValid =
    stretch.from >= 0 && stretch.from < stretch.to && Number(fields.to) <= Number(formatSeconds(end))
  const seconds = isValid ? Math.round(estimateVideoMs(session, stretch) / 1000) : 0
  const problem = !isValid
    ? texts.badStretch({ end: formatSeconds(end) })
    : seconds > MAX_VIDEO_MINUTES * 60
      ? texts.tooLong({ minutes: MAX_VIDEO_MINUTES })
      : null
  return (
    <section aria-label={texts.video}>
      <h3>{texts.video}</h3>
      <fieldset disabled={progress !== null} aria-label={texts.stretch}>
        <div className={styles.buttons}>
          {presets.map(({ preset, ...times }) => (
            <button
              key={preset}
              type="button"
              className={controls.button}
              aria-pressed={ENDS.every((side) => fields[side] === formatSeconds(times[side]))}
              onClick={() => setFields(toFields(times))}
            >
              {texts.presets[preset]}
            </button>
          ))}
        </div>
        <div className={styles.times}>
          {ENDS.map((side) => (
            <label key={side}>
              {texts[side]}
              <input
                type="number"
                className={controls.field}
                min={0}
                step="any"
                value={fields[side]}
                onChange={({ target }) => setFields({ ...fields, [side]: target.value })}
              />
            </label>
          ))}
        </div>
      </fieldset>
      <p>{problem ?? texts.summary({ seconds, inside, isSequence })}</p>
      <div className={styles.buttons}>
        <button
          type="button"
          className={
            progress === null
              ? `${controls.button} ${problem === null ? controls.solid : ''}`
              : controls.button
          }
          disabled={problem !== null}
          onClick={() => (progress === null ? void start(stretch) : cancel())}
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
function useVideoJob() {
  const { lang } = useT()
  const texts = useExportTexts()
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
      const frames = drawVideoFrames(session, stretch, lang)
      const video = await encodeVideo(frames, readCanvasPalette(document.body), signal, (share) =>
        setProgress(Math.floor(share * 100) / 100),
      )
      if (video === null) return setStatus(texts.noEncoder)
      const name = `etcdscope-${formatSeconds(stretch.from)}s-${formatSeconds(stretch.to)}s${video.extension}`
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
