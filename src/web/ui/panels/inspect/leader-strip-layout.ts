import { extent, utcFormat } from 'd3'

import type { LogEvidence, ServerLogReport } from '../../../../model/server-logs/log-report.ts'

/** A start and an end, in ms since the epoch. */
export type TimeRange = readonly [from: number, to: number]

const MAX_LANES = 9
const MIN_INCIDENT_MARGIN_MS = 20_000
/** The incident gets a range of its own if the whole log is at least this many times longer. */
const MIN_ZOOM = 4
/** A member may still log warnings this long after it was told to stop. */
const SHUTDOWN_MS = 10_000
const DAY_MS = 86_400_000

/**
 * Returns the time ranges that the strip can show, or null if the lines have no times. `incident` surrounds the
 * evidence, and is null if it would look much like the whole log.
 */
export function findStripRanges(
  report: ServerLogReport,
): { readonly whole: TimeRange; readonly incident: TimeRange | null } | null {
  const { from, to, evidence, diagnosis } = report
  if (from === null || to === null || from === to) return null
  const [first, last] = extent([...evidence, diagnosis], ({ at }) => at)
  if (first === undefined) return { whole: [from, to], incident: null }
  const margin = Math.max(MIN_INCIDENT_MARGIN_MS, (last - first) / 2)
  const incident = [Math.max(from, first - margin), Math.min(to, last + margin)] as const
  const length = incident[1] - incident[0]
  return { whole: [from, to], incident: length > 0 && length * MIN_ZOOM <= to - from ? incident : null }
}

/** Returns the IDs of the members that get a lane, sorted by name. Null is the lane of lines with an unknown author. */
export function listLanes(report: ServerLogReport): readonly (string | null)[] {
  const { evidence, marks, terms, members } = report
  const byRelevance = new Set([
    ...evidence.map(({ member }) => member),
    ...members.filter(({ hasLog }) => hasLog).map(({ id }) => id),
    ...terms.map(({ leader }) => leader).toReversed(),
    ...marks.map(({ member }) => member),
    ...members.map(({ id }) => id),
  ])
  const name = (id: string | null): string => (id === null ? '' : logMemberName(report, id))
  return [...byRelevance].slice(0, MAX_LANES).toSorted((a, b) => name(a).localeCompare(name(b)))
}

/** Returns a member's name, or its ID if the name is unknown or shared, as after a member was replaced. */
export function logMemberName({ members }: ServerLogReport, id: string): string {
  const name = members.find((member) => member.id === id)?.name ?? id
  return members.some((other) => other.id !== id && other.name === name) ? id : name
}

/** Returns the names of the members that a line of evidence mentions by ID, except the one that wrote it. */
export function listMentionedMembers(
  report: ServerLogReport,
  { text, member }: Pick<LogEvidence, 'text' | 'member'>,
): string[] {
  const words = new Set(text.split(/\W+/))
  return report.members
    .filter(({ id }) => id !== member && words.has(id) && logMemberName(report, id) !== id)
    .map(({ id }) => logMemberName(report, id))
}

/**
 * Returns the spans in which a member was not running, in order. The last ends at infinity if it never started again.
 * A stop with no start before the member's later lines proves no span, because the log has a gap there.
 */
export function listDowntimes({ marks }: Pick<ServerLogReport, 'marks'>, id: string | null): TimeRange[] {
  const own = marks.filter(({ member }) => member === id)
  return own.flatMap(({ kind, at }, i): TimeRange[] => {
    if (kind !== 'stop') return []
    const next = own.find((one, j) => j > i && (one.kind === 'start' || one.at > at + SHUTDOWN_MS))
    return next === undefined || next.kind === 'start' ? [[at, next?.at ?? Infinity]] : []
  })
}

/** Formats a time in UTC, with the month and day if the log spans more than one date. */
export function formatLogTime({ from, to }: ServerLogReport, at: number): string {
  const isOneDay = Math.floor((from ?? 0) / DAY_MS) === Math.floor((to ?? 0) / DAY_MS)
  return utcFormat(isOneDay ? '%H:%M:%S.%L' : '%m-%d %H:%M:%S')(new Date(at))
}

/** Returns a format for the axis labels that is precise enough to tell ticks `step` ms apart. */
export function pickTickFormat(step: number): (date: Date) => string {
  if (step >= DAY_MS) return utcFormat('%m-%d')
  return utcFormat(step >= 60_000 ? '%H:%M' : step >= 1000 ? '%H:%M:%S' : '%H:%M:%S.%L')
}

/** Moves ascending positions at least `gap` apart, keeping their order and keeping them at or below `max`. */
export function spreadPositions(positions: readonly number[], gap: number, max: number): readonly number[] {
  let previous = -Infinity
  return positions.map((position, i) => {
    previous = Math.min(Math.max(position, previous + gap), max - (positions.length - 1 - i) * gap)
    return previous
  })
}
