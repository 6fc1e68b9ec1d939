import {
  commonPrefixLength,
  compareLogs,
  currentTermOf,
  logAfterAppend,
  majorityOf,
  type LogRow,
  type LogTable,
} from './table.ts'

/** The last entry of a log. Both fields are 0 for an empty log. */
export interface LogEnd {
  readonly index: number
  readonly term: number
}

export interface PredictedVote {
  readonly voter: string
  readonly isGranted: boolean
  /**
   * The deciding factor: the candidate votes for itself, the voter is already in a later term, the last terms differ, or else
   * the lengths, which may be equal.
   */
  readonly decidedBy: 'self' | 'current-term' | 'last-term' | 'length'
  readonly voterEnd: LogEnd
}

export interface PredictedElection {
  readonly candidate: string
  /** The term that the candidate starts. */
  readonly term: number
  readonly end: LogEnd
  /** One for each running server, in table order. */
  readonly votes: readonly PredictedVote[]
  /** Whether the granted votes are a majority of all servers, including those that are down. */
  readonly wins: boolean
}

/** Returns, for each running server, what happens if it alone starts an election now (paper §5.2 and §5.4.1). */
export function predictElections(table: LogTable): readonly PredictedElection[] {
  const running = table.filter(({ isDown }) => !isDown)
  return running.map((candidate) => {
    const term = currentTermOf(table, candidate) + 1
    const end = endOf(candidate)
    const votes = running.map((voter): PredictedVote => {
      const vote = { voter: voter.name, voterEnd: endOf(voter) }
      if (voter === candidate) return { ...vote, isGranted: true, decidedBy: 'self' }
      if (currentTermOf(table, voter) > term) return { ...vote, isGranted: false, decidedBy: 'current-term' }
      const isGranted = compareLogs(candidate.terms, voter.terms) >= 0
      return { ...vote, isGranted, decidedBy: vote.voterEnd.term === end.term ? 'length' : 'last-term' }
    })
    const wins = votes.filter(({ isGranted }) => isGranted).length >= majorityOf(table)
    return { candidate: candidate.name, term, end, votes, wins }
  })
}

function endOf({ terms }: LogRow): LogEnd {
  return { index: terms.length, term: terms.at(-1) ?? 0 }
}

/**
 * Returns the servers that could become leader with the log that they have now, once all are running. That includes
 * a server that can win only after an earlier leader has truncated some voters' logs.
 */
function listFutureLeaders(table: LogTable): readonly LogRow[] {
  /** For each server, the logs that the leaders found so far can leave it with, by their text. */
  const reachable = table.map(({ terms }) => new Map([[terms.join(), terms]]))
  const canVote = (voter: number, { terms }: LogRow): boolean =>
    [...(reachable[voter]?.values() ?? [])].some((log) => compareLogs(terms, log) >= 0)
  let leaders: readonly LogRow[] = []
  for (;;) {
    const found = table.filter((row) => table.filter((_, i) => canVote(i, row)).length >= majorityOf(table))
    if (found.length === leaders.length) return leaders
    leaders = found
    // The first conflicting entry leaves the oldest log. Iterating a map also visits what is added to it meanwhile.
    for (const logs of reachable)
      for (const log of logs.values())
        for (const { terms } of leaders) {
          const common = commonPrefixLength(terms, log)
          if (common === log.length) continue
          const after = logAfterAppend(log, terms.slice(0, common + 1))
          if (!logs.has(after.join())) logs.set(after.join(), after)
        }
  }
}

/** Returns the terms of the entries, from index 1, that every possible future leader has, so that they are never lost. */
export function listSafeEntries(table: LogTable): readonly number[] {
  return listFutureLeaders(table)
    .map(({ terms }) => terms)
    .reduce((safe, terms) => safe.slice(0, commonPrefixLength(safe, terms)))
}

/** How a leader changes one log. Entries after index `keeps` are replaced with the leader's. */
export interface PredictedRepair {
  readonly name: string
  readonly keeps: number
  readonly loses: number
  readonly gains: number
}

/** Returns what happens to each log, in table order, once `leader` has appended an entry and replicated it (paper §5.3). */
export function predictRepair(table: LogTable, leader: string): readonly PredictedRepair[] {
  const own = table.find(({ name }) => name === leader)?.terms ?? []
  return table.map(({ name, terms }) => {
    const keeps = commonPrefixLength(terms, own)
    return { name, keeps, loses: terms.length - keeps, gains: own.length - keeps }
  })
}
