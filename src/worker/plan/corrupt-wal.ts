import { err, ok } from '../../base/result.ts'
import { encodeWalRecord } from '../../etcd/pb/walpb.ts'
import { WAL_LENGTH_FIELD_BYTES } from '../../etcd/wal/frame.ts'
import { scanWalSegment } from '../../etcd/wal/scan.ts'
import { listWalSegments } from '../../etcd/wal/segments.ts'
import type { Name } from '../../model/name.ts'
import type { PlanResult, Rehearsal } from './rehearsal.ts'

/**
 * Flips the last data byte of the newest fsynced entry, so that a restart fails its CRC check. In a segment that has no
 * such entry yet, it takes the metadata record, because a restart may skip older segments.
 */
export function planCorruptWal(rehearsal: Rehearsal, member: Name): PlanResult {
  const { disk } = rehearsal.sim.member(member)
  for (const { path } of listWalSegments(disk).toReversed()) {
    const file = disk.plainFile(path)
    if (file === null) continue
    const { records } = scanWalSegment(file.read().subarray(0, file.durableLength), 0, false)
    const target = records.findLast(({ record }) => record.type === 'entry' || record.type === 'metadata')
    if (target === undefined) continue
    const offset = target.offset + WAL_LENGTH_FIELD_BYTES + encodeWalRecord(target.record).length - 1
    rehearsal.act({ kind: 'flip-byte', member, file: path, offset })
    return ok(rehearsal)
  }
  return err({ why: 'nothing-to-corrupt', member })
}
