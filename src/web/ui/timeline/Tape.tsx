import { scaleLinear } from 'd3'
import { useMemo, useRef, useState } from 'react'

import { useApp, useSession } from '../../session/session-context.tsx'
import type { TapeMark } from '../../../model/protocol/view/tape.ts'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import { missingRules } from '../../../model/recording/missing-rules.ts'
import { DETAIL_MS, detailAnchor, detailFrom, overviewMs } from '../../scene/timeline/axis.ts'
import { tapeLayout, type TapeLayout } from '../../scene/timeline/tape-layout.ts'
import { useSize } from '../kit/use-size.ts'
import { useSlowly } from '../kit/use-slowly.ts'
import { OldLanes } from './branches/OldLanes.tsx'
import { TapeDetail } from './TapeDetail.tsx'
import { MarkButtons, MarkRow } from './MarkRow.tsx'
import { NotYet } from './NotYet.tsx'
import { Overview } from './Overview.tsx'
import { PlayheadLine } from './PlayheadLine.tsx'
import type { Slide } from './slide.ts'
import styles from './Tape.module.css'
import { TimeSlider } from './TimeSlider.tsx'
import { seenFrom, useFollow } from './use-follow.ts'
import { useScrub } from './use-scrub.ts'
import { useWholeLabels } from './whole-labels.ts'

/** The whole run as lanes, and the last viewer's seconds with their messages. Fills its container. */
export function Tape() {
  const { ref, size } = useSize<HTMLDivElement>()
  const names = useApp((state) => (state.moment?.world.members ?? []).map((member) => member.name))
  const clients = useApp((state) => (state.moment?.world.clients ?? []).map((client) => client.name))
  return (
    <div className={styles.tape} ref={ref}>
      {size.width > 0 && size.height > 0 && names.length > 0 && (
        <TapeBody width={size.width} height={size.height} members={names} clients={clients} />
      )}
    </div>
  )
}

/** It stands at the start: a rule is off in the whole run. */
function rulesOffMark(config: ClusterConfig | null): readonly TapeMark[] {
  const rules = config === null ? [] : missingRules(config)
  return rules.length === 0 ? [] : [{ id: -1, at: 0, seq: 0, kind: 'rules-off', rules }]
}

interface BodyProps {
  readonly width: number
  readonly height: number
  readonly members: readonly string[]
  readonly clients: readonly string[]
}

function TapeBody({ width, height, members, clients }: BodyProps) {
  const session = useSession()
  const branches = useApp(({ run }) => run.branches)
  const [lanes, ports, old] = [members.length, clients.length, branches.length]
  const layout = useMemo(
    () => tapeLayout(width, height, lanes, ports, old),
    [width, height, lanes, ports, old],
  )
  const x0 = layout.left
  const inner = width - layout.left - layout.right
  const [total, setTotal] = useState(() => overviewMs(session.viewMs(session.store.getState().run.seenTo)))
  const [anchor, setAnchor] = useState(0)
  const picture = useRef<SVGSVGElement>(null)
  const cursor = useRef<HTMLDivElement>(null)
  const cover = useRef<HTMLDivElement>(null)
  const hatch = useRef<HTMLDivElement>(null)
  const veil = useRef<HTMLDivElement>(null)
  const frame = useRef<HTMLDivElement>(null)
  const slider = useRef<HTMLDivElement>(null)
  const happened = useSlowly(({ run }) => run.marks, 200)
  const config = useApp(({ run }) => run.recording?.config ?? null)
  const marks = useMemo(() => [...rulesOffMark(config), ...happened], [config, happened])
  const segments = useSlowly(({ run }) => run.segments, 1000)
  const knownTo = useSlowly(({ run }) => Math.max(run.simulatedTo, run.seenTo), 1000)
  const x = useMemo(() => scaleLinear([0, total], [x0, x0 + inner]), [total, x0, inner])
  const { onKeyDown, ...scrub } = useScrub(slider, (px, py) => {
    const inDetail = layout.detail !== null && py >= layout.detail.top
    const head = session.viewMs(session.playhead())
    const ms = inDetail ? detailFrom(head) + ((px - x0) / inner) * DETAIL_MS : x.invert(px)
    return Math.max(0, ms)
  })

  const places = (at: number): readonly Slide[] => {
    const headMs = session.viewMs(at)
    const [headX, seenX] = [x(headMs), x(session.viewMs(seenFrom(session, at)))]
    return [
      { element: cursor.current, x: headX },
      { element: cover.current, x: seenX },
      { element: hatch.current, x: -seenX },
      seenX - headX < 0.5
        ? { element: veil.current, x: 0, scaleX: 0 }
        : { element: veil.current, x: headX, scaleX: (seenX - headX) / VEIL_PX },
      { element: frame.current, x: Math.max(x0 - 2, x(detailFrom(headMs))) },
    ]
  }
  useFollow(places, (at) => {
    const headMs = session.viewMs(at)
    const seenMs = session.viewMs(seenFrom(session, at))
    if (overviewMs(seenMs) !== total) setTotal(overviewMs(seenMs))
    if (detailAnchor(headMs) !== anchor) setAnchor(detailAnchor(headMs))
    const from = Math.max(x0 - 2, x(detailFrom(headMs)))
    const to = Math.min(x0 + inner, x(detailFrom(headMs) + DETAIL_MS))
    fit(frame.current, to - from < inner * 0.97 ? to - from : 0)
  })
  useWholeLabels(picture, (at) => [0, x(session.viewMs(seenFrom(session, at)))])

  const time = useMemo(
    () => ({ viewMs: session.viewMs.bind(session), atViewMs: session.atViewMs.bind(session), segments }),
    [session, segments],
  )
  return (
    <>
      <svg ref={picture} className={styles.picture} width={width} height={height} aria-hidden="true">
        <defs>
          <pattern
            id="tape-void"
            width="6"
            height="6"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)"
          >
            <path d="M0 0V6" stroke="var(--l1)" strokeWidth="2" />
          </pattern>
          <pattern
            id="tape-wall"
            width="4.5"
            height="4.5"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(30)"
          >
            <path d="M0 0V4.5" stroke="var(--i3)" strokeWidth="2.2" />
          </pattern>
        </defs>
        <Overview layout={layout} members={members} marks={marks} time={time} x={x} knownTo={knownTo} />
      </svg>
      <NotYet
        ref={cover}
        hatch={hatch}
        width={x0 + inner}
        height={layout.detail?.top === undefined ? height : layout.detail.top - 8}
        hatchTop={layout.lanes.top}
        hatchHeight={laneHeight(layout)}
      />
      <div
        ref={veil}
        className={styles.veil}
        style={{ width: VEIL_PX, height: layout.lanes.top + laneHeight(layout) }}
      />
      <PlayheadLine ref={cursor} top={layout.marks.top} bottom={layout.lanes.top + laneHeight(layout)} />
      <svg className={styles.picture} width={width} height={height} aria-hidden="true">
        <MarkRow layout={layout} marks={marks} x={x} />
      </svg>
      {layout.detail !== null && (
        <div
          ref={frame}
          className={styles.window}
          style={{ top: layout.lanes.top - 3, height: laneHeight(layout) + 6 }}
        />
      )}
      {layout.detail !== null && (
        <TapeDetail
          layout={layout}
          detail={layout.detail}
          members={members}
          clients={clients}
          marks={marks}
          time={time}
          anchor={anchor}
          x0={x0}
          inner={inner}
          height={height}
        />
      )}
      <div className={styles.hand} {...scrub}>
        <TimeSlider slider={slider} className={styles.slider} onKeyDown={onKeyDown} />
        {/* Where there is no room for words, a finger's width of tape is too much for one mark. */}
        {layout.left >= 40 && <MarkButtons layout={layout} marks={marks} x={x} />}
      </div>
      {layout.branches !== null && <OldLanes layout={layout} x={x} />}
    </>
  )
}

/** Width of the veil before it is stretched over what was seen before. */
const VEIL_PX = 100

function laneHeight(layout: TapeLayout): number {
  return layout.lanes.count * layout.lanes.pitch
}

function fit(element: HTMLDivElement | null, width: number): void {
  const value = `${Math.round(width)}px`
  if (element !== null && element.style.width !== value) element.style.width = value
}
