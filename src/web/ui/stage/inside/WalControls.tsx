import { useState, type KeyboardEvent, type PointerEvent } from 'react'

import type { WalView } from '../../../../model/frames/storage.ts'
import { useT } from '../../kit/use-t.ts'
import {
  limitShare,
  measureWal,
  pickByteScale,
  type WalGeometry,
} from '../../../../renderer/close-up/wal/geometry.ts'
import { boxAround, boxCenter, clamp, type Box } from '../../../../renderer/graphics/geometry.ts'
import { selectStorage } from '../../../session/inside-member.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { toLocalPoint } from '../../kit/use-size.ts'
import { usePlaybackHold } from '../../shared/session-hooks.ts'
import { boxStyle } from '../controls/StageHitTargets.tsx'
import { useCanDragLines } from '../controls/use-stage-controls.ts'
import { type CloseUpControlsProps, getSliderSteps, DRAG_THRESHOLD } from './sliders.ts'
import styles from './WalControls.module.css'
import { useEmphasis } from '../../shared/use-emphasis.ts'

/** The limit moves in steps of this share of the scale, rounded to a power of two. */
const STEP_SHARE = 1 / 20
/** The smallest limit in bytes, which holds a segment's header and a few entries. */
const MIN_LIMIT_BYTES = 256
/** The handle's arrows begin at this share of the way from its center to its ends. */
const ARROWS_FROM = 0.6
/** The steps that Page Up and Page Down move the limit by. */
const PAGE_STEPS = 4

/** Lets the user drag the WAL's limit line. */
export function WalControls({ closeUp, items }: CloseUpControlsProps) {
  const wal = useApp((state) => selectStorage(state)?.wal)
  const handle = items.find(({ id }) => id === 'wal:limit')?.box
  const emphasis = useEmphasis()
  if (!useCanDragLines() || wal === undefined || handle === undefined) return null
  return <LimitSlider wal={wal} handle={handle} geometry={measureWal(closeUp.space, emphasis)} />
}

/** Previews the limit while it is dragged, and changes it on all members on release or on a key press. */
function LimitSlider({
  wal,
  handle,
  geometry,
}: {
  readonly wal: WalView
  readonly handle: Box
  readonly geometry: WalGeometry
}) {
  const t = useT('picture')
  const label = useT('stage')('segmentLimit')
  const session = useSession()
  const [drag, setDrag] = useState<{ readonly startX: number; readonly bytes: number | null } | null>(null)
  usePlaybackHold(drag !== null)
  const { rows } = geometry
  const scale = pickByteScale(wal, geometry)
  const step = 2 ** Math.round(Math.log2(STEP_SHARE * scale.span))
  const lineX = rows.x + rows.width * limitShare(wal, scale)
  const snap = (bytes: number): number =>
    clamp(step * Math.round(bytes / step), Math.min(MIN_LIMIT_BYTES, wal.segmentBytes), scale.span)
  const change = (value: number): void => {
    if (value !== wal.segmentBytes) void session.act({ kind: 'limit', setting: 'walSegmentBytes', value })
  }
  const handlePointerMove = (event: PointerEvent<HTMLElement>): void => {
    if (drag === null) return
    const moved = toLocalPoint(event, event.currentTarget).x - drag.startX
    if (drag.bytes === null && Math.abs(moved) < DRAG_THRESHOLD) return
    setDrag({ ...drag, bytes: snap(((lineX + moved - rows.x) / rows.width) * scale.span) })
  }
  const stepBy = (steps: number): void => {
    // A limit beyond the scale can only come down.
    if (!scale.isWindowed || steps < 0) change(snap(Math.min(wal.segmentBytes, scale.span) + steps * step))
  }
  const handlePointerUp = (): void => {
    if (drag === null) return
    if (drag.bytes !== null) return change(drag.bytes)
    // A click on one of the handle's arrows is a step.
    const side = Math.trunc((2 * drag.startX - handle.width) / (ARROWS_FROM * handle.width))
    if (side !== 0) stepBy(Math.sign(side))
  }
  const handleKeyDown = (event: KeyboardEvent): void => {
    const steps = getSliderSteps(event.key, PAGE_STEPS)
    if (steps === undefined) return
    event.preventDefault()
    stepBy(steps)
  }
  const box = boxAround(boxCenter(handle), Math.max(44, handle.width), 44)
  const bytes = drag?.bytes ?? null
  return (
    <>
      <div
        className={styles.handle}
        style={boxStyle(box)}
        role="slider"
        tabIndex={0}
        aria-label={label}
        aria-valuemin={Math.min(MIN_LIMIT_BYTES, wal.segmentBytes)}
        aria-valuemax={Math.max(scale.span, wal.segmentBytes)}
        aria-valuenow={wal.segmentBytes}
        aria-valuetext={t('segmentLimit', { bytes: wal.segmentBytes })}
        onKeyDown={handleKeyDown}
        onPointerDown={(event) => {
          event.currentTarget.setPointerCapture(event.pointerId)
          setDrag({ startX: toLocalPoint(event, event.currentTarget).x, bytes: null })
        }}
        onPointerMove={handlePointerMove}
        onPointerUp={handlePointerUp}
        onLostPointerCapture={() => setDrag(null)}
      >
        {/* The line itself can be grabbed too. */}
        <span style={{ left: lineX - box.x, height: rows.y + rows.height - box.y - box.height }} />
      </div>
      {bytes !== null && (
        <div
          className={styles.preview}
          style={{ left: rows.x + (rows.width * bytes) / scale.span, top: rows.y, height: rows.height }}
        >
          <b>{t('segmentLimit', { bytes })}</b>
        </div>
      )}
    </>
  )
}
