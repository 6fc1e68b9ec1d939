import {
  useEffect,
  useEffectEvent,
  useId,
  useImperativeHandle,
  useState,
  useSyncExternalStore,
  type Ref,
} from 'react'

import type { TimeStretch } from '../../../model/panels/sequence.ts'
import { flightEnd, type Flight } from '../../../model/frames/world.ts'
import { clamp } from '../../../renderer/graphics/geometry.ts'
import {
  defaultSequenceScale,
  layoutSequence,
  MIN_TERM_PITCH,
} from '../../../renderer/sequence/sequence-frame.ts'
import { type SequenceModel, buildSequenceModel } from '../../../renderer/sequence/sequence-model.ts'
import { buildSequenceDrawing } from '../../../renderer/sequence/sequence-drawing.ts'
import { useApp, useSession, useCapabilities } from '../../session/session-context.tsx'
import { useLiveMode } from '../kit/use-live-mode.ts'
import controls from '../kit/controls.module.css'
import { subscribeToAnimationFrame } from '../shared/frame-loop.ts'
import { useElementSize } from '../kit/use-size.ts'
import { registerStageCapture, type CapturedDrawing } from '../stage/drawing-capture.ts'
import { SvgMarks } from '../shared/SvgMarks.tsx'
import { Transcript } from '../shared/Transcript.tsx'
import styles from './SequenceView.module.css'
import { useSequenceGestures } from './use-sequence-gestures.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import type { StageSize } from '../../../renderer/layout/layout-constraints.ts'
import type { Mark } from '../../../renderer/graphics/mark.ts'
import type { Session } from '../../session/session.ts'
import { useTexts, useT } from '../kit/use-t.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import type { Lang } from '../../../base/lang.ts'

export interface SequenceDiagramHandle {
  zoom(factor: number): void
}

interface DiagramProps {
  readonly ref: Ref<SequenceDiagramHandle>
  readonly model: SequenceModel
  /** A stretch to show whole, which then cannot be panned or zoomed. */
  readonly fit: TimeStretch | null
  /** The diagram's width in pixels without a card beside it, and the width that a card takes from it. */
  readonly fullWidth: number
  readonly cardWidth: number
  readonly isSelecting: boolean
  readonly hasHeartbeats: boolean
}

const [MIN_ZOOM, MAX_ZOOM] = [0.2, 8]

/** Draws the diagram at the playhead. Panning pauses the run, and the view follows the playhead again once that moves. */
export function SequenceDiagram({
  ref: handle,
  model,
  fit,
  fullWidth,
  cardWidth,
  isSelecting,
  hasHeartbeats,
}: DiagramProps) {
  const t = useTexts('sequence')
  const live = useLiveMode()
  const { lang } = useT()
  const session = useSession()
  const keysId = useId()
  const { ref, size } = useElementSize<HTMLDivElement>()
  const [selection, stretch] = useApp(({ view }) => [view.selection, view.stretch] as const)
  const { canAct } = useCapabilities()
  const at = useSyncExternalStore(subscribeToAnimationFrame, () => session.playhead())
  const isPlaying = useSyncExternalStore(subscribeToAnimationFrame, () => session.clock().isAdvancing)
  const [zoom, setZoom] = useState(1)
  const [pan, setPan] = useState<{ readonly from: number; readonly at: number } | null>(null)
  if (pan !== null && Math.abs(pan.at - at) > 1) setPan(null)
  const [hovered, setHovered] = useState<number | null>(null)
  const selected = selection?.kind === 'message' ? selection.id : null
  const camera = { scale: defaultSequenceScale(fullWidth) * zoom, from: pan?.from ?? null }
  const frame = layoutSequence(model, size, at, camera, lang, fit)
  const marks =
    size.width === 0 ? [] : buildSequenceDrawing(model, frame, { messages: [selected, hovered], stretch }, t)

  const panTo = (x: number): void => {
    if (fit !== null) return
    session.pause()
    setPan({ from: frame.timeAt(x), at: session.playhead() })
  }
  const move = (dx: number, factor = 1, x?: number): void => {
    const next = clamp(zoom * factor, MIN_ZOOM, MAX_ZOOM)
    setZoom(next)
    if (dx === 0 && x === undefined && pan === null) return
    const pivot = x ?? (frame.left + frame.right) / 2
    panTo(pivot - ((pivot - frame.left) * zoom) / next - dx)
  }
  const open = (flight: Flight | null): void => {
    session.select(flight === null ? null : { kind: 'message', id: flight.id })
    if (flight === null) return
    // The diagram moves only as far as it must for the arrow to stay in view beside its card.
    const hidden = frame.x(Math.min(at, flightEnd(flight))) - (fullWidth - cardWidth - 40)
    panTo(Math.min(frame.left + Math.max(0, hidden), frame.x(flight.sent.at) - 24))
  }
  const hover = (flight: Flight | null): void => setHovered(flight?.id ?? null)
  const gestures = useSequenceGestures(ref, { model, frame, isSelecting, move, open, hover })
  useImperativeHandle(handle, () => ({
    zoom: (factor) => move(0, factor),
  }))
  const capture = useEffectEvent((): CapturedDrawing | null => {
    const now = layoutSequence(model, size, session.playhead(), camera, lang, fit)
    const drawn = buildSequenceDrawing(model, now, { messages: [selected], stretch: null }, t)
    const drawStretch: CapturedDrawing['drawStretch'] = (shown, pictureSize) =>
      drawSequenceStretch(session, shown, pictureSize, hasHeartbeats, lang)
    return ref.current && { marks: drawn, size, element: ref.current, drawStretch }
  })
  useEffect(() => registerStageCapture(() => capture()), [])

  const opened = model.data.flights.find(({ id }) => id === selected)
  return (
    <>
      <div
        ref={ref}
        className={styles.diagram}
        role="application"
        tabIndex={0}
        aria-label={t.diagram}
        aria-describedby={keysId}
        data-hovering={hovered !== null || undefined}
        {...gestures}
      >
        <svg aria-hidden="true" focusable="false">
          <SvgMarks marks={marks} />
        </svg>
      </div>
      <Transcript marks={marks} isPlaying={isPlaying} />
      <p id={keysId} className={styles.keys}>
        {t.keys}
      </p>
      <p className={controls.srOnly} aria-live={live}>
        {opened && `${model.nameMessage(opened)}, ${opened.from} → ${opened.to}`}
      </p>
      {canAct &&
        frame.lanes.map(({ name, isClient, y }) =>
          isClient ? null : (
            <button
              key={name}
              type="button"
              className={styles.lane}
              style={{
                top: y + (frame.pitch < MIN_TERM_PITCH ? 0 : 8),
                width: frame.left - 8,
                height: Math.min(44, frame.pitch),
              }}
              aria-label={name}
              data-lane={name}
              aria-pressed={selection?.kind === 'member' && selection.member === name}
              onClick={() => session.select({ kind: 'member', member: name })}
            />
          ),
        )}
    </>
  )
}

/** Draws the diagram of a whole stretch, fitted to `size`. Rejects if the worker cannot provide its messages. */
async function drawSequenceStretch(
  session: Session,
  stretch: TimeStretch,
  size: StageSize,
  hasHeartbeats: boolean,
  lang: Lang,
): Promise<readonly Mark[]> {
  const t = getLanguagePack(lang).sequence
  const until = posAtEndOfInstant(Math.ceil(stretch.to))
  const response = await session.queryPanel({ about: 'sequence', since: 0, hasHeartbeats }, until)
  if (!response.ok) throw new Error(response.error.why)
  const { markers } = session.store.getState().run
  const model = buildSequenceModel(response.value.view.sequence, markers, session.recording().config, t)
  const camera = { scale: defaultSequenceScale(size.width), from: null }
  const frame = layoutSequence(model, size, stretch.to, camera, lang, stretch)
  return buildSequenceDrawing(model, frame, { messages: [], stretch: null }, t)
}
