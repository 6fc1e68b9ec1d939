import { decodeEntryPayload } from '../pb/etcdserverpb-codec.ts'
import { type MinorVersion, minorNumberOf, MINOR_VERSIONS } from '../../model/releases/releases.ts'
import type { WalRecordIndex } from '../wal/wal-log.ts'
import { isEntryKindReleaseDependent } from './entry-kind.ts'
import type { ParsedMemberDir } from './parsed-member.ts'

/**
 * Infers the etcd minor release from the highest version in the files: the storage version, or the cluster version in
 * the db or WAL.
 */
export function detectRelease(members: readonly ParsedMemberDir[]): MinorVersion {
  const versions = members.flatMap(({ db, wal }) => [
    db?.storageVersion ?? null,
    db?.known.clusterVersion ?? null,
    ...findClusterVersions(wal),
  ])
  const newest = Math.max(...versions.map((version) => (version === null ? 0 : minorNumberOf(version))))
  return MINOR_VERSIONS.findLast((release) => minorNumberOf(release) <= newest) ?? '3.4'
}

function findClusterVersions(wal: WalRecordIndex): readonly string[] {
  const versions: string[] = []
  for (let i = 0; i < wal.entries; i++) {
    const row = wal.entryRow(i)
    if (!isEntryKindReleaseDependent(wal.kind(row))) continue
    const payload = decodeEntryPayload(wal.entry(row)?.data ?? null)
    if (!payload.ok || payload.value.kind === 'empty') continue
    const { value } = payload
    if (value.kind === 'v2' && value.request.path === '/0/version') versions.push(value.request.val)
    if (value.kind === 'v3') versions.push(value.request.clusterVersionSet?.ver ?? '')
  }
  return versions.filter((version) => /^\d+\.\d+/.test(version))
}
