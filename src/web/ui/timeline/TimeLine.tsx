import { ChevronDown, ChevronUp, TriangleAlert } from 'lucide-react'
import { useRef, useState } from 'react'

import { rulesOffWords } from '../../i18n/captions/rules-off.ts'
import { useT } from '../../i18n/use-t.ts'
import { missingRules } from '../../../model/recording/missing-rules.ts'
import { useApp, useSession, useStory } from '../../session/session-context.tsx'
import { asks } from '../../session/machines/story-machine.ts'
import { overviewMs } from '../../scene/timeline/axis.ts'
import { laneSpans } from '../../scene/timeline/lanes.ts'
import controls from '../kit/controls.module.css'
import { termLine } from '../kit/term-paint.ts'
import { useSize } from '../kit/use-size.ts'
import { useSlowly } from '../kit/use-slowly.ts'
import { Clock, PaceLine } from './Deck.tsx'
import styles from './TimeLine.module.css'
import { JumpMenu } from './JumpMenu.tsx'
import { TimeSlider } from './TimeSlider.tsx'
import { unfoldTape } from './fold-tape.ts'
import { Transport } from './Transport.tsx'
import { seenFrom, useFollow } from './use-follow.ts'
import { useScrub } from './use-scrub.ts'

/** Time as one line: who led when, what the reader did, and where the playhead stands. The tape unfolds from it. */
export function TimeLine() {
  const { ref, size } = useSize<HTMLDivElement>()
  return (
    <div className={styles.time}>
      <Transport />
      <JumpMenu small />
      <Clock />
      <RulesOff />
      <div className={styles.line} ref={ref}>
        {size.width > 0 && <Line width={size.width} />}
      </div>
      <PaceLine />
      <TapeSwitch />
    </div>
  )
}

/** That a rule is off, where the tape would write it. */
function RulesOff() {
  const t = useT()
  const config = useApp(({ run }) => run.recording?.config ?? null)
  const [names, short] = rulesOffWords(config === null ? [] : missingRules(config), t)
  if (names === undefined) return null
  return (
    <span className={styles.off} title={names}>
      <TriangleAlert size={14} aria-hidden /> {short}
    </span>
  )
}

/** Unfolds the tape, or folds it into one line. */
export function TapeSwitch({ open = false }: { readonly open?: boolean }) {
  const t = useT()
  const session = useSession()
  return (
    <button
      type="button"
      className={`${controls.quiet} ${styles.switch}`}
      aria-expanded={open}
      aria-keyshortcuts="t"
      title={`${t(open ? 'tape.foldTape' : 'tape.unfoldTape')} ( T )`}
      onClick={() => unfoldTape(session, !open)}
    >
      {t('tape.short')} {open ? <ChevronDown size={14} /> : <ChevronUp size={14} />}
    </button>
  )
}

/** For the words behind a question's playhead, and some of the void. */
const HIDDEN_ROOM = 210

/** Height of the row that the line runs through. */
const MIDDLE = 14

function Line({ width }: { readonly width: number }) {
  const t = useT()
  const isHidden = useStory(asks)
  const session = useSession()
  const [total, setTotal] = useState(() => overviewMs(session.viewMs(session.store.getState().run.seenTo)))
  const slider = useRef<HTMLDivElement>(null)
  const head = useRef<HTMLDivElement>(null)
  const cover = useRef<HTMLDivElement>(null)
  const marks = useSlowly(({ run }) => run.marks, 200)
  const knownTo = useSlowly(({ run }) => Math.max(run.simulatedTo, run.seenTo), 1000)
  // A question keeps what comes to itself, and says so behind the playhead.
  const room = isHidden ? Math.max(width / 2, width - HIDDEN_ROOM) : width
  const x = (at: number): number => (session.viewMs(at) / total) * room
  const { onKeyDown, ...scrub } = useScrub(slider, (px) => Math.max(0, (px / room) * total))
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
  const leaders = laneSpans(marks, Math.min(knownTo, session.atViewMs(total))).filter(
    ({ role }) => role === 'leader',
  )
  const acts = marks.filter((mark) => mark.kind === 'action')
  return (
    <div className={styles.hand} {...scrub}>
      <svg width={width} height={2 * MIDDLE} aria-hidden="true">
        <path className={styles.nobody} d={`M0 ${MIDDLE}H${width}`} />
        {leaders.map(({ from, to, term, member }) => (
          <path
            key={`${member} ${from}`}
            d={`M${x(from).toFixed(1)} ${MIDDLE}H${x(to).toFixed(1)}`}
            stroke={termLine(term)}
            strokeWidth="4"
          />
        ))}
        {acts.map(({ at }, i) => (
          <path key={i} className={styles.act} d={`M${x(at).toFixed(1)} ${MIDDLE - 6}v12`} />
        ))}
      </svg>
      <div ref={cover} className={styles.cover} data-hidden={isHidden || undefined} style={{ width }}>
        {isHidden && t('tape.hidden')}
      </div>
      <div ref={head} className={styles.head} />
      <TimeSlider slider={slider} className={styles.slider} onKeyDown={onKeyDown} />
    </div>
  )
}
