import { median as medianOf, scaleLinear } from 'd3'
import { useState } from 'react'

import type { AreaTexts } from '../../../i18n/catalogue.ts'
import { hundredRuns as en } from '../../../i18n/en/hundred-runs.ts'
import { useT } from '../../../i18n/use-t.ts'
import { hundredRuns as zh } from '../../../i18n/zh/hundred-runs.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { Session } from '../../../session/session.ts'
import type { OutageSettings, Outage } from '../../../../model/claims/outage.ts'
import { swarm } from '../../../scene/swarm.ts'
import { termLine } from '../../kit/term-paint.ts'
import { useSize } from '../../kit/use-size.ts'
import styles from './HundredRuns.module.css'
import { REAL_CRASHES } from './real-crashes.ts'
import { RUNS, useOutages } from './use-outages.ts'

const TEXTS: AreaTexts<typeof en> = { en, zh }

/** What etcd has by default, in the network of the page's runs. */
const USUAL: OutageSettings = { electionMs: 1000, roundTripMs: 30, preVote: true }
const ELECTION_MS = [500, 750, 1000, 1500, 2000, 3000, 5000]
const ROUND_TRIP_MS = [2, 10, 30, 60, 100, 200, 300]

/** Dots of a row keep within this distance of its line. */
const SPREAD = 42
/** Over the dots stands what they come to. */
const WORDS = 40
const ROW = WORDS + 2 * SPREAD + 8
const RADIUS = 3.6
const EDGE = 14

/** The same crash on a hundred seeds: one run is an example, not an answer. Beside it, the same with a dial turned. */
export function HundredRuns() {
  const t = useT(TEXTS)
  const { ref, size } = useSize<HTMLDivElement>()
  const [dials, setDials] = useState(USUAL)
  const [pointed, setPointed] = useState('')
  const isTurned = JSON.stringify(dials) !== JSON.stringify(USUAL)
  const usual = useOutages(USUAL)
  const turned = useOutages(isTurned && usual.length > 0.9 * RUNS ? dials : null)
  const most = Math.max(2.8, ...[...usual, ...turned].map(({ micros }) => micros / 1_000_000 + 0.2))
  const x = scaleLinear([0, most], [EDGE, size.width - EDGE])
  const height = 2 * ROW + 24
  return (
    <section className={styles.runs} aria-label={t('title')}>
      <h2>{t('title')}</h2>
      <p>
        {t('legend')} {t('real')} {usual.length === RUNS && t('range', { n: RUNS, ...reach(usual) })}
      </p>
      <div className={styles.dials}>
        <Dial
          label={t('electionMs')}
          values={ELECTION_MS}
          value={dials.electionMs}
          onTurn={(electionMs) => setDials({ ...dials, electionMs })}
        />
        <Dial
          label={t('roundTripMs')}
          values={ROUND_TRIP_MS}
          value={dials.roundTripMs}
          onTurn={(roundTripMs) => setDials({ ...dials, roundTripMs })}
        />
        <label className={styles.check}>
          <input
            type="checkbox"
            checked={dials.preVote}
            onChange={({ target }) => setDials({ ...dials, preVote: target.checked })}
          />
          {t('preVote')}
        </label>
      </div>
      <div ref={ref} className={styles.chart} style={{ height }}>
        {size.width > 0 && (
          <svg width={size.width} height={height}>
            {x.ticks(5).map((seconds) => (
              <g key={seconds} transform={`translate(${x(seconds)})`}>
                <path className={styles.tick} d={`M0 0V${2 * ROW}`} />
                <text
                  className={styles.tickText}
                  y={2 * ROW + 18}
                  textAnchor={seconds === 0 ? 'start' : 'middle'}
                >
                  {seconds === 0 ? t('crash') : t('seconds', { n: seconds })}
                </text>
              </g>
            ))}
            <Row
              name={isTurned ? 'A' : null}
              dials={USUAL}
              outages={usual}
              x={x}
              y={WORDS + SPREAD}
              onPoint={setPointed}
              real
            />
            {isTurned && (
              <Row
                name="B"
                dials={dials}
                outages={turned}
                x={x}
                y={ROW + WORDS + SPREAD}
                onPoint={setPointed}
              />
            )}
          </svg>
        )}
        <p className={styles.pointed} aria-hidden="true">
          {pointed}
        </p>
        {!isTurned && <p className={styles.turn}>{t('turn')}</p>}
      </div>
    </section>
  )
}

function Dial({
  label,
  values,
  value,
  onTurn,
}: {
  readonly label: string
  readonly values: readonly number[]
  readonly value: number
  readonly onTurn: (value: number) => void
}) {
  const t = useT(TEXTS)
  const words = t('ms', { n: value })
  return (
    <label className={styles.dial}>
      <span>{label}</span>
      <b>{words}</b>
      <input
        type="range"
        min={0}
        max={values.length - 1}
        value={values.indexOf(value)}
        aria-valuetext={words}
        onChange={({ target }) => onTurn(values[Number(target.value)] ?? value)}
      />
    </label>
  )
}

/** The runs with the same dials on one line, and their median. `real`: those of a real etcd lie among them. */
function Row({
  name,
  dials,
  outages,
  x,
  y,
  onPoint,
  real = false,
}: {
  /** null while there is no other row. */
  readonly name: 'A' | 'B' | null
  readonly dials: OutageSettings
  readonly outages: readonly Outage[]
  readonly x: (seconds: number) => number
  readonly y: number
  /** What is told of the dot that is pointed at; nothing when none is. */
  readonly onPoint: (words: string) => void
  readonly real?: boolean
}) {
  const t = useT(TEXTS)
  const session = useSession()
  const seconds = outages.map(({ micros }) => micros / 1_000_000)
  const measured = real ? REAL_CRASHES : []
  const spots = swarm([...seconds, ...measured].map(x), RADIUS, SPREAD)
  const middle = medianOf(seconds)
  const said = {
    name: name ?? '',
    n: outages.length,
    median: (middle ?? 0).toFixed(2),
    ...reach(outages),
  }
  return (
    <g transform={`translate(0 ${y})`} role="group" aria-label={t('row', said)}>
      <path className={styles.line} d={`M${x(0)} 0H${x(dials.electionMs / 1000)}`} />
      {name !== null && (
        <text className={styles.name} x={x(0)} y={-12}>
          {name}
        </text>
      )}
      <text className={styles.setting} x={x(0)} y={20}>
        {t('ms', { n: dials.electionMs })}
      </text>
      {outages.map((outage, i) => {
        const { seed, rounds } = outage
        const words = t('dot', { seed, seconds: (seconds[i] ?? 0).toFixed(2), rounds })
        const show = (): void => void watch(session, outage)
        return (
          <circle
            key={seed}
            className={styles.dot}
            cx={spots[i]?.x}
            cy={spots[i]?.y}
            r={RADIUS - 0.5}
            fill={termLine(2 + rounds)}
            role="button"
            tabIndex={i === 0 ? 0 : -1}
            aria-label={words}
            onClick={show}
            onPointerEnter={() => onPoint(words)}
            onPointerLeave={() => onPoint('')}
            onFocus={() => onPoint(words)}
            onBlur={() => onPoint('')}
            onKeyDown={(event) => {
              if (event.key === 'Enter') show()
              const next =
                event.key === 'ArrowRight'
                  ? 'nextElementSibling'
                  : event.key === 'ArrowLeft'
                    ? 'previousElementSibling'
                    : null
              const to = next === null ? null : event.currentTarget[next]
              if (to instanceof SVGCircleElement && to.role === 'button') {
                event.preventDefault()
                event.stopPropagation()
                to.focus()
              }
            }}
          />
        )
      })}
      {measured.map((one, i) => {
        const spot = spots[outages.length + i]
        return (
          <circle
            key={`real ${i}`}
            className={styles.real}
            cx={spot?.x}
            cy={spot?.y}
            r={RADIUS - 1}
            aria-hidden="true"
          >
            <title>{one}</title>
          </circle>
        )
      })}
      {middle !== undefined && (
        <>
          <path className={styles.median} d={`M${x(middle)} ${-SPREAD - WORDS + 6}V${SPREAD}`} />
          <text className={styles.medianText} x={x(middle) + 8} y={-SPREAD - WORDS + 20}>
            {t('median', { seconds: middle.toFixed(2) })} <tspan>{t('medianWord')}</tspan>
          </text>
          <text className={styles.again} x={x(middle) + 8} y={-SPREAD - WORDS + 37}>
            {t('again', { n: outages.filter(({ rounds }) => rounds > 1).length, of: outages.length })}
          </text>
        </>
      )}
    </g>
  )
}

/** Seconds of the shortest and of the longest. */
function reach(outages: readonly Outage[]): { readonly least: string; readonly most: string } {
  const seconds = outages.map(({ micros }) => micros / 1_000_000)
  return { least: Math.min(...seconds).toFixed(2), most: Math.max(...seconds).toFixed(2) }
}

/** The same crash on one seed, as a run of the reader's own. */
async function watch(session: Session, { recording, crashed }: Outage): Promise<void> {
  await session.load(recording, crashed)
  session.play()
}
