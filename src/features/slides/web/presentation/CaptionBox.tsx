import { useLayoutEffect, useRef, type ReactNode, useEffect, useState } from 'react'

import styles from './PresentationView.module.css'
import { useT } from '../../../../web/ui/kit/use-t.ts'
import { useApp, useSession } from '../../../../web/session/session-context.tsx'
import { ViolationIcon } from '../../../../web/ui/shared/ViolationIcon.tsx'
import { RichText } from '../../../../web/ui/shared/RichText.tsx'
import type { FrameCaption } from '../../../../web/ui/captions/frame-caption.ts'
import { CaptionLine } from '../../../../web/ui/story/CaptionLine.tsx'
import type { Lang } from '../../../../base/lang.ts'
import { comparePos, type Pos } from '../../../../model/position.ts'
import { getOpenedMemberOfView } from '../../../../model/frames/storage.ts'
import { isStop } from '../../../../playback/milestone-timing.ts'
import { useCaption } from '../../../../web/ui/captions/use-caption.ts'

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

/** Caption in presentation mode that narrates the run itself when no story does. */
export function LiveCaption({ narration }: { readonly narration: FrameCaption }) {
  const t = useT('guide')
  // The idle caption talks about majorities, which would be wrong with the majority rule off.
  const isMajorityRuleOff = useApp(
    ({ run }) => run.recording?.config.rulesOff.includes('majority-quorum') === true,
  )
  if (narration.event === null && isMajorityRuleOff) return <CaptionLine>{t('watch')}</CaptionLine>
  return (
    <CaptionLine plainText={narration.text}>
      {narration.event?.kind === 'violation' && <ViolationIcon size={36} />}
      <RichText parts={narration.parts} />
    </CaptionLine>
  )
}

/** Steps through a run one caption at a time. Each caption stays until the presenter advances. */
export interface CaptionStepper {
  readonly narration: FrameCaption
  /** Plays to the next captioned event and pauses there. If called again before then, pauses at once. */
  readonly next: () => void
  readonly back: () => void
}

export function useCaptionStepper(lang: Lang): CaptionStepper {
  const session = useSession()
  const narration = useCaption(lang)
  /** Caption to keep showing while playing to the next one. Undefined while paused or playing freely. */
  const [frozen, setFrozen] = useState<FrameCaption | undefined>(undefined)
  /** Positions that the presenter advanced from, for going back. */
  const trail = useRef<readonly Pos[]>([])
  const isAdvancing = frozen !== undefined
  useEffect(() => {
    if (!isAdvancing) return
    const from = session.store.getState().moment?.pos ?? null
    const unsubscribe = session.store.subscribe(({ moment, run, view }) => {
      if (moment === null || from === null) return
      const nextEvent = run.activities.milestones.find(
        (one) => comparePos(one.event, from) > 0 && isStop(one, getOpenedMemberOfView(view.stage)),
      )?.event
      if (nextEvent === undefined || comparePos(nextEvent, moment.pos) > 0) return
      unsubscribe()
      session.pause()
      // Playback may already have passed the event. Keep the old caption until it is back, or a later one would flash.
      void session.seek({ at: nextEvent.at, seq: nextEvent.seq }).finally(() => setFrozen(undefined))
    })
    return unsubscribe
  }, [isAdvancing, session])
  return {
    narration: frozen ?? narration,
    next: () => {
      const { moment } = session.store.getState()
      if (isAdvancing || moment === null) {
        setFrozen(undefined)
        return session.pause()
      }
      trail.current = [...trail.current, moment.pos]
      setFrozen(narration)
      session.play()
    },
    back: () => {
      setFrozen(undefined)
      session.pause()
      const { moment } = session.store.getState()
      if (moment === null) return
      const from = trail.current.findLast((pos) => comparePos(pos, moment.pos) < 0)
      trail.current = from === undefined ? [] : trail.current.slice(0, trail.current.indexOf(from))
      void (from === undefined ? session.step(-1, 'caption') : session.seek(from))
    },
  }
}
