import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react'

import { useT } from '../kit/use-t.ts'
import type { StageOptions } from '../../../renderer/shared/input.ts'
import { buildStageDrawing, type LayoutTween } from '../../../renderer/stage-drawing.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { getCssZoom } from '../kit/local-point.ts'
import { startFrameLoop } from './frame-loop.ts'
import { currentStageMoment } from './stage-moment.ts'
import {
  IDLE_REPAINT_MS,
  resetCanvasFontCache,
  paintCanvas,
  serializePalette,
  readCanvasPalette,
  type CanvasPalette,
} from './paint-canvas.ts'
import type { SerializedPalette } from './painter/messages.ts'
import styles from './Stage.module.css'
import { usePaintThread } from './use-paint-thread.ts'
import { selectApplication } from './inside-selection.ts'

/**
 * Drives playback, and paints the drawing on a canvas while it runs. After a moment, a worker takes over on a second
 * canvas. Both are hidden from screen readers, because the stage's buttons have the same information.
 */
export function AnimationCanvas({
  options,
  tween,
  isPlaying,
}: {
  readonly options: StageOptions
  readonly tween: LayoutTween | null
  readonly isPlaying: boolean
}) {
  const session = useSession()
  const t = useT('picture')
  const ref = useRef<HTMLCanvasElement>(null)
  // An embed's stage is small, so the paint worker is not worth its 70 kB download.
  const isEmbedded = useApp(({ view }) => view.embed !== null)
  const [workerCanvasRef, thread] = usePaintThread(isPlaying && !isEmbedded)
  const palette = useRef<{ readonly use: CanvasPalette; readonly plain: SerializedPalette } | null>(null)
  const nextPaintMs = useRef(-Infinity)
  const theme = useThemeVersion()
  const [zoom, setZoom] = useState(1)
  const ratio = usePixelRatio() * zoom
  const { size } = options

  /** Paints a frame, or lets the worker do it. Returns whether the worker's canvas is on screen. */
  const paint = useEffectEvent((nowMs: number): boolean => {
    const canvas = ref.current
    // The paint worker has no application pictures.
    const painter = selectApplication(session.store.getState()) === undefined ? thread.current : null
    if (!isPlaying || painter === null) thread.current?.deactivate()
    if (!isPlaying || canvas === null) return false
    palette.current ??= paletteOf(canvas)
    const { entries, segments, recording } = session.store.getState().run
    const colors = palette.current.plain
    painter?.update(
      {
        options,
        tweenFrom: tween?.from ?? null,
        tweenShare: tween?.share ?? 1,
        lang: t.lang,
        ratio,
        colors,
        segments,
        recording,
        ...entries.toData(),
      },
      session,
    )
    if (painter?.isLive === true) return true
    const [ctx, moment] = [
      canvas.getContext('2d'),
      nowMs < nextPaintMs.current ? null : currentStageMoment(session),
    ]
    if (ctx === null || moment === null) return false
    const { marks, isBusy } = buildStageDrawing(options, moment, t, tween)
    nextPaintMs.current = isBusy ? -Infinity : nowMs + IDLE_REPAINT_MS
    paintCanvas(ctx, marks, size, ratio, palette.current.use)
    return false
  })

  useEffect(() => startFrameLoop(session, (nowMs) => paint(nowMs)), [session])
  useLayoutEffect(() => {
    palette.current = null
    if (ref.current !== null) resetCanvasFontCache(ref.current)
  }, [theme])
  useLayoutEffect(() => {
    const canvas = ref.current
    if (canvas === null) return
    // Presentation mode scales the whole stage with CSS zoom.
    setZoom(getCssZoom(canvas))
    canvas.width = Math.round(size.width * ratio)
    canvas.height = Math.round(size.height * ratio)
    resetCanvasFontCache(canvas)
  }, [size.width, size.height, ratio])
  useLayoutEffect(() => {
    nextPaintMs.current = -Infinity
    paint(performance.now())
  }, [session, isPlaying, options, tween, t, theme, ratio])

  return (
    <div className={styles.layer} style={isPlaying ? undefined : HIDDEN} aria-hidden="true">
      <canvas ref={ref} className={styles.layer} />
      <canvas ref={workerCanvasRef} className={styles.layer} style={HIDDEN} />
    </div>
  )
}

const HIDDEN = { visibility: 'hidden' } as const

function paletteOf(canvas: HTMLCanvasElement): {
  readonly use: CanvasPalette
  readonly plain: SerializedPalette
} {
  const use = readCanvasPalette(canvas)
  return { use, plain: serializePalette(use) }
}

/** Returns a counter that increases whenever the color tokens may have changed or a font has loaded. */
function useThemeVersion(): number {
  return useSyncExternalStore(watchTheme, () => themeVersion)
}

let themeVersion = 0

function watchTheme(changed: () => void): () => void {
  const notify = (): void => {
    themeVersion += 1
    changed()
  }
  const watcher = new MutationObserver(notify)
  watcher.observe(document.documentElement, { attributeFilter: ['data-theme', 'class', 'style'] })
  const queries = ['(prefers-color-scheme: dark)', '(forced-colors: active)'].map((query) =>
    matchMedia(query),
  )
  for (const query of queries) query.addEventListener('change', notify)
  document.fonts.addEventListener('loadingdone', notify)
  return () => {
    watcher.disconnect()
    for (const query of queries) query.removeEventListener('change', notify)
    document.fonts.removeEventListener('loadingdone', notify)
  }
}

function usePixelRatio(): number {
  return useSyncExternalStore(
    (changed) => {
      addEventListener('resize', changed)
      return () => removeEventListener('resize', changed)
    },
    () => Math.min(3, devicePixelRatio),
  )
}
