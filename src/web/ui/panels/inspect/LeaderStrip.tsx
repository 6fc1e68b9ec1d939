import { groups, scaleUtc } from 'd3'
import { type ReactNode, useState } from 'react'

import type { LogMark, ServerLogReport } from '../../../../model/server-logs/log-report.ts'
import controls from '../../kit/controls.module.css'
import { termColorStyle } from '../../kit/term-colors.ts'
import { useElementSize } from '../../kit/use-size.ts'
import {
  findStripRanges,
  formatLogTime,
  listDowntimes,
  listLanes,
  logMemberName,
  pickTickFormat,
  spreadPositions,
  type TimeRange,
} from './leader-strip-layout.ts'
import { useLogViewTexts } from './log-view-texts.ts'
import styles from './ServerLogDiagnosis.module.css'

/** Sizes in CSS pixels. `CHAR_WIDTH` is an upper estimate for 14 px text. */
const LANE_HEIGHT = 58
const AXIS_HEIGHT = 26
const BADGE_RADIUS = 10
const CHAR_WIDTH = 8.6
const TICK_SPACING = 120
const MAX_LISTED_TERMS = 50

/** The SVG path of each kind of mark, centered on its lane. Warnings hang below the leader's bar. */
const MARK_PATHS: Readonly<Record<LogMark['kind'], string>> = {
  start: 'M-4-6 6 0-4 6Z',
  stop: 'M-5-5H5V5H-5Z',
  'no-leader': 'M-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0-9 0Z',
  warning: 'M0 12V19',
}
const MARK_KINDS = ['warning', 'no-leader', 'stop', 'start'] as const

/** Draws one lane per member, with its terms as leader, its restarts and warnings, and the numbers of the evidence. */
export function LeaderStrip({ report }: { readonly report: ServerLogReport }) {
  const texts = useLogViewTexts()
  const { ref, size } = useElementSize<HTMLDivElement>()
  const [showsAll, setShowsAll] = useState(false)
  const ranges = findStripRanges(report)
  if (ranges === null || (report.terms.length === 0 && report.marks.length < 2)) return null
  const range = showsAll ? ranges.whole : (ranges.incident ?? ranges.whole)
  return (
    <section className={styles.strip} aria-label={texts.strip}>
      <header>
        <h3>
          {texts.strip} {report.hasTimeZone && <span>UTC</span>}
        </h3>
        {ranges.incident !== null && (
          <div className={controls.segments} role="group" aria-label={texts.range}>
            {[false, true].map((all) => (
              <button
                key={String(all)}
                type="button"
                className={controls.segment}
                aria-pressed={all === showsAll}
                onClick={() => setShowsAll(all)}
              >
                {all ? texts.wholeLog : texts.incident}
              </button>
            ))}
          </div>
        )}
      </header>
      <div ref={ref}>{size.width > 0 && <Lanes report={report} range={range} width={size.width} />}</div>
      <Legend report={report} />
      <StripAsText report={report} />
    </section>
  )
}

function Lanes({
  report,
  range: [from, to],
  width,
}: {
  readonly report: ServerLogReport
  readonly range: TimeRange
  readonly width: number
}) {
  const texts = useLogViewTexts()
  const maxChars = width < 560 ? 8 : 20
  const lanes = listLanes(report).map((id) => {
    const name = id === null ? texts.unnamed : logMemberName(report, id)
    // Host names tend to differ at the end, while IDs are known by their start.
    const short = name === id ? `${name.slice(0, maxChars - 1)}…` : `…${name.slice(1 - maxChars)}`
    return { id, name, label: name.length > maxChars ? short : name }
  })
  const left = Math.max(...lanes.map(({ label }) => label.length)) * CHAR_WIDTH + 22
  const right = width - BADGE_RADIUS - 1
  const x = scaleUtc([from, to], [left, right]).clamp(true)
  const bottom = lanes.length * LANE_HEIGHT
  const ticks = x.ticks(Math.max(2, (right - left) / TICK_SPACING))
  const step = ticks.length < 2 ? to - from : Number(ticks[1]) - Number(ticks[0])
  const formatTick = pickTickFormat(step)
  const labelWidth = formatTick(new Date(from)).length * CHAR_WIDTH
  const labelEvery = Math.ceil((labelWidth + 12) / (x(from + step) - left))
  return (
    <svg width={width} height={bottom + AXIS_HEIGHT} aria-hidden>
      {ticks.map((tick, i) => (
        <g key={Number(tick)} className={styles.tick}>
          <path d={`M${x(tick)} 8V${bottom + 4}`} />
          {i % labelEvery === 0 && (
            <text x={Math.min(x(tick), width - labelWidth / 2)} y={bottom + 20}>
              {formatTick(tick)}
            </text>
          )}
        </g>
      ))}
      {lanes.map(({ id, name, label }, row) => {
        const hasLog = report.members.find((member) => member.id === id)?.hasLog ?? id === null
        const terms = report.terms.filter(
          (one) => one.leader === id && (one.from ?? from) <= to && (one.to ?? to) >= from,
        )
        const marks = report.marks.filter(({ member, at }) => member === id && at >= from && at <= to)
        const evidence = report.evidence.flatMap(({ member, at }, i) =>
          member === id && at !== null ? [{ number: i + 1, at: x(at) }] : [],
        )
        // The lane is interrupted while the member is down.
        const gaps = listDowntimes(report, id).map(
          ([stop, start]) => `H${x(stop)}M${x(Math.min(start, to))} 0`,
        )
        const badges = spreadPositions(
          evidence.map(({ at }) => at),
          2 * BADGE_RADIUS + 2,
          right,
        )
        return (
          <g key={id ?? ''} transform={`translate(0 ${row * LANE_HEIGHT + 37})`}>
            <text className={styles.name} y={5}>
              <title>{name}</title>
              {label}
            </text>
            <path
              className={styles.lane}
              data-dashed={!hasLog || undefined}
              d={`M${left} 0${gaps.join('')}H${right}`}
            />
            {terms.map(({ term, from: start, to: end }) => {
              const [x0, x1] = [x(start ?? from), x(end ?? to)]
              const isNearEnd = x0 > (left + right) / 2
              const caption = [texts.term(term), `${term}`].find(
                (one) => (one.length + 3) * CHAR_WIDTH < x1 - x0,
              )
              return (
                <g key={term} className={styles.term} style={termColorStyle(term)} data-term={term}>
                  <rect x={x0} y={-10} width={Math.max(2, x1 - x0)} height={20} rx={4} />
                  {caption !== undefined && (
                    <text x={(x0 + x1) / 2} y={5}>
                      {caption}
                    </text>
                  )}
                  {caption === undefined && terms.length === 1 && (
                    <text
                      data-beside
                      x={isNearEnd ? x0 - 12 : x1 + 12}
                      y={5}
                      textAnchor={isNearEnd ? 'end' : 'start'}
                    >
                      {texts.term(term)}
                    </text>
                  )}
                </g>
              )
            })}
            {evidence.map(({ number, at }, i) => (
              <g key={number} className={styles.pin} data-evidence={number}>
                <path d={`M${badges[i]} -24L${at} -10V0`} />
                <circle cx={badges[i]} cy={-25} r={BADGE_RADIUS} />
                <text x={badges[i]} y={-20}>
                  {number}
                </text>
              </g>
            ))}
            {MARK_KINDS.flatMap((kind) =>
              // Marks that fall on the same few pixels are drawn once.
              [
                ...new Set(
                  marks.filter((one) => one.kind === kind).map(({ at }) => Math.round(x(at) / 3) * 3),
                ),
              ].map((at) => (
                <path
                  key={`${kind} ${at}`}
                  className={styles.mark}
                  data-kind={kind}
                  d={MARK_PATHS[kind]}
                  transform={`translate(${at} 0)`}
                />
              )),
            )}
          </g>
        )
      })}
    </svg>
  )
}

/** Explains the symbols that occur in the strip. */
function Legend({ report: { terms, marks, members } }: { readonly report: ServerLogReport }) {
  const texts = useLogViewTexts()
  const last = terms.at(-1)
  const item = (label: string, symbol: ReactNode) => (
    <span key={label}>
      <svg width={20} height={16} viewBox="-10 -8 20 16">
        {symbol}
      </svg>
      {label}
    </span>
  )
  return (
    <p className={styles.legend} aria-hidden>
      {last !== undefined &&
        item(
          texts.leader,
          <g className={styles.term} style={termColorStyle(last.term)}>
            <rect x={-9} y={-5} width={18} height={10} rx={3} />
          </g>,
        )}
      {MARK_KINDS.toReversed()
        .filter((kind) => marks.some((mark) => mark.kind === kind))
        .map((kind) =>
          item(
            texts.marks[kind],
            <path
              className={styles.mark}
              data-kind={kind}
              d={MARK_PATHS[kind]}
              transform={kind === 'warning' ? 'translate(0 -15.5)' : undefined}
            />,
          ),
        )}
      {members.some(({ hasLog }) => !hasLog) &&
        item(texts.noLog, <path className={styles.lane} data-dashed d="M-10 0H10" />)}
    </p>
  )
}

/** The strip's text equivalent: each term with its leader, then each member's marks. */
function StripAsText({ report }: { readonly report: ServerLogReport }) {
  const texts = useLogViewTexts()
  const { terms, marks } = report
  const time = (at: number | null): string | null => (at === null ? null : formatLogTime(report, at))
  const name = (id: string | null): string => (id === null ? texts.unnamed : logMemberName(report, id))
  return (
    <details className={styles.asText}>
      <summary>{texts.asText}</summary>
      <ul>
        {terms.length === 0 && <li>{texts.noLeaders}</li>}
        {terms.length > MAX_LISTED_TERMS && <li>{texts.earlierTerms(terms.length - MAX_LISTED_TERMS)}</li>}
        {terms.slice(-MAX_LISTED_TERMS).map(({ term, leader, from, to }) => (
          <li key={term}>{texts.led({ name: name(leader), term, from: time(from), to: time(to) })}</li>
        ))}
        {groups(
          marks,
          ({ member }) => member,
          ({ kind }) => kind,
        ).flatMap(([member, kinds]) =>
          kinds.map(([kind, all]) => (
            <li key={`${member} ${kind}`}>
              {texts.marked({
                name: name(member),
                what: texts.marks[kind],
                n: all.length,
                from: formatLogTime(report, all[0]?.at ?? 0),
                to: formatLogTime(report, all.at(-1)?.at ?? 0),
              })}
            </li>
          )),
        )}
      </ul>
    </details>
  )
}
