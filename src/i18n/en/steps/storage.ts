import { humanBytes } from '../../../base/text.ts'
import type { StorageCaptionFacts } from '../../../model/steps/captions.ts'
import { b, codeTextPart as code, memberTextPart, p, type StepCaptionTable } from '../../text-part.ts'

export const storageStepCaptions: StepCaptionTable<StorageCaptionFacts> = {
  'history-put': ({ key, value, revision }) =>
    p`${b`A put sets ${code(key)} to ${code(value)} at revision ${revision}.`} The db gets a new row.`,
  'history-other-key': ({ key, revision }) =>
    p`${b`A put to ${code(key)} gets revision ${revision}.`} All keys share one counter.`,
  'history-put-again': ({ key, old, revision }) =>
    p`${b`${code(key)} changes again at revision ${revision}.`} ${code(old)} ends there, but its row stays.`,
  'history-rule': ({ key }) =>
    p`${b`etcd never overwrites a value.`} Each change adds a revision, so ${code(key)} keeps its history.`,
  'history-what-if': ({ key }) => p`What if ${code(key)} is deleted?`,
  'history-delete': ({ key, revision }) =>
    p`${b`Deleting ${code(key)} adds a row too.`} Revision ${revision} is a tombstone.`,
  'history-recreate': ({ key, revision }) =>
    p`${b`A put creates ${code(key)} again at revision ${revision}.`} Its version restarts at 1.`,
  'history-delete-rule': ({ old }) =>
    p`${b`A delete erases nothing.`} It leaves a gap, and ${code(old)} is still in the history.`,
  'read-setup': ({ key }) => p`${b`First, ${code(key)} changes.`} Can you read its past?`,
  'read-cause': ({ key, revision }) => b`A client asks for ${code(key)} at revision ${revision}.`,
  'read-effect': ({ found }) =>
    p`${b`The last change before that is revision ${found}.`} Its row in the db has the value.`,
  'read-rule': ({ key, value, revision }) =>
    p`${b`At revision ${revision}, ${code(key)} was ${code(value)}.`} A read takes the last change at or before its revision.`,
  'read-what-if': () => p`What if you compact first?`,
  'read-compact': ({ revision, old }) =>
    p`${b`etcd compacts at revision ${revision}.`} ${code(old)} was replaced by then, so it is deleted.`,
  'read-compacted-rule': ({ revision }) =>
    p`${b`A compacted revision cannot be read.`} The history now begins at revision ${revision}.`,
  'compaction-setup': () => b`First, old values pile up for a compaction.`,
  'compaction-cause': ({ revision }) => b`A client compacts the history at revision ${revision}.`,
  'compaction-effect': ({ revision }) =>
    p`${b`Values that ended by revision ${revision} are deleted.`} Those that cross the line stay.`,
  'compaction-rule': () =>
    p`${b`Compaction deletes history, never a current value.`} The db file keeps its size.`,
  'compaction-what-if': () => p`What if you also defragment?`,
  'defrag-setup': () => b`First, large values grow the db file.`,
  'defrag-compact': () => p`${b`A compaction frees their pages.`} The file stays just as long.`,
  'defrag-copy': ({ member }) =>
    p`${b`${memberTextPart(member)} defragments its db.`} It copies the live data into a new file.`,
  'defrag-rule': ({ before, after }) =>
    p`${b`Only defragmentation returns disk space.`} The file shrank from ${humanBytes(before)} to ${humanBytes(after)}.`,
  'rotation-setup': () => b`First, writes fill the WAL until it must rotate.`,
  'rotation-cause': () => b`Entries fill the segment past its size limit.`,
  'rotation-effect': ({ member }) => b`${memberTextPart(member)} closes the segment and opens a new one.`,
  'rotation-name': ({ seq, index, hex }) =>
    p`${b`The file’s name says where it starts.`} Segment ${seq} begins at entry ${index}, or ${code(hex)} in hex.`,
  'rotation-rule': () =>
    p`${b`New entries go to the new segment.`} Rotation lets etcd delete old entries a file at a time.`,
  'rotation-what-if': () => p`What if a write does not fit?`,
  'oversize-cause': ({ member }) =>
    p`${b`A large write does not fit.`} ${memberTextPart(member)} appends it anyway, far past the limit.`,
  'oversize-rule': () =>
    p`${b`A record is never split between segments.`} etcd checks the size only after writing.`,
  'snapshot-setup': () => b`First, entries pile up until a snapshot is due.`,
  'snapshot-due': ({ limit }) =>
    p`${b`etcd counts the entries that it applies.`} More than ${limit} trigger a snapshot.`,
  'snapshot-cause': ({ index }) => b`The db already has the result of every entry up to ${index}.`,
  'snapshot-effect': ({ member, index }) =>
    p`${b`${memberTextPart(member)} marks entry ${index} with a snapshot.`} The small .snap file holds no keys.`,
  'snapshot-rule': ({ index }) =>
    p`${b`A snapshot makes old entries unnecessary.`} The db covers those up to ${index}, and the count starts over.`,
  'snapshot-what-if': ({ member }) => p`What if ${memberTextPart(member)} restarts?`,
  'restart-setup': () => b`First, two writes follow a snapshot.`,
  'restart-crash': ({ member }) => b`${memberTextPart(member)} crashes and loses the log in its memory.`,
  'restart-replay': ({ member, index }) =>
    p`${b`${memberTextPart(member)} restarts and replays the WAL.`} It begins after the snapshot at entry ${index}.`,
  'restart-rule': ({ replayed, last }) =>
    p`${b`A snapshot keeps a restart short.`} Only ${replayed} of ${last} entries were replayed.`,
  'purge-setup': () => b`First, segments pile up for a purge.`,
  'purge-cause': ({ keep }) =>
    p`${b`Every 30 seconds, etcd purges the WAL.`} Here it keeps the newest ${keep} ${keep === 1 ? 'segment' : 'segments'} (default: 5).`,
  'purge-effect': ({ member, count }) =>
    p`${b`${memberTextPart(member)} deletes ${count === 1 ? 'the oldest segment' : p`the oldest ${count} segments`}.`} Those entries are covered by the snapshot.`,
  'purge-rule': () =>
    p`${b`A purge keeps the WAL from growing forever.`} It deletes only what a restart no longer needs.`,
  'purge-what-if': () => p`What if there is no snapshot?`,
  'no-snapshot-setup': () => b`First, segments pile up with no new snapshot.`,
  'no-snapshot-effect': ({ count }) =>
    p`${b`The purge deletes nothing.`} A restart would need all ${count} segments.`,
  'no-snapshot-rule': () =>
    p`${b`Without snapshots, the WAL only grows.`} A purge can delete only what a snapshot covers.`,
  'recovery-setup': ({ member }) =>
    p`${b`First, ${memberTextPart(member)} stores a write.`} Will it survive a crash?`,
  'recovery-crash': ({ member, index }) =>
    p`${b`${memberTextPart(member)} crashes and loses its memory.`} Entry ${index} is in the WAL, but not in the db.`,
  'recovery-restart': ({ member }) =>
    p`${b`${memberTextPart(member)} restarts.`} The db rebuilds the index, and the WAL rebuilds the log.`,
  'recovery-apply': ({ member, index, key, value }) =>
    p`${b`${memberTextPart(member)} applies entry ${index} again.`} ${code(key)} is ${code(value)} once more.`,
  'recovery-rule': () =>
    p`${b`A synced write survives a crash.`} The WAL has it, so the db can catch up later.`,
  'recovery-what-if': () => p`What if the fsync is not done?`,
  'unsynced-append': ({ member, index }) =>
    p`${b`${memberTextPart(member)} appends entry ${index} to its WAL.`} The fsync is not done yet.`,
  'unsynced-crash': ({ index }) =>
    p`${b`The power fails, and entry ${index} vanishes.`} It never reached the disk.`,
  'unsynced-restart': ({ member, last }) =>
    p`${b`${memberTextPart(member)} restarts and replays the WAL.`} Its log now ends at entry ${last}.`,
  'unsynced-rule': ({ member, index }) =>
    p`${b`A write counts only after its fsync.`} ${memberTextPart(member)} had not acknowledged entry ${index} yet.`,
}
