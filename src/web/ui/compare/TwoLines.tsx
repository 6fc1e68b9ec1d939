import { useRef, useState } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { SessionProvider, useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import { overviewMs } from '../../scene/timeline/axis.ts'
import { laneSpans } from '../../scene/timeline/lanes.ts'
import type { SimMicros } from '../../../model/position.ts'
import { AGAIN } from '../kit/compare-texts.ts'
import { useSize } from '../kit/use-size.ts'
import { useSlowly } from '../kit/use-slowly.ts'
import { LaneBar } from '../timeline/LaneBar.tsx'
import { TimeSlider } from '../timeline/TimeSlider.tsx'
import { seenFrom, useFollow } from '../timeline/use-follow.ts'
import { useScrub } from '../timeline/use-scrub.ts'
import styles from './Compare.module.css'

/** Height of one run's row, and where in it the line runs. */
const ROW = 40
const MIDDLE = 27
/** A name is written over who leads for so many pixels. */
const NAMED_PX = 30

/** Both runs on one tape: who stood and who led when, the moment at which they part, and the playhead through both. */
export function TwoLines(props: { readonly second: Session; readonly parting: SimMicros | null }) {
  const { ref, size } = useSize<HTMLDivElement>()
  return (
    <div className={styles.lines} ref={ref}>
      {size.width > 0 && <Lines {...props} width={size.width} />}
    </div>
  )
}

function Lines({
  second,
  parting,
  width,
}: {
  readonly second: Session
  readonly parting: SimMicros | null
  readonly width: number
}) {
  const t = useT(AGAIN)
  const session = useSession()
  const [total, setTotal] = useState(() => overviewMs(session.viewMs(session.store.getState().run.seenTo)))
  const slider = useRef<HTMLDivElement>(null)
  const head = useRef<HTMLDivElement>(null)
  const cover = useRef<HTMLDivElement>(null)
  const x = (at: number): number => (session.viewMs(at) / total) * width
  const { onKeyDown, ...scrub } = useScrub(slider, (px) => Math.max(0, (px / width) * total))
  useFollow(
    (at) => [
      { element: head.current, x: x(at) },
      { element: cover.current, x: x(seenFrom(session, at)) },
    ],
    (at) => {
      const wanted = overviewMs(session.viewMs(seenFrom(session, at)))
      if (wanted !== total) setTotal(wanted)
    },
  )
  return (
    <div className={styles.hand} {...scrub}>
      <svg width={width} height={2 * ROW} role="img" aria-label={t('lines')}>
        <Leaders x={x} y={MIDDLE} />
        <SessionProvider session={second}>
          <Leaders x={x} y={ROW + MIDDLE} />
        </SessionProvider>
        {parting !== null && (
          <path
            className={styles.part}
            d={`M${x(parting).toFixed(1)} 4v${2 * ROW - 8}m0 -${2 * ROW - 8}l5 5l-5 5l-5 -5z`}
          />
        )}
      </svg>
      <div ref={cover} className={styles.cover} style={{ width }} />
      <div ref={head} className={styles.head} />
      <TimeSlider slider={slider} className={styles.slider} onKeyDown={onKeyDown} />
    </div>
  )
}

/** One run's row, as far as the worker has played it: the cover lies over what the reader has not seen. */
function Leaders({ x, y }: { readonly x: (at: number) => number; readonly y: number }) {
  const marks = useSlowly(({ run }) => run.marks, 200)
  const knownTo = useSlowly(({ run }) => run.simulatedTo, 1000)
  return (
    <>
      <path className={styles.nobody} d={`M0 ${y}H${x(knownTo).toFixed(1)}`} />
      {laneSpans(marks, knownTo).map((span) => {
        const [x1, x2] = [x(span.from), x(span.to)]
        return (
          <g key={`${span.member} ${span.from}`}>
            <LaneBar x1={x1} x2={x2} y={y} pitch={16} span={span} collapsed />
            {span.role === 'leader' && span.status !== 'down' && x2 - x1 > NAMED_PX && (
              <text className={styles.leader} x={x1 + 2} y={y - 10}>
                {span.member}
              </text>
            )}
          </g>
        )
      })}
    </>
  )
}
