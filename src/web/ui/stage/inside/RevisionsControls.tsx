import { useEffect, useRef, type KeyboardEvent, type PointerEvent } from 'react'

import type { RevisionsView } from '../../../../model/frames/revisions.ts'
import controls from '../../kit/controls.module.css'
import { capturePointer } from '../../kit/capture-pointer.ts'
import { useLiveMode } from '../../kit/use-live-mode.ts'
import { useT } from '../../kit/use-t.ts'
import type { CloseUpSpace } from '../../../../renderer/layout/close-up-layout.ts'
import {
  compactionLineX,
  measureGrid,
  readLineX,
  type Viewpoint,
} from '../../../../renderer/close-up/revisions/grid.ts'
import { isLineMovable } from '../../../../renderer/close-up/revisions/lines.ts'
import { measureRegions } from '../../../../renderer/close-up/revisions/regions.ts'
import { boxAround, boxCenter, type Box } from '../../../../renderer/graphics/geometry.ts'
import type { RevisionLine } from '../../../../renderer/shared/input.ts'
import { selectStorage } from '../../../session/inside-member.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { getScale } from '../../kit/use-size.ts'
import { useEmphasis } from '../../shared/use-emphasis.ts'
import { usePlaybackHold } from '../../shared/session-hooks.ts'
import { useInsideOptions } from './inside-selection.ts'
import { boxStyle } from '../controls/StageHitTargets.tsx'
import { useCanDragLines } from '../controls/use-stage-controls.ts'
import { type CloseUpControlsProps, getSliderSteps, DRAG_THRESHOLD } from './sliders.ts'
import {
  getLineRange,
  moveRevisionLine,
  selectKeyToRead,
  sendRevisionLine,
  startRevisionLine,
} from './revision-line.ts'
import styles from './RevisionsControls.module.css'

/** The height in pixels of a handle's touch target. */
const TARGET_HEIGHT = 44
/** The pixels of dragging per revision, beyond the columns that are in view. */
const FOLDED_STEP = 12
/** The revisions that Page Up and Page Down move a line by. */
const PAGE_STEPS = 10

/** The handles of the read line and the compaction line. Playback waits while one of them is out of its place. */
export function RevisionsControls({ closeUp, items }: CloseUpControlsProps) {
  const session = useSession()
  const canAct = useCanDragLines()
  const [storage, isMoved] = useApp((state) => [selectStorage(state), state.view.line !== null] as const)
  const history = !canAct || storage?.memory == null ? null : storage.revisions
  const hasKey = useApp(({ view }) => view.selection?.kind === 'key')
  const live = useLiveMode()
  usePlaybackHold(isMoved && history !== null)
  useEffect(
    () => (isMoved && !canAct ? session.setView({ line: null }) : undefined),
    [isMoved, canAct, session],
  )
  if (storage === null || history === null) return null
  const handles = (['read', 'compact'] as const).map((kind) => {
    const box = items.find(({ line }) => line === kind)?.box
    return (
      box &&
      isLineMovable(kind, storage) && (
        <LineHandle key={kind} {...{ kind, box, history }} space={closeUp.space} />
      )
    )
  })
  return (
    <>
      {handles}
      {/* The note answers the user's choice of a key or a revision, which no caption does. */}
      <p className={controls.srOnly} aria-live={live} aria-atomic>
        {(isMoved || hasKey) && items.find(({ id }) => id === 'note')?.text}
      </p>
    </>
  )
}

interface LineHandleProps {
  readonly kind: RevisionLine['kind']
  readonly box: Box
  readonly history: RevisionsView
  readonly space: CloseUpSpace
}

/** A slider that previews a read or a compaction. Enter, or the prompt's button, sends the request. */
function LineHandle(props: LineHandleProps) {
  const { kind, box, history } = props
  const t = useT('stage')
  const shell = useT('shell')
  const session = useSession()
  const line = useApp(({ view }) => (view.line?.kind === kind ? view.line : null))
  const key = useInsideOptions()?.key ?? null
  const emphasis = useEmphasis()
  const keyToRead = useApp(selectKeyToRead)
  const handle = useRef<HTMLDivElement>(null)
  const drag = useRef<((clientX: number) => number) | null>(null)
  /** Where a press on the resting handle began. A click there moves the line to a revision that shows something. */
  const clickX = useRef<number | null>(null)
  const isMoved = line !== null
  useEffect(() => (isMoved ? handle.current?.focus({ preventScroll: true }) : undefined), [isMoved])
  const { min, max } = getLineRange(kind, history)
  const served = history.request?.verb === 'get' ? history.request.revision : max
  const revision = line?.revision ?? Math.min(max, kind === 'read' ? served : history.compacted)
  const handleKeyDown = (event: KeyboardEvent): void => {
    const step = getSliderSteps(event.key, PAGE_STEPS)
    if (step !== undefined) moveRevisionLine(session, kind, revision + step)
    else if (event.key === 'Enter' && line !== null) sendRevisionLine(session, line)
    else if (event.key === 'Enter') startRevisionLine(session, kind)
    else if (event.key === 'Escape' && line !== null) session.setView({ line: null })
    else return
    event.preventDefault()
  }
  const handlePointerDown = (event: PointerEvent<HTMLDivElement>): void => {
    const { clientX: startX, currentTarget } = event
    const regions = measureRegions(props.space, emphasis, { key, canAct: true })
    const [revisionAt, scale] = [
      measureDrag(props, revision, { regions, key, line }),
      getScale(currentTarget),
    ]
    drag.current = (clientX) => revisionAt((clientX - startX) / scale)
    capturePointer(event)
    clickX.current = isMoved ? null : startX
    moveRevisionLine(session, kind, revisionAt(0))
  }
  const handlePointerUp = ({ clientX }: PointerEvent): void => {
    if (Math.abs(clientX - (clickX.current ?? Infinity)) < DRAG_THRESHOLD) startRevisionLine(session, kind)
  }
  return (
    <div
      ref={handle}
      className={styles.handle}
      style={boxStyle(boxAround(boxCenter(box), box.width, TARGET_HEIGHT))}
      role="slider"
      tabIndex={0}
      aria-label={t(`line ${kind}`)}
      aria-valuemin={min}
      aria-valuemax={max}
      aria-valuenow={Math.max(min, revision)}
      aria-valuetext={
        line === null
          ? shell('revision', { n: Math.max(min, revision) })
          : t(`confirm ${kind}`, { ...line, key: keyToRead })
      }
      onKeyDown={handleKeyDown}
      onPointerDown={handlePointerDown}
      onPointerMove={(event) => drag.current && moveRevisionLine(session, kind, drag.current(event.clientX))}
      onPointerUp={handlePointerUp}
      onLostPointerCapture={() => (drag.current = null)}
    />
  )
}

/**
 * Returns a function from the pixels dragged to a revision. The line snaps to the columns that were in view when the drag
 * began, so that they cannot scroll away under the pointer. Beyond them, it moves on in small steps.
 */
function measureDrag(
  { kind, history }: LineHandleProps,
  start: number,
  viewpoint: Viewpoint,
): (distance: number) => number {
  const grid = measureGrid(history, viewpoint)
  const lineX = (revision: number): number => (kind === 'read' ? readLineX : compactionLineX)(grid, revision)
  const stops = grid.columns.map(({ main }) => main)
  const [first = start, last = start] = [stops[0], stops.at(-1)]
  return (distance) => {
    const x = lineX(start) + distance
    const [before, beyond] = [lineX(first) - grid.pitch / 2 - x, x - lineX(last) - grid.pitch / 4]
    if (before > 0) return first - Math.ceil(before / FOLDED_STEP)
    if (beyond > 0) return last + Math.ceil(beyond / FOLDED_STEP)
    return stops.find((revision) => x < lineX(revision) + grid.pitch / 2) ?? last
  }
}
