import { completeHistory, type LogHistory, type PlannedTerm } from './history.ts'
import { buildLogTree, type LogNode, type LogSet, type LogTree } from './log-tree.ts'
import { commonPrefixLength, majorityOf, type LogTable } from '../../../model/raft-logs/table.ts'

/**
 * Searches for a history that ends in a table's logs. See `README.md` for why it is sound.
 *
 * It branches only on elections. A state holds, for each server, the set of logs that it may have by now, so the choice of
 * what was replicated to whom is put off until a vote or the table forces it.
 */

export type SearchResult =
  | { readonly kind: 'found'; readonly history: LogHistory }
  /** `term` is the first one in the table that no history gets through, or null if only the ending fails. */
  | { readonly kind: 'exhausted'; readonly term: number | null }
  | { readonly kind: 'gave-up' }

/** The limits of one pass: how many elections leave no entry in the table, and whether entries may be overwritten. */
interface Pass {
  readonly extraTerms: number
  readonly hasTransients: boolean
}

/** Simple histories are tried first. Only the last pass can prove that there is none. */
const PASSES: readonly Pass[] = [
  ...[0, 1, 2].map((extraTerms) => ({ extraTerms, hasTransients: false })),
  ...[1, 2, 3, Infinity].map((extraTerms) => ({ extraTerms, hasTransients: true })),
]

/** The work that one pass may do, in set operations. It is counted rather than timed, so the result is deterministic. */
const MAX_WORK = { bounded: 1_500_000, last: 12_000_000 }
/** The last pass gives up on histories with more terms than this, which would overflow the stack. */
const MAX_DEPTH = 1500

export function searchHistory(table: LogTable): SearchResult {
  const tree = buildLogTree(table)
  if (tree === null) return { kind: 'gave-up' }
  for (const pass of PASSES) {
    const result = new HistorySearch(table, tree, pass).run()
    if (result.kind !== 'gave-up') return result
  }
  return { kind: 'gave-up' }
}

interface SearchState {
  /** The logs that each server may have. */
  readonly sets: readonly LogSet[]
  /** The next term, and how many more elections may leave no entry. */
  readonly term: number
  readonly extraTerms: number
}

interface Election {
  readonly leader: number
  readonly voters: readonly number[]
  /** The leader's log before and after it appends. */
  readonly from: LogNode
  readonly to: LogNode
  readonly sets: readonly LogSet[]
}

class HistorySearch {
  private readonly table: LogTable
  private readonly tree: LogTree
  private readonly pass: Pass
  private work = 0
  /** False once a limit or an imprecise node may have hidden a history. */
  private isComplete: boolean
  private furthestPeriod = 0
  private readonly plan: PlannedTerm[] = []
  /** The states visited in each period. */
  private readonly seen: SearchState[][]
  /** For each period, the logs that exist by its end and that are still needed afterward. */
  private readonly needed: readonly (readonly LogNode[])[]

  constructor(table: LogTable, tree: LogTree, pass: Pass) {
    this.table = table
    this.tree = tree
    this.pass = pass
    const { periods, targets } = tree
    this.isComplete = pass.hasTransients
    this.seen = periods.map(() => [])
    this.needed = periods.map((_, period) => {
      const starts = periods.slice(period + 1).flatMap(({ visible }) => visible?.from ?? [])
      return [...new Set([...targets, ...starts])].filter((log) => log.period <= period)
    })
  }

  run(): SearchResult {
    const { empty, targets, periods } = this.tree
    const history = this.visit(0, {
      sets: targets.map(() => empty.bit),
      term: 1,
      extraTerms: this.pass.extraTerms,
    })
    if (history !== null) return { kind: 'found', history }
    const stuck = periods[this.furthestPeriod]
    return this.isComplete
      ? { kind: 'exhausted', term: stuck?.visible == null ? null : stuck.first }
      : { kind: 'gave-up' }
  }

  private visit(period: number, state: SearchState): LogHistory | null {
    const { periods, targets } = this.tree
    const current = periods[period]
    if (current === undefined || this.isOverLimit() || this.isSubsumed(period, state)) return null
    this.furthestPeriod = Math.max(this.furthestPeriod, period)
    const { sets, term, extraTerms } = state
    const next = { term: current.last + 1 }
    if (current.visible !== null) {
      const { from, to } = current.visible
      const ends = this.pass.hasTransients ? [to, this.tree.transientAfter(to, period)] : [to]
      const elections = ends.flatMap((end) => this.listElections(period, sets, from, end))
      return this.tryEach(elections, term, (after) =>
        this.visit(period + 1, { ...state, ...next, sets: after }),
      )
    }

    let history: LogHistory | null = null
    if (period + 1 < periods.length) history = this.visit(period + 1, { ...state, ...next })
    else if (targets.every(({ bit }, i) => ((sets[i] ?? 0n) & bit) !== 0n)) {
      history = completeHistory(this.table, this.plan)
      this.isComplete = false
    }
    if (history !== null || term > current.last) return history
    if (extraTerms === 0) {
      this.isComplete = false
      return null
    }
    const held = sets.reduce((all, set) => all | set)
    const elections = this.tree.nodes
      .filter(({ bit }) => (held & bit) !== 0n)
      .flatMap((from) => {
        const ends = new Set([from, this.pass.hasTransients ? this.tree.transientAfter(from, period) : from])
        return [...ends].flatMap((end) => this.listElections(period, sets, from, end))
      })
    return this.tryEach(elections, term, (after) =>
      this.visit(period, { sets: after, term: term + 1, extraTerms: extraTerms - 1 }),
    )
  }

  /** Continues with each election, starting with those that keep the most servers' final logs within reach. */
  private tryEach(
    elections: readonly Election[],
    term: number,
    proceed: (sets: readonly LogSet[]) => LogHistory | null,
  ): LogHistory | null {
    const ranked = elections.map((election) => ({ election, score: this.scoreOf(election) }))
    for (const { election } of ranked.sort((a, b) => b.score - a.score)) {
      const { leader, voters, from, to, sets } = election
      const appends = to.anchor.length - from.anchor.length + Number(to.isTransient)
      this.plan.push({ term, leader, voters, appends, isLeaderLog: (log) => this.isInstance(log, from) })
      const history = proceed(sets)
      this.plan.pop()
      if (history !== null || this.isOverLimit()) return history
    }
    return null
  }

  private scoreOf({ sets, leader, to }: Election): number {
    const { targets } = this.tree
    this.work += sets.length
    const inReach = targets.filter(({ bit }, i) => ((sets[i] ?? 0n) & bit) !== 0n).length
    const keepsLog = ((targets[leader]?.bit ?? 0n) & to.extensions) !== 0n
    return 4 * inReach + 2 * Number(keepsLog) - Number(to.isTransient)
  }

  /** Lists the ways in which a server with log `from` is elected, extends it to `to`, and offers that to everyone. */
  private listElections(
    period: number,
    sets: readonly LogSet[],
    from: LogNode,
    to: LogNode,
  ): readonly Election[] {
    if (this.isOverLimit() || sets.every((set) => (set & from.bit) === 0n)) return []
    const receive = (set: LogSet): LogSet =>
      to.prefixes.reduce((all, { bit, extensions }) => ((set & ~extensions) === 0n ? all : all | bit), set)
    const abstaining = sets.map(receive)
    const voting = sets.map((set) => receive(set & from.electorate))
    this.work += 2 * sets.length * (1 + to.prefixes.length)
    const elections: Election[] = []
    for (const [leader, own] of sets.entries()) {
      if ((own & from.bit) === 0n || this.hasEarlierTwin(sets, leader)) continue
      const able = [...sets.keys()].filter((i) => i !== leader && voting[i] !== 0n)
      // A vote that rules out none of the voter's logs is always worth taking.
      const free = able.filter((i) => voting[i] === abstaining[i]).slice(0, majorityOf(this.table) - 1)
      const costly = able.filter((i) => voting[i] !== abstaining[i])
      for (const chosen of combinations(costly, majorityOf(this.table) - 1 - free.length)) {
        const after = abstaining.map((set, i) =>
          i === leader ? to.bit : chosen.includes(i) ? (voting[i] ?? 0n) : set,
        )
        if (this.isViable(period, after))
          elections.push({ leader, voters: [...free, ...chosen], from, to, sets: after })
      }
    }
    return elections
  }

  /** Returns whether an earlier server is interchangeable with this one. */
  private hasEarlierTwin(sets: readonly LogSet[], server: number): boolean {
    const { targets } = this.tree
    return sets.some((set, i) => i < server && set === sets[server] && targets[i] === targets[server])
  }

  /** Returns false if a needed log is gone from every server, or a log that must stay empty cannot be. */
  private isViable(period: number, sets: readonly LogSet[]): boolean {
    const { empty, targets } = this.tree
    const needed = this.needed[period] ?? []
    const held = sets.reduce((all, set) => all | set)
    this.work += sets.length + needed.length
    return (
      needed.every((log) => (held & (log === empty ? log.bit : log.extensions)) !== 0n) &&
      targets.every((log, i) => log !== empty || ((sets[i] ?? 0n) & log.bit) !== 0n)
    )
  }

  /** Records a state, unless an earlier one allowed everything that it does. */
  private isSubsumed(period: number, state: SearchState): boolean {
    const seen = this.seen[period] ?? []
    const isEndless = this.tree.periods[period]?.last === Infinity
    const covers = (a: SearchState, b: SearchState): boolean =>
      (isEndless || a.term <= b.term) &&
      a.extraTerms >= b.extraTerms &&
      b.sets.every((set, i) => (set & (a.sets[i] ?? 0n)) === set)
    this.work += seen.length
    if (seen.findLast((earlier) => covers(earlier, state)) !== undefined) return true
    this.work += seen.length
    this.seen[period] = [...seen.filter((earlier) => !covers(state, earlier)), state]
    return false
  }

  private isOverLimit(): boolean {
    const isOver =
      this.work > MAX_WORK[this.pass.extraTerms === Infinity ? 'last' : 'bounded'] ||
      this.plan.length > MAX_DEPTH
    if (isOver) this.isComplete = false
    return isOver
  }

  /** Returns whether `node` stands for this log. */
  private isInstance(log: readonly number[], { anchor, isTransient, period }: LogNode): boolean {
    if (!isTransient) return log.join() === anchor.join()
    const { first = 0, last = 0 } = this.tree.periods[period] ?? {}
    const term = log.at(-1) ?? 0
    const visibleLength = Math.max(...this.table.map(({ terms }) => commonPrefixLength(log, terms)))
    const isAnchored = visibleLength === anchor.length && commonPrefixLength(anchor, log) === anchor.length
    return isAnchored && log.length > anchor.length && term >= first && term <= last
  }
}

/** Returns every choice of `count` items, in order. */
function combinations(items: readonly number[], count: number): readonly (readonly number[])[] {
  if (count === 0) return [[]]
  return items.flatMap((item, i) =>
    combinations(items.slice(i + 1), count - 1).map((rest) => [item, ...rest]),
  )
}
