import { useLayoutEffect, useRef, type ReactNode, useEffect, useState } from 'react'

import styles from './LectureView.module.css'

/** The font sizes in pixels at which a caption is tried until it fits. */
const FONT_SIZES = [34, 30, 26]

/**
 * The text under the stage. It is as tall as the tallest of `samples`, so that the stage keeps its size from step to step.
 * A caption that is still too long shrinks, and then scrolls.
 */
export function CaptionBox({
  label,
  storyState,
  samples,
  measureKey,
  children,
}: {
  readonly label: string
  /** The state of the story that is being narrated, if any. */
  readonly storyState: string | undefined
  /** Everything that the box may come to show. They are in the document only while they are measured. */
  readonly samples: readonly ReactNode[]
  /** The samples are measured again when this changes. Without samples, the box keeps its height. */
  readonly measureKey: unknown
  readonly children: ReactNode
}) {
  const text = useRef<HTMLDivElement>(null)
  const [measured, setMeasured] = useState<{ key: unknown; height: number; isStale?: true } | null>(null)
  const isMeasuring =
    samples.length > 0 && (measured === null || measured.isStale === true || measured.key !== measureKey)
  useEffect(() => {
    const invalidate = (): void => setMeasured((before) => before && { ...before, isStale: true })
    addEventListener('resize', invalidate)
    document.fonts.addEventListener('loadingdone', invalidate)
    return () => {
      removeEventListener('resize', invalidate)
      document.fonts.removeEventListener('loadingdone', invalidate)
    }
  }, [])
  useLayoutEffect(() => {
    const box = text.current?.parentElement
    if (box == null) return
    for (const size of FONT_SIZES) {
      text.current?.style.setProperty('--caption-size', `${size}px`)
      text.current?.style.setProperty('--caption-long-size', `${size}px`)
      if (box.scrollHeight <= box.clientHeight) break
    }
  })
  return (
    <section
      className={styles.caption}
      style={{ height: measured?.height }}
      aria-label={label}
      data-story={storyState}
    >
      <div ref={text}>{children}</div>
      {isMeasuring && (
        <div
          className={styles.samples}
          // `offsetHeight` is rounded, which could leave the tallest sample without room.
          ref={(stack) => {
            if (stack !== null) setMeasured({ key: measureKey, height: stack.offsetHeight + 1 })
          }}
        >
          {samples.map((sample, i) => (
            <div key={i}>{sample}</div>
          ))}
        </div>
      )}
    </section>
  )
}
