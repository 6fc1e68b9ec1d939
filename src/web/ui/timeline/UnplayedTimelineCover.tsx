import type { Ref, RefObject } from 'react'

import styles from './Timeline.module.css'

/**
 * Covers the unplayed part of the timeline with a hatched strip, which its parent slides. The hatch slides the opposite
 * way, so that it appears stationary.
 */
export function UnplayedTimelineCover({
  ref,
  hatch,
  width,
  height,
  hatchTop,
  hatchHeight,
}: {
  readonly ref: Ref<HTMLDivElement>
  readonly hatch: RefObject<HTMLDivElement | null>
  readonly width: number
  readonly height: number
  readonly hatchTop: number
  readonly hatchHeight: number
}) {
  return (
    <div ref={ref} className={styles.cover} style={{ width, height }}>
      <div ref={hatch} className={styles.hatch} style={{ top: hatchTop, height: hatchHeight, width }}>
        <svg width={width} height={hatchHeight} aria-hidden="true">
          <rect width={width} height={hatchHeight} fill="url(#timeline-void)" />
        </svg>
      </div>
    </div>
  )
}
