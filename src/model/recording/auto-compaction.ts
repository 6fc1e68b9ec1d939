import { ok, err, type Result } from '../../base/result.ts'
import type { SimMicros } from '../position.ts'

export const AUTO_COMPACTION_MODES = ['periodic', 'revision'] as const
export type AutoCompactionMode = (typeof AUTO_COMPACTION_MODES)[number]

/** The combined effect of `--auto-compaction-mode` and `--auto-compaction-retention`. Null disables auto-compaction. */
export type AutoCompaction =
  | { readonly mode: 'periodic'; readonly period: SimMicros }
  | { readonly mode: 'revision'; readonly keep: number }
  | null

const HOUR_MICROS = 3_600_000_000
const UNIT_MICROS: Readonly<Record<string, number>> = {
  h: HOUR_MICROS,
  m: 60_000_000,
  s: 1_000_000,
  ms: 1000,
  us: 1,
}
const MAX_PERIOD_MICROS = 10_000 * HOUR_MICROS

/**
 * Parses the auto-compaction flags as etcd does: a plain number means hours or revisions, and anything else is a Go
 * duration such as `1h30m`.
 */
export function parseAutoCompaction(mode: AutoCompactionMode, retention: string): Result<AutoCompaction> {
  if (/^\d{1,12}$/.test(retention)) {
    const number = Number(retention)
    if (number === 0) return ok(null)
    if (mode === 'revision') return ok({ mode, keep: number })
    return inBounds(number * HOUR_MICROS, retention)
  }
  const parts = [...retention.matchAll(/(\d+(?:\.\d+)?)(h|ms|us|m|s)/gy)]
  if (parts.length === 0 || parts.map(([part]) => part).join('') !== retention) {
    const problem = /^[-+]?\d+(\.\d*)?$/.test(retention) ? 'missing unit in' : 'invalid'
    return err(`error parsing CompactionRetention: time: ${problem} duration "${retention}"`)
  }
  if (mode === 'revision') return err('a retention in revisions must be an integer')
  return inBounds(
    parts.reduce((sum, [, number, unit = '']) => sum + Number(number) * (UNIT_MICROS[unit] ?? 0), 0),
    retention,
  )
}

function inBounds(period: number, text: string): Result<AutoCompaction> {
  return period > 0 && period <= MAX_PERIOD_MICROS
    ? ok({ mode: 'periodic', period: Math.round(period) })
    : err(`"${text}" is not a valid compaction period`)
}
