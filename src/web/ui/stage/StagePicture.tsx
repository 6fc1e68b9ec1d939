import { useMemo, useSyncExternalStore, type ReactNode } from 'react'

import { useT } from '../kit/use-t.ts'
import type { StageOptions } from '../../../renderer/shared/input.ts'
import { listDrawnItems, type DrawnItem } from '../../../renderer/shared/mark.ts'
import { buildStageDrawing, type LayoutTween } from '../../../renderer/stage-drawing.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { subscribeToAnimationFrame } from '../kit/frame-loop.ts'
import { AnimationCanvas } from './AnimationCanvas.tsx'
import { currentStageMoment } from './stage-moment.ts'
import styles from './Stage.module.css'
import { SvgMarks } from './SvgMarks.tsx'

/**
 * Paints the drawing: on a canvas during playback, and as SVG while it stands still, where text stays sharp at any zoom.
 * `children` gets the items of the still picture, or null during playback.
 */
export function StagePicture({
  options,
  tween,
  children,
}: {
  readonly options: StageOptions
  readonly tween: LayoutTween | null
  readonly children: (items: readonly DrawnItem[] | null) => ReactNode
}) {
  const t = useT('picture')
  const session = useSession()
  const stillAt = useStillPlayhead()
  const version = useApp(({ moment, run, playback }) =>
    stillAt === null ? [] : [moment, run.flights, run.entries, run.segments, run.storage, playback.speed],
  )
  const marks = useMemo(() => {
    const moment = stillAt === null || version.length === 0 ? null : currentStageMoment(session)
    return moment === null ? null : buildStageDrawing(options, moment, t, tween).marks
  }, [session, stillAt, version, options, t, tween])
  const items = useMemo(() => (marks === null ? null : listDrawnItems(marks)), [marks])
  return (
    <>
      <AnimationCanvas options={options} tween={tween} isPlaying={marks === null} />
      {marks !== null && (
        <svg className={`${styles.layer} ${styles.picture}`} aria-hidden="true" focusable="false">
          <SvgMarks marks={marks} />
        </svg>
      )}
      {children(items)}
    </>
  )
}

/** Returns a value that changes whenever the playhead moves while it is not advancing by itself, and null while it is. */
function useStillPlayhead(): string | null {
  const session = useSession()
  const subscribe = useMemo(
    () => (changed: () => void) => {
      const modes = session.modes.subscribe(changed)
      const stops = [
        session.store.subscribe(changed),
        subscribeToAnimationFrame(changed),
        () => modes.unsubscribe(),
      ]
      return () => stops.forEach((stop) => stop())
    },
    [session],
  )
  return useSyncExternalStore(subscribe, () => {
    const { isAdvancing, at, restedAt } = session.clock()
    return isAdvancing ? null : `${at} ${restedAt}`
  })
}
