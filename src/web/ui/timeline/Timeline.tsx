import { TriangleAlert } from 'lucide-react'
import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'

import { formatDisabledRules } from '../../../i18n/captions.ts'
import { useT } from '../kit/use-t.ts'
import type { PlaybackStepUnit } from '../../../model/events/event-display.ts'
import { getDisabledSafetyRules } from '../../../model/recording/config.ts'
import { useApp, useSession, useStorySelector } from '../../session/session-context.tsx'
import { isAwaitingQuizAnswer } from '../../session/story/story-machine.ts'
import { timelineOverviewLengthMs, buildTimelineLaneSpans } from '../../../renderer/sequence/lanes.ts'
import { termLineCssColor } from '../shared/term-colors.ts'
import { useElementSize } from '../kit/use-size.ts'
import { useThrottledSelector } from '../shared/session-hooks.ts'
import { SimTimeDisplay, PlaybackSpeedIndicator, SpeedRow, StepUnitRow } from './PlaybackControls.tsx'
import styles from './Timeline.module.css'
import { JumpToEventMenu } from './JumpMenu.tsx'
import { TimeSlider, useTimelineScrub, furthestPlayedTime } from './TimeSlider.tsx'
import { PlaybackButtons } from './PlaybackButtons.tsx'
import { subscribeToAnimationFrame } from '../shared/frame-loop.ts'

/** The playback buttons, the clock, the track and the menu, in one row. An embed may leave out the track. */
export function Timeline({ hasTrack = true }: { readonly hasTrack?: boolean }) {
  const t = useT()
  const [unit, setUnit] = useState<PlaybackStepUnit>('caption')
  return (
    <div className={styles.time} role="group" aria-label={t('timeline.playbackControls')}>
      <PlaybackButtons unit={unit} />
      <SimTimeDisplay />
      <DisabledRulesWarning />
      {hasTrack && <TimelineTrack />}
      <div className={styles.pace}>
        <PlaybackSpeedIndicator />
      </div>
      <JumpToEventMenu>
        <SpeedRow />
        <StepUnitRow unit={unit} choose={setUnit} />
      </JumpToEventMenu>
    </div>
  )
}

/** The whole run on one line: leader terms, the user's actions and the playhead. Fills the rest of its row. */
export function TimelineTrack() {
  const { ref, size } = useElementSize<HTMLDivElement>()
  return (
    <div className={styles.line} ref={ref}>
      {size.width > 0 && <Track width={size.width} />}
    </div>
  )
}

/** Warns that a safety rule is disabled. */
function DisabledRulesWarning() {
  const t = useT()
  const config = useApp(({ run }) => run.recording?.config ?? null)
  const [names, short] = formatDisabledRules(config === null ? [] : getDisabledSafetyRules(config), t)
  if (names === undefined) return null
  return (
    <span className={styles.off} title={names}>
      <TriangleAlert size={14} aria-hidden /> {short}
    </span>
  )
}

/** Width in pixels reserved after the playhead for the "hidden" label during a story question. */
const HIDDEN_LABEL_WIDTH = 210

/** Room at both ends of the track for the playhead's knob, in pixels. */
const INSET = 7

/** Vertical center of the track, in pixels. */
const MIDDLE = 14

/** A live run is not simulated ahead, so its spans are drawn this much further, to last until their next update. */
const LIVE_MARGIN_MICROS = 2_000_000

function Track({ width }: { readonly width: number }) {
  const t = useT()
  const isHidden = useStorySelector(isAwaitingQuizAnswer)
  const session = useSession()
  const [total, setTotal] = useState(() =>
    timelineOverviewLengthMs(session.viewMs(session.store.getState().run.seenTo)),
  )
  const slider = useRef<HTMLDivElement>(null)
  const head = useRef<HTMLDivElement>(null)
  const cover = useRef<HTMLDivElement>(null)
  const markers = useThrottledSelector(({ run }) => run.markers, 200)
  const knownTo = useThrottledSelector(
    ({ run }) => Math.max(run.simulatedTo, run.seenTo) + (session.isLive ? LIVE_MARGIN_MICROS : 0),
    1000,
  )
  // During a story question, the rest of the run is hidden and a label after the playhead says so.
  const trackWidth = isHidden ? Math.max(width / 2, width - HIDDEN_LABEL_WIDTH) : width
  const x = (at: number): number => (session.viewMs(at) / total) * (trackWidth - 2 * INSET) + INSET
  const { onKeyDown, ...scrub } = useTimelineScrub(slider, (px) =>
    Math.max(0, ((px - INSET) / (trackWidth - 2 * INSET)) * total),
  )
  const playedTo = (): number => furthestPlayedTime(session, session.clock().at)
  const placeHead = (): void => {
    moveTo(head.current, x(session.clock().at))
    moveTo(cover.current, x(playedTo()))
  }
  const follow = useEffectEvent(() => {
    placeHead()
    const wanted = timelineOverviewLengthMs(session.viewMs(playedTo()))
    if (wanted !== total) setTotal(wanted)
  })
  useEffect(() => subscribeToAnimationFrame(() => follow()), [])
  useLayoutEffect(placeHead)
  const leaders = buildTimelineLaneSpans(markers, Math.min(knownTo, session.atViewMs(total))).filter(
    ({ role, status }) => role === 'leader' && status !== 'down',
  )
  const acts = markers.filter((marker) => marker.kind === 'action')
  return (
    <div className={styles.scrubArea} {...scrub}>
      <svg width={width} height={2 * MIDDLE} aria-hidden="true">
        <path className={styles.noLeader} d={`M${INSET} ${MIDDLE}H${width}`} />
        {leaders.map(({ from, to, term, member }) => (
          <path
            key={`${member} ${from}`}
            d={`M${x(from).toFixed(1)} ${MIDDLE}H${x(to).toFixed(1)}`}
            stroke={termLineCssColor(term)}
            strokeWidth="4"
          />
        ))}
        {acts.map(({ at }, i) => (
          <path key={i} className={styles.act} d={`M${x(at).toFixed(1)} ${MIDDLE - 6}v12`} />
        ))}
      </svg>
      <div ref={cover} className={styles.cover} data-hidden={isHidden || undefined} style={{ width }}>
        {isHidden && t('timeline.hidden')}
      </div>
      <div ref={head} className={styles.head} />
      <TimeSlider slider={slider} className={styles.slider} onKeyDown={onKeyDown} />
    </div>
  )
}

/** Moves an element to `x` pixels. It snaps to device pixels, so that most frames leave the timeline unchanged. */
function moveTo(element: HTMLElement | null, x: number): void {
  const transform = `translateX(${Math.round(x * devicePixelRatio) / devicePixelRatio}px)`
  if (element !== null && element.style.transform !== transform) element.style.transform = transform
}
