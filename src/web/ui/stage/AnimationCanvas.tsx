import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { selectPlaybackMode } from '../../session/machines/modes.ts'
import { useUiModeSelector, useSession } from '../../session/session-context.tsx'
import type { CaptionHighlights } from '../../scene/highlights.ts'
import type { StageTexts } from '../../scene/scene-texts.ts'
import type { SelectableStageItem } from '../../scene/selection.ts'
import { buildMovingMarks, type StageLayoutPlan } from '../../scene/stage-scene.ts'
import type { AppState } from '../../session/store/app-state.ts'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'
import { isFullDetail } from '../../../model/protocol/view/layers.ts'
import { getCssZoom } from '../kit/local-point.ts'
import { nextClientChangeAt } from './next-client-change.ts'
import { startFrameLoop } from './frame-loop.ts'
import { possiblyVisibleFlights } from './visible-flights.ts'
import {
  resetCanvasFontCache,
  paintCanvas,
  serializePalette,
  readCanvasPalette,
  type CanvasPalette,
} from './paint-canvas.ts'
import type { SerializedPalette } from './painter/messages.ts'
import styles from './Stage.module.css'
import { usePaintThread } from './use-paint-thread.ts'

/**
 * Paints everything that moves with the playhead on a canvas, which is hidden from screen readers because the DOM has
 * the same information. During playback, a worker paints a second canvas that covers the first.
 */
export function AnimationCanvas({
  plan,
  selection,
  hover,
  light: highlights,
  texts,
}: {
  readonly plan: StageLayoutPlan
  readonly selection: SelectableStageItem | null
  readonly hover: SelectableStageItem | null
  readonly light: CaptionHighlights | null
  readonly texts: StageTexts
}) {
  const session = useSession()
  const { lang } = useT()
  const ref = useRef<HTMLCanvasElement>(null)
  const mode = useUiModeSelector(selectPlaybackMode)
  const [workerCanvasRef, thread] = usePaintThread(mode === 'playing')
  const palette = useRef<{ readonly use: CanvasPalette; readonly plain: SerializedPalette } | null>(null)
  const paintedMs = useRef(-Infinity)
  const theme = useThemeVersion()
  const [zoom, setZoom] = useState(1)
  const ratio = usePixelRatio() * zoom
  const { size } = plan.layout

  const paint = useEffectEvent((at: number): void => {
    const canvas = ref.current
    const ctx = canvas?.getContext('2d') ?? null
    const { moment, run } = session.store.getState()
    if (canvas === null || ctx === null || moment === null) return
    palette.current ??= paletteOf(canvas)
    const marks = buildMovingMarks(
      {
        world: moment.world,
        flights: possiblyVisibleFlights(run.flights.values(), at, session),
        at,
        electionMicros: electionMicros(run),
        viewMs: (time) => session.viewMs(time),
        selection,
        hover,
        highlights,
        entryAt: (index, term) => run.entries.get(entryIndexTermKey(index, term)),
        texts,
      },
      plan,
    )
    paintCanvas(ctx, marks, size, ratio, palette.current.use)
    if (!session.clock().isAdvancing) canvas.setAttribute('data-marks', String(marks.length))
  })

  /** Hands painting to the worker during playback. Returns whether the worker's canvas is on screen. */
  const syncPaintWorker = useEffectEvent((hasChanged: boolean): boolean => {
    const { moment, run } = session.store.getState()
    if (thread.current === null || moment === null || ref.current === null) return false
    const { members, clients } = moment.world
    const clock = session.clock()
    if (!hasChanged && clock.isAdvancing && thread.current.isUpToDate(moment.world, run.flights, clock))
      return true
    // Below full detail, paint on the main thread: the scene is cheap, and it needs the entries' contents.
    if (!clock.isAdvancing || !isFullDetail(plan.detail)) {
      thread.current.deactivate(clock)
      return false
    }
    palette.current ??= paletteOf(ref.current)
    const { segments, recording } = run
    const colors = palette.current.plain
    const sceneState = {
      plan,
      selection,
      hover,
      light: highlights,
      lang,
      ratio,
      colors,
      electionMicros: electionMicros(run),
    }
    const world = { members, clients, clientsUntil: nextClientChangeAt(run.frames, moment) }
    thread.current.update({ ...sceneState, ...world, segments, recording }, run.flights, clock)
    return thread.current.isLive
  })

  const follow = useEffectEvent((at: number, nowMs: number): boolean => {
    if (syncPaintWorker(false)) return true
    const { flights } = session.store.getState().run
    const isTooSoon = nowMs - paintedMs.current < IDLE_REPAINT_MS
    if (isTooSoon && possiblyVisibleFlights(flights.values(), at, session).length === 0) return false
    paintedMs.current = nowMs
    paint(at)
    return false
  })

  const refresh = useEffectEvent((): void => {
    if (!syncPaintWorker(true)) paint(session.playhead())
  })

  useEffect(() => startFrameLoop(session, (at, nowMs) => follow(at, nowMs)), [session])
  useEffect(
    () =>
      session.store.subscribe((now, before) => {
        // During playback the next frame repaints. Otherwise repaint immediately.
        if (mode !== 'playing' && needsRepaint(now, before)) refresh()
      }),
    [session, mode],
  )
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
  useLayoutEffect(() => refresh(), [session, mode, plan, selection, hover, highlights, texts, theme, ratio])

  return (
    <>
      <canvas ref={ref} className={styles.layer} aria-hidden="true" />
      <canvas ref={workerCanvasRef} className={styles.layer} style={HIDDEN} aria-hidden="true" />
    </>
  )
}

/**
 * Minimum time between repaints while no message is in flight. Only timers move then, and by less than a pixel in this
 * time.
 */
const IDLE_REPAINT_MS = 50
const HIDDEN = { visibility: 'hidden' } as const

function needsRepaint(now: AppState, before: AppState): boolean {
  return now.moment !== before.moment || now.run.flights !== before.run.flights
}

function electionMicros({ recording }: AppState['run']): number {
  return (recording?.config.electionMs ?? 1000) * 1000
}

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
