import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import { FAILED_CODES } from './alert-rules.ts'
import { quantile, type Histogram } from './histogram.ts'
import type { ProcessMetrics } from './process-metrics.ts'
import type { Scrape } from './scrapes.ts'

/**
 * What a dashboard asks first. `leader`: 0 for none, 1 for another, 2 for itself; `writes` (those that were done), `failed`, `sends`: a second; `puts`, `fsync`:
 * the 99th percentile in seconds; `size`: the backend's bytes.
 */
export type ChartId = 'leader' | 'writes' | 'failed' | 'puts' | 'fsync' | 'sends' | 'size'

/** A value over time, one a column; null: nobody was there to tell it, or there was nothing to measure. */
export interface Series {
  /** null: of the whole cluster. */
  readonly member: Name | null
  /** Of the way to that member. */
  readonly peer?: Name
  readonly values: readonly (number | null)[]
}

export interface ChartData {
  /** Where each column ends; it begins where the one before it does. */
  readonly ends: readonly SimMicros[]
  /** Of ways to peers only those on which something failed. */
  readonly lines: Readonly<Record<ChartId, readonly Series[]>>
}

/** Of a process now, and as it was a column before; null when it has begun since. */
type Measure = (now: ProcessMetrics, before: ProcessMetrics | null, seconds: number) => number | null

/** The whole run in at most so many columns of equal width; only the last may be narrower. */
export function chartsOf(scrapes: readonly Scrape[], columns: number): ChartData {
  const width = Math.ceil(scrapes.length / columns)
  const chosen = scrapes.filter((_, i) => (i + 1) % width === 0 || i === scrapes.length - 1)
  const members = [...new Set(chosen.flatMap(({ readings }) => [...readings.keys()]))]
  const valuesOf = (member: Name, measure: Measure): Series['values'] =>
    chosen.map(({ at, readings }, i) => {
      const now = readings.get(member)
      if (now == null) return null
      const last = chosen[i - 1]
      const before = last?.readings.get(member)
      return measure(
        now,
        before?.startedAt === now.startedAt ? before : null,
        (at - (last?.at ?? 0)) / 1_000_000,
      )
    })
  const byMember = (measure: Measure): readonly Series[] =>
    members.map((member) => ({ member, values: valuesOf(member, measure) }))
  return {
    ends: chosen.map(({ at }) => at),
    lines: {
      leader: members.map((member) => ({
        member,
        values: valuesOf(member, ({ lead }) => (lead === null ? 0 : lead === member ? 2 : 1)),
      })),
      writes: [{ member: null, values: sumOf(byMember(perSecond(writes))) }],
      failed: [{ member: null, values: sumOf(byMember(perSecond(failedCalls))) }],
      puts: byMember(slowest(({ calls }) => calls.get('Put')?.took)),
      fsync: byMember(slowest(({ walFsync }) => walFsync)),
      sends: members
        .flatMap((member) =>
          members.map((peer) => ({
            member,
            peer,
            values: valuesOf(
              member,
              perSecond(({ peers }) => peers.get(peer)?.sentFailures ?? 0),
            ),
          })),
        )
        .filter(hasFailed),
      size: byMember(({ db }) => db.total),
    },
  }
}

function hasFailed({ values }: Series): boolean {
  return values.some((value) => value !== null && value > 0)
}

function perSecond(of: (process: ProcessMetrics) => number): Measure {
  return (now, before, seconds) => (of(now) - (before === null ? 0 : of(before))) / seconds
}

function slowest(of: (process: ProcessMetrics) => Histogram | undefined): Measure {
  return (now, before) => {
    const all = of(now)
    const old = before === null ? undefined : of(before)
    return all === undefined
      ? null
      : quantile(
          0.99,
          all.bounds,
          all.counts.map((n, i) => n - (old?.counts[i] ?? 0)),
        )
  }
}

function failedCalls({ calls }: ProcessMetrics): number {
  let failed = 0
  for (const { codes } of calls.values()) for (const code of FAILED_CODES) failed += codes.get(code) ?? 0
  return failed
}

function writes({ calls }: ProcessMetrics): number {
  let done = 0
  for (const method of ['Put', 'DeleteRange', 'Txn'] as const) done += calls.get(method)?.codes.get('OK') ?? 0
  return done
}

/** null where nobody answers. */
function sumOf(lines: readonly Series[]): Series['values'] {
  return (lines[0]?.values ?? []).map((_, i) =>
    lines.reduce<number | null>((sum, { values }) => {
      const value = values[i] ?? null
      return value === null ? sum : (sum ?? 0) + value
    }, null),
  )
}
