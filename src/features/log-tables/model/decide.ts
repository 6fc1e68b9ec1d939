import type { LogHistory } from './history.ts'
import { searchHistory } from './search.ts'
import { commonPrefixLength, compareLogs, majorityOf, type LogTable } from '../../../model/raft-logs/table.ts'

/** An entry in a table. `index` counts from 1. */
interface LogCell {
  readonly name: string
  readonly index: number
  readonly term: number
}

/** The property of Raft that a table violates, with the entries that show it. */
export type LogViolation =
  /** Within one log, the second entry has a lower term than the first. */
  | { readonly property: 'rising-terms'; readonly cells: readonly [LogCell, LogCell] }
  /** The first two entries have the same index and term, yet the last two, which precede them, differ (paper §5.3). */
  | { readonly property: 'log-matching'; readonly cells: readonly [LogCell, LogCell, LogCell, LogCell] }
  /** Both are the first entry of the same term in their logs, at different indexes, so that term had two leaders (§5.2). */
  | { readonly property: 'election-safety'; readonly cells: readonly [LogCell, LogCell] }
  /**
   * No sequence of elections gives these logs (§5.4.1). Nobody can have been the leader of `term`, whose entries are
   * `cells`. If it is null, every term can have a leader, but the logs cannot all end as they do.
   */
  | {
      readonly property: 'election-restriction'
      readonly term: number | null
      readonly cells: readonly LogCell[]
    }

/** `possible` is null if the search reached its bounds without a history or a proof that there is none. */
export type LogTableVerdict =
  | { readonly possible: true; readonly history: LogHistory }
  | { readonly possible: false; readonly violation: LogViolation }
  | { readonly possible: null }

/**
 * Decides whether the paper's Raft can produce a table's logs: with fixed membership, no mandatory no-op, and appends of
 * any length. Only the logs count, not who is down, `currentTerm` or `commitIndex`. Deterministic; takes up to a few seconds.
 */
export function decideLogTable(table: LogTable): LogTableVerdict {
  const violation = findLogViolation(table)
  if (violation !== null) return { possible: false, violation }
  const blocked = findBlockedTerm(table)
  const result = blocked === null ? searchHistory(table) : ({ kind: 'exhausted', term: blocked } as const)
  if (result.kind === 'found') return { possible: true, history: result.history }
  if (result.kind === 'gave-up') return { possible: null }
  const { term } = result
  const cells = table.flatMap(({ name, terms }) =>
    terms.flatMap((one, i) => (one === term ? { name, index: i + 1, term } : [])),
  )
  return { possible: false, violation: { property: 'election-restriction', term, cells } }
}

/**
 * Returns a term whose leader cannot have had enough votes, or null. Entries are only ever copied, so at its election each
 * branch of older entries was on some server, and different branches on different servers. Those with a more up-to-date
 * branch refused. This settles most impossible tables without a search.
 */
function findBlockedTerm(table: LogTable): number | null {
  const terms = [...new Set(table.flatMap((row) => row.terms))].sort((a, b) => a - b)
  const isBlocked = (term: number): boolean => {
    const older = table.map((row) => row.terms.filter((one) => one < term))
    const own = older[table.findIndex((row) => row.terms.includes(term))] ?? []
    const isTip = (log: readonly number[]): boolean =>
      older.every((other) => other.length <= log.length || commonPrefixLength(log, other) < log.length)
    const rejecting = new Set(older.filter((log) => isTip(log) && compareLogs(log, own) > 0).map(String))
    return table.length - rejecting.size < majorityOf(table)
  }
  return terms.find(isBlocked) ?? null
}

/** Returns a violation that shows in one log or in a pair of logs, or null. */
export function findLogViolation(table: LogTable): LogViolation | null {
  const cell = ({ name, terms }: LogTable[number], i: number): LogCell => ({
    name,
    index: i + 1,
    term: terms[i] ?? 0,
  })
  for (const row of table) {
    const i = row.terms.findIndex((term, at) => term < (row.terms[at - 1] ?? 0))
    if (i >= 0) return { property: 'rising-terms', cells: [cell(row, i - 1), cell(row, i)] }
  }
  const pairs = table.flatMap((a, i) => table.slice(i + 1).map((b) => [a, b] as const))
  for (const [a, b] of pairs) {
    const common = commonPrefixLength(a.terms, b.terms)
    const i = a.terms.findIndex((term, at) => at > common && term === b.terms[at])
    if (i >= 0)
      return { property: 'log-matching', cells: [cell(a, i), cell(b, i), cell(a, common), cell(b, common)] }
  }
  for (const [a, b] of pairs) {
    const term = a.terms.find((one) => b.terms.includes(one) && a.terms.indexOf(one) !== b.terms.indexOf(one))
    if (term !== undefined)
      return {
        property: 'election-safety',
        cells: [cell(a, a.terms.indexOf(term)), cell(b, b.terms.indexOf(term))],
      }
  }
  return null
}

/** Explains a verdict in English. */
export function formatVerdict(verdict: LogTableVerdict): string {
  if (verdict.possible === null)
    return 'Undecided: the search reached its limit without finding a history or ruling one out.'
  if (!verdict.possible) return formatViolation(verdict.violation)
  const leaders = verdict.history.map(({ leader, term }) => `${leader} leads term ${term}`)
  return leaders.length === 0 ? 'Every log starts empty.' : `These logs result if ${leaders.join(', ')}.`
}

function formatViolation(violation: LogViolation): string {
  switch (violation.property) {
    case 'rising-terms': {
      const [before, after] = violation.cells
      return `Terms never decrease within a log, but ${after.name} has term ${after.term} at index ${after.index}, after term ${before.term}.`
    }
    case 'log-matching': {
      const [a, b, earlier] = violation.cells
      return `Log Matching: ${a.name} and ${b.name} both have term ${a.term} at index ${a.index}, so they must agree on all earlier entries, but they differ at index ${earlier.index}.`
    }
    case 'election-safety': {
      const [a, b] = violation.cells
      return `Election Safety: term ${a.term} has only one leader, but its entries start at index ${a.index} on ${a.name} and at index ${b.index} on ${b.name}.`
    }
    case 'election-restriction':
      return violation.term === null
        ? 'Election restriction: every sequence of leaders that a majority could elect leaves some server with a different log.'
        : `Election restriction: after the earlier terms, the leader of term ${violation.term} cannot get a majority of votes with the log that it must have had.`
  }
}
