import { decodeUtf8 } from '../../../base/bytes.ts'
import { idToHex, ID_NONE } from '../../../base/id64.ts'
import { type DbFile, getBucketRows } from '../../../etcd/datadir/db-file.ts'
import { type ParsedMemberDir, findMemberName } from '../../../etcd/datadir/parsed-member.ts'
import type { OpenedDataDirs } from './analysis/inspect.ts'
import type { BootReport } from './analysis/verdicts.ts'
import type { WalRecordIndex } from '../../../etcd/wal/wal-log.ts'
import { isSnapFileName } from '../../../etcd/snap/snap-file.ts'
import { decodeMember } from '../../../model/pb/membership.ts'
import { decodeConfChange } from '../../../model/pb/raftpb-codec.ts'
import { EMPTY_HARD_STATE } from '../../../model/pb/raftpb.ts'
import type {
  InspectedMemberListItem,
  DbFileSummary,
  InspectedMember,
  InspectedFilesReport,
  SnapFileSummary,
  BootVerdictSummary,
  InspectedWalSummary,
} from '../model/protocol.ts'
import { runDataDirChecks } from './checks.ts'
import { compareMemberLogs } from './compare.ts'

const MAX_TERMS = 100

/** Builds the Inspect page's overview of the opened files. */
export function buildInspectOverview({
  members,
  verdict,
  problem,
  backup,
}: OpenedDataDirs): InspectedFilesReport {
  return {
    backup,
    members: members.map(openedMemberView),
    verdict: verdict === null ? null : verdictView(verdict),
    problem,
    compared: members.length < 2 ? null : compareMemberLogs(members, verdict?.after?.members.length ?? 0),
  }
}

function verdictView(verdict: BootReport): BootVerdictSummary {
  const { release, byRelease, boots, serves, repaired, fatal, problems, after, warnings } = verdict
  const kept = problems.find((problem) => problem.kind === 'db-kept')
  const noWal = problems.some(({ kind }) => kind === 'no-wal')
  return {
    release,
    requested: verdict.requested,
    byRelease,
    boots,
    serves,
    warnings,
    repaired,
    fatal,
    noLeader: problems.some(({ kind }) => kind === 'no-leader'),
    noWal: noWal ? { index: kept?.index ?? 0 } : null,
    after:
      after === null
        ? null
        : {
            revision: after.kv.rev,
            compactRevision: after.kv.compactRev,
            hashKv: after.kv.hashKv(),
            keys: after.kv.keys,
            leases: after.lessor.size,
          },
  }
}

function openedMemberView(member: ParsedMemberDir): InspectedMember {
  const { dir, wal, snaps, db } = member
  const file = db?.ok === true ? db.value : null
  return {
    dir: dir.name,
    name: findMemberName(member),
    memberId: idToHex(wal.metadata?.nodeId ?? ID_NONE),
    clusterId: idToHex(wal.metadata?.clusterId ?? ID_NONE),
    wal: wal.segments.length === 0 ? null : walView(wal),
    snaps: snaps.map(({ name, size, snapshot, error }): SnapFileSummary => {
      const { index = 0, term = 0 } = snapshot?.metadata ?? {}
      const named = wal.snapshots.some((one) => one.index === index && one.term === term)
      return { name, size, index, term, error, inWal: snapshot !== null && named }
    }),
    otherSnapFiles: [...dir.snap.keys()].filter((name) => name !== 'db' && !isSnapFileName(name)).sort(),
    db: db === null ? null : file === null ? { problem: db.ok ? '' : db.error } : dbView(file),
    members: clusterMembers(member),
    removed: file === null ? [] : getBucketRows(file, 'members_removed').map(({ key }) => decodeUtf8(key)),
    checks: runDataDirChecks(member),
  }
}

function walView(wal: WalRecordIndex): InspectedWalSummary {
  const { term, vote, commit } = wal.hardState ?? EMPTY_HARD_STATE
  const kinds = new Map<string, number>()
  const terms = new Map<number, number>()
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    kinds.set(wal.kind(row), (kinds.get(wal.kind(row)) ?? 0) + 1)
    if (!terms.has(wal.term(row))) terms.set(wal.term(row), wal.index(row))
  }
  return {
    term,
    vote: idToHex(vote),
    commit,
    entries: wal.entries,
    firstIndex: wal.firstIndex,
    lastIndex: wal.lastIndex,
    lastTerm: wal.lastTerm,
    overwritten: wal.entryRecords - wal.entries,
    records: wal.length,
    kinds: [...kinds].map(([kind, count]) => ({ kind, count })).sort((a, b) => b.count - a.count),
    terms: [...terms].map(([term, from]) => ({ term, from })).slice(-MAX_TERMS),
    files: wal.files.map(({ name, size, validBytes, rows }) => ({
      name,
      size,
      used: validBytes,
      records: rows,
    })),
  }
}

function dbView(db: DbFile): DbFileSummary {
  const { bolt, rows } = db
  const enabled = getBucketRows(db, 'auth').find(({ key }) => decodeUtf8(key) === 'authEnabled')
  return {
    fileSize: db.fileSize,
    inUse: bolt.pages.used * bolt.pageSize,
    pageSize: bolt.pageSize,
    freePages: bolt.pages.free,
    consistentIndex: db.consistentIndex,
    revision: db.currentRevision,
    compactRevision: db.compactRevision,
    hashKv: db.hashKv,
    clusterVersion: db.known.clusterVersion,
    keys: rows.liveRows().length,
    rows: rows.length,
    leases: db.leases.length,
    alarms: db.alarms.map(({ memberId, alarm }) => `${alarm} ${idToHex(memberId)}`),
    authEnabled: enabled?.value[0] === 1,
  }
}

/** Returns the cluster's members from the backend db or, if it has none, from the WAL's configuration changes. */
function clusterMembers({ wal, db }: ParsedMemberDir): InspectedMemberListItem[] {
  const stored = db?.ok === true ? getBucketRows(db.value, 'members').map(({ value }) => value) : []
  const contexts = stored.length > 0 ? stored : contextsIn(wal)
  const members = contexts.flatMap((bytes) => {
    const member = decodeMember(bytes)
    if (!member.ok) return []
    const { id, name, peerURLs: peerUrls, clientURLs: clientUrls, isLearner } = member.value
    return [{ id: idToHex(id), name, peerUrls, clientUrls, isLearner }]
  })
  return [...new Map(members.map((member) => [member.id, member])).values()]
}

function contextsIn(wal: WalRecordIndex): Uint8Array[] {
  const byNode = new Map<string, Uint8Array>()
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    const entry = wal.kind(row) === 'conf_change' ? wal.entry(row) : null
    const change = entry === null ? null : decodeConfChange(entry.data ?? new Uint8Array(0))
    if (change?.ok !== true) continue
    const { type, nodeId, context } = change.value
    if (type === 'ConfChangeRemoveNode') byNode.delete(nodeId)
    else if (context !== null && context.length > 0 && !decodeUtf8(context).includes('"isPromote":true'))
      byNode.set(nodeId, context)
  }
  return [...byNode.values()]
}
