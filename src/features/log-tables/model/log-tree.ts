import { defined } from '../../../base/assert.ts'
import type { LogTable } from '../../../model/raft-logs/table.ts'

/** A set of `LogNode`s, as the union of their `bit`s. */
export type LogSet = bigint

/**
 * A log that a server may have had on the way to a table. A *visible* log is a prefix of one in the table. A *transient*
 * node stands for all logs that leave the table's after `anchor` and end in a term of `period`. Their last entries must
 * be overwritten later.
 */
export interface LogNode {
  readonly bit: LogSet
  /** The terms of the longest visible prefix. */
  readonly anchor: readonly number[]
  readonly isTransient: boolean
  /** The position in `LogTree.periods` of the last entry's term, or -1 for the empty log. */
  readonly period: number
  /** The logs that a leader with this one can replicate, including itself. */
  prefixes: readonly LogNode[]
  /** The logs that certainly start with this one. */
  extensions: LogSet
  /** The logs whose owners may vote for a candidate with this one. */
  electorate: LogSet
}

/** A term that has entries in the table, or a run of terms that have none. The last period never ends. */
interface Period {
  readonly first: number
  readonly last: number
  /** The log of the term's leader when it was elected, and after its last visible entry. Null for a run without entries. */
  readonly visible: { readonly from: LogNode; readonly to: LogNode } | null
}

export interface LogTree {
  readonly nodes: readonly LogNode[]
  readonly empty: LogNode
  readonly periods: readonly Period[]
  /** Each row's log. */
  readonly targets: readonly LogNode[]
  /** Returns the log that results if a leader with `log` appends entries that the table does not have. */
  readonly transientAfter: (log: LogNode, period: number) => LogNode
}

/** Every `LogSet` has a bit for each node, so the tree's memory grows with the square of its size. */
const MAX_NODES = 5000

/**
 * Builds the finite set of logs that the search works with. Where a transient node is imprecise, it allows more than Raft
 * does, so a table that the search cannot reach is impossible. The table must satisfy `findLogViolation`. Returns null
 * if there would be more than `MAX_NODES` logs.
 */
export function buildLogTree(table: LogTable): LogTree | null {
  const terms = [...new Set(table.flatMap((row) => row.terms))].sort((a, b) => a - b)
  const spans = [...terms, Infinity].flatMap((term, i) => [
    ...(term > (terms[i - 1] ?? 0) + 1 ? [{ first: (terms[i - 1] ?? 0) + 1, last: term - 1 }] : []),
    ...(term === Infinity ? [] : [{ first: term, last: term }]),
  ])
  const byKey = new Map<string, LogNode>()
  const keyOf = (anchor: readonly number[], transientPeriod = -1): string =>
    `${anchor.join()}/${transientPeriod}`
  const add = (anchor: readonly number[], period: number, isTransient: boolean): LogNode => {
    const key = keyOf(anchor, isTransient ? period : -1)
    const bit = 1n << BigInt(byKey.size)
    const node = byKey.get(key) ?? {
      bit,
      anchor,
      isTransient,
      period,
      prefixes: [],
      extensions: 0n,
      electorate: 0n,
    }
    byKey.set(key, node)
    return node
  }
  const addVisible = (log: readonly number[]): LogNode =>
    add(
      log,
      spans.findIndex(({ first }) => first === log.at(-1)),
      false,
    )
  const pathTo = (log: readonly number[]): readonly LogNode[] =>
    log.map((_, i) => addVisible(log.slice(0, i + 1)))

  const empty = addVisible([])
  for (const row of table) pathTo(row.terms)
  const visible = [...byKey.values()]
  const periods = spans.map((span, period): Period => {
    const own = visible
      .filter((node) => node.period === period)
      .sort((a, b) => a.anchor.length - b.anchor.length)
    const [first, to] = [own[0], own.at(-1)]
    const anchors = to === undefined ? visible.filter((node) => node.period < period) : [to]
    if (byKey.size <= MAX_NODES) for (const { anchor } of anchors) add(anchor, period, true)
    return { ...span, visible: first && to ? { from: addVisible(first.anchor.slice(0, -1)), to } : null }
  })
  if (byKey.size > MAX_NODES) return null

  const nodes = [...byKey.values()]
  const lengthOf = ({ anchor, isTransient }: LogNode): number => anchor.length + Number(isTransient)
  const byPeriod = periods.map((_, period) => nodes.filter((node) => node.period === period))
  const earlier = periods.map((_, period) => toLogSet(nodes.filter((node) => node.period < period)))
  for (const node of nodes) {
    const { anchor, isTransient, period } = node
    const path = pathTo(anchor)
    const transients = isTransient
      ? periods.slice(0, period + 1).flatMap((_, one) => byKey.get(keyOf(anchor, one)) ?? [])
      : []
    node.prefixes = [...path, ...transients]
    for (const prefix of [empty, ...path, node]) prefix.extensions |= node.bit
    const peers = (byPeriod[period] ?? [empty]).filter(
      (other) => periods[period]?.visible == null || lengthOf(other) <= lengthOf(node),
    )
    node.electorate = (earlier[period] ?? 0n) | toLogSet(peers)
  }
  return {
    nodes,
    empty,
    periods,
    targets: table.map((row) => addVisible(row.terms)),
    transientAfter: ({ anchor }, period) =>
      defined(byKey.get(keyOf(anchor, period)), 'a leader’s log is older than its term'),
  }
}

function toLogSet(nodes: readonly LogNode[]): LogSet {
  return nodes.reduce((set, { bit }) => set | bit, 0n)
}
