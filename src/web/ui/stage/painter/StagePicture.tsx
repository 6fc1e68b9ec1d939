import { useLayoutEffect, useRef, useSyncExternalStore } from 'react'

import type { StageSize } from '../../../../renderer/layout/layout-constraints.ts'
import { subscribeToAnimationFrame } from '../../shared/frame-loop.ts'
import { getCssZoom } from '../../kit/use-size.ts'
import { CanvasPainter } from './canvas-painter.ts'
import type { StageDrawer, StageSnapshot } from '../stage-drawer.ts'
import styles from '../Stage.module.css'
import { SvgMarks } from '../../shared/SvgMarks.tsx'
import { useViewport } from '../../kit/use-media.ts'

interface PictureProps {
  readonly drawer: StageDrawer
  readonly size: StageSize
}

/**
 * Paints the stage: on a canvas during playback, and as SVG while it stands still, where text stays sharp at any zoom.
 * Both are hidden from screen readers, because the stage's buttons have the same information.
 */
export function StagePicture({ snapshot, ...props }: PictureProps & { readonly snapshot: StageSnapshot }) {
  if (snapshot.isPlaying) return <AnimationCanvas {...props} />
  return (
    <svg className={`${styles.layer} ${styles.picture}`} aria-hidden="true" focusable="false">
      <SvgMarks marks={snapshot.marks} />
    </svg>
  )
}

/** Paints in every animation frame, without going through React. */
function AnimationCanvas({ drawer, size }: PictureProps) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const painter = useRef<CanvasPainter>(null)
  const theme = useSyncExternalStore(watchTheme, () => themeVersion)
  // Resizing or zooming the window can change the pixel ratio and the stage's CSS zoom.
  const viewport = useViewport()
  useLayoutEffect(() => {
    const ratio = Math.min(MAX_PIXEL_RATIO, devicePixelRatio)
    // Presentation mode scales the whole stage with CSS zoom.
    painter.current =
      canvas.current && new CanvasPainter(canvas.current, size, ratio * getCssZoom(canvas.current))
  }, [size, viewport, theme])
  // Before the browser shows a new or resized canvas.
  useLayoutEffect(() => painter.current?.paint(drawer.marks()), [drawer, size, viewport, theme])
  useLayoutEffect(
    () =>
      subscribeToAnimationFrame((nowMs) => {
        const marks = drawer.marksToPaint(nowMs)
        if (marks !== null) painter.current?.paint(marks)
      }),
    [drawer],
  )
  return <canvas ref={canvas} className={styles.layer} aria-hidden="true" />
}

const MAX_PIXEL_RATIO = 3

/** Increases whenever the color tokens may have changed or a font has loaded. */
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
