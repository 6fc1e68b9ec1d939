import { quorumSize } from '../../../base/quorum.ts'
import type { ParsedMemberDir } from '../../../etcd/datadir/parsed-member.ts'
import type { WalRecordIndex } from '../../../etcd/wal/wal-log.ts'
import type { DataDirComparisonResult } from '../model/protocol.ts'

/**
 * Compares members' logs by entry term, since equal index and term imply the same entry (Log Matching). Entries before
 * a log's first one were committed and compacted, so they count as present. `voters` is the configuration's voter
 * count, or 0 if unknown.
 */
export function compareMemberLogs(
  members: readonly ParsedMemberDir[],
  voters: number,
): DataDirComparisonResult {
  const logs = members.filter(({ wal }) => wal.entries > 0)
  const clusters = new Set(logs.map(({ wal }) => wal.metadata?.clusterId))
  const best = logs.reduce<ParsedMemberDir | null>(
    (leading, one) => (leading === null || isAhead(one, leading) ? one : leading),
    null,
  )
  const ahead = logs.filter((one) => best !== null && !isAhead(best, one)).map(({ dir }) => dir.name)
  const counted = Math.max(voters, members.length)
  const quorum = quorumSize(counted)
  const hashes = new Map<number, Set<number>>()
  for (const { db } of members) {
    if (db?.ok !== true) continue
    const { currentRevision, compactRevision, hashKv } = db.value
    // Hashes are comparable only at the same revision and compaction revision.
    const at = currentRevision * 2 ** 20 + (compactRevision % 2 ** 20)
    hashes.set(at, (hashes.get(at) ?? new Set()).add(hashKv))
  }
  return {
    oneCluster: clusters.size <= 1,
    ahead,
    divergent: clusters.size > 1 ? null : findDivergence(logs),
    voters: counted,
    quorum,
    quorumHolds:
      best === null || logs.length < quorum || clusters.size > 1
        ? null
        : lastIndexOnQuorum(best.wal, logs, quorum),
    hashesDiffer: [...hashes.values()].some(({ size }) => size > 1),
  }
}

function isAhead(one: ParsedMemberDir, other: ParsedMemberDir): boolean {
  const [a, b] = [one.wal, other.wal]
  return a.lastTerm !== b.lastTerm ? a.lastTerm > b.lastTerm : a.lastIndex > b.lastIndex
}

/** Finds the lowest index at which two logs have entries with different terms. */
function findDivergence(logs: readonly ParsedMemberDir[]): DataDirComparisonResult['divergent'] {
  const from = Math.min(...logs.map(({ wal }) => wal.firstIndex))
  const to = Math.max(...logs.map(({ wal }) => wal.lastIndex))
  if (logs.length < 2) return null
  const cursors = logs.map(({ wal }) => new Cursor(wal))
  for (let index = from; index <= to; index++) {
    const terms = cursors.map((cursor) => cursor.termAt(index))
    const known = terms.filter((term) => term !== null)
    if (known.some((term) => term !== known[0])) {
      return { index, terms: logs.map(({ dir }, i) => ({ dir: dir.name, term: terms[i] ?? null })) }
    }
  }
  return null
}

/** Returns the last index of the most up-to-date log that at least `quorum` members have. */
function lastIndexOnQuorum(best: WalRecordIndex, logs: readonly ParsedMemberDir[], quorum: number): number {
  const cursors = logs.map(({ wal }) => ({ cursor: new Cursor(wal), first: wal.firstIndex }))
  let last = 0
  for (let i = 0; i < best.entries; i++) {
    const [index, term] = [best.index(best.entryRow(i)), best.term(best.entryRow(i))]
    const holders = cursors.filter(({ cursor, first }) => index < first || cursor.termAt(index) === term)
    if (holders.length >= quorum) last = index
    else break
  }
  return last
}

/** A forward-only cursor over a log's entries. */
class Cursor {
  private at = 0

  constructor(private readonly wal: WalRecordIndex) {}

  /** Returns the term at `index`, or null if the log has no entry there. */
  termAt(index: number): number | null {
    const { wal } = this
    while (this.at < wal.entries && wal.index(wal.entryRow(this.at)) < index) this.at++
    const row = wal.entryRow(this.at)
    return this.at < wal.entries && wal.index(row) === index ? wal.term(row) : null
  }
}
