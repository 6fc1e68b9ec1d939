import type { ParsedMemberDir } from '../../../etcd/datadir/parsed-member.ts'
import type { WalRecordIndex } from '../../../etcd/wal/wal-log.ts'
import type { ConsistencyCheckResult } from '../model/protocol.ts'

/** Runs consistency checks on one member's WAL, snapshots and db. Returns every failure and the main passing checks. */
export function runDataDirChecks(member: ParsedMemberDir): ConsistencyCheckResult[] {
  const { wal } = member
  return [...(wal.segments.length === 0 ? [] : walChecks(wal)), ...snapChecks(member), ...dbChecks(member)]
}

function walChecks(wal: WalRecordIndex): ConsistencyCheckResult[] {
  const out: ConsistencyCheckResult[] = []
  const { torn, corrupt, files, segments } = wal
  if (corrupt !== null) out.push({ ok: false, kind: 'broken', ...corrupt })
  else out.push({ ok: true, kind: 'crc-chain', records: wal.length, files: files.length })
  if (torn !== null) out.push({ ok: false, kind: 'torn', file: torn.file, offset: torn.offset })
  for (const { name, restIsZero, validBytes } of files) {
    const isReported = name === torn?.file || name === corrupt?.file
    if (!restIsZero && !isReported)
      out.push({ ok: false, kind: 'rest-not-zero', file: name, offset: validBytes })
  }
  for (const [i, { name, seq }] of segments.entries()) {
    const next = segments[i + 1]
    if (next !== undefined && next.seq !== seq + 1)
      out.push({ ok: false, kind: 'missing-segment', after: name })
  }
  const commit = wal.hardState?.commit ?? 0
  const last = Math.max(wal.lastIndex, ...wal.snapshots.map(({ index }) => index))
  out.push({ ok: commit <= last, kind: 'commit', commit, last })
  return out
}

function snapChecks({ wal, snaps }: ParsedMemberDir): ConsistencyCheckResult[] {
  const out: ConsistencyCheckResult[] = []
  for (const { name, error } of snaps) {
    if (error !== null) out.push({ ok: false, kind: 'snapshot-broken', file: name, message: error })
  }
  if (wal.segments.length === 0) return out
  const commit = wal.hardState?.commit ?? 0
  const used = [...snaps]
    .reverse()
    .find(
      ({ snapshot }) =>
        snapshot !== null &&
        snapshot.metadata.index <= commit &&
        wal.snapshots.some(
          ({ index, term }) => index === snapshot.metadata.index && term === snapshot.metadata.term,
        ),
    )
  const index = used?.snapshot?.metadata.index ?? 0
  if (used !== undefined) out.push({ ok: true, kind: 'snapshot', file: used.name, index })
  const newest = wal.snapshots.filter((one) => one.index <= commit).at(-1)
  if (newest !== undefined && newest.index > index) {
    out.push({ ok: false, kind: 'snapshot-lost', index: newest.index, term: newest.term })
  }
  return out
}

function dbChecks({ wal, db }: ParsedMemberDir): ConsistencyCheckResult[] {
  if (db === null) return []
  if (!db.ok) return [{ ok: false, kind: 'db-unreadable', message: db.error }]
  const applied = db.value.consistentIndex
  if (applied === null || wal.segments.length === 0) return []
  const last = wal.lastIndex
  if (last === 0 || applied === last) return [{ ok: true, kind: 'db-level', applied }]
  return applied < last
    ? [{ ok: true, kind: 'db-behind', applied, last, again: last - applied }]
    : [{ ok: false, kind: 'db-ahead', applied, last }]
}
