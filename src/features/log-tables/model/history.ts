import { compareLogs, logAfterAppend, type LogTable } from '../../../model/raft-logs/table.ts'

/** One term in a history of the paper's Raft. Terms in which nobody is elected are left out. */
export interface HistoryTerm {
  readonly term: number
  readonly leader: string
  /** The other servers that vote for the leader. With it, they are a majority. */
  readonly voters: readonly string[]
  /** The number of entries that the leader appends, which may be 0. */
  readonly appends: number
  /** The leader's log after that. */
  readonly log: readonly number[]
  /** The followers whose logs change: each then has exactly the first `length` entries of the leader's. */
  readonly replicates: readonly { readonly to: string; readonly length: number }[]
}

/** A way to get from empty logs to a table, with rising terms. */
export type LogHistory = readonly HistoryTerm[]

/** An election that the search has chosen. Servers are row numbers. */
export interface PlannedTerm {
  readonly term: number
  readonly leader: number
  readonly voters: readonly number[]
  readonly appends: number
  /** Returns whether a log is one that the leader was meant to be elected with. */
  readonly isLeaderLog: (log: readonly number[]) => boolean
}

/** A log that a server may have, with the cheapest way to get it: the length it received in each term, or 0. */
interface Path {
  readonly log: readonly number[]
  readonly received: readonly number[]
}

/**
 * Finds the fewest replications with which these elections end in the table's logs, by applying the paper's rules to real
 * logs. Returns null if there are none, so every history that it returns is valid.
 */
export function completeHistory(table: LogTable, plan: readonly PlannedTerm[]): LogHistory | null {
  let options: readonly (readonly Path[])[] = table.map(() => [{ log: [], received: [] }])
  const logs: (readonly number[])[] = []
  for (const { term, leader, voters, appends, isLeaderLog } of plan) {
    const elected = options[leader]?.findLast(({ log }) => isLeaderLog(log))
    if (elected === undefined) return null
    const log = [...elected.log, ...Array.from({ length: appends }, () => term)]
    logs.push(log)
    options = options.map((paths, i) =>
      i === leader
        ? [{ log, received: [...elected.received, 0] }]
        : replicate(
            paths.filter((path) => !voters.includes(i) || compareLogs(elected.log, path.log) >= 0),
            log,
          ),
    )
  }
  const paths = table.map(({ terms }, i) => options[i]?.find(({ log }) => log.join() === terms.join()))
  if (paths.includes(undefined)) return null
  const nameOf = (i: number): string => table[i]?.name ?? ''
  return plan.map(({ term, leader, voters, appends }, step) => ({
    term,
    leader: nameOf(leader),
    voters: voters.toSorted((a, b) => a - b).map(nameOf),
    appends,
    log: logs[step] ?? [],
    replicates: paths
      .map((path, i) => ({ to: nameOf(i), length: path?.received[step] ?? 0 }))
      .filter(({ length }) => length > 0),
  }))
}

/** Extends each path by every prefix of the leader's log, and keeps the cheapest path to each resulting log. */
function replicate(paths: readonly Path[], leaderLog: readonly number[]): readonly Path[] {
  const costOf = ({ received }: Path): number => received.filter((length) => length > 0).length
  const best = new Map(paths.map(({ log, received }) => [log.join(), { log, received: [...received, 0] }]))
  const byCost = paths.toSorted((a, b) => costOf(a) - costOf(b))
  for (let length = 1; length <= leaderLog.length; length++) {
    const log = leaderLog.slice(0, length)
    const from = byCost.find((path) => logAfterAppend(path.log, log) === log)
    const known = best.get(log.join())
    if (from !== undefined && (known === undefined || costOf(from) + 1 < costOf(known)))
      best.set(log.join(), { log, received: [...from.received, length] })
  }
  return [...best.values()]
}
