import type { EntryReplicationStatus } from '../../../model/claims/claim.ts'
import {
  b,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type StateClaimTemplate,
} from '../../text-part.ts'
import { memberListParts, termPart } from '../phrases.ts'

/** Describes whether a log entry is committed, on how many disks it is stored and what it still needs. */
export const entryStatusCaption: StateClaimTemplate<EntryReplicationStatus> = formatEntryStatus

function formatDiskCount({
  holders,
  voters,
  joint,
}: BrandedCaptionData<EntryReplicationStatus>): readonly RichTextPart[] {
  return joint === null
    ? p`${voters} 块磁盘里有 ${holders.length} 块存着它`
    : p`新配置 ${joint.now.voters} 块磁盘里有 ${joint.now.held} 块存着它，旧配置 ${joint.old.voters} 块里有 ${joint.old.held} 块`
}

function formatEntryStatus(s: BrandedCaptionData<EntryReplicationStatus>): readonly RichTextPart[] {
  const disks = formatDiskCount(s)
  const leader = s.leader === null ? p`` : memberTextPart(s.leader)
  const other = s.other?.leader == null ? p`另一个领导者` : memberTextPart(s.other.leader)
  const otherTerm = s.other === null ? p`` : termPart(s.other.term)
  switch (s.fate) {
    case 'committed':
      return p`${b`已提交`}：${disks}；${s.applied.length === 0 ? '在运行的成员都还没有应用它' : p`${memberListParts(s.applied)} 已经应用`}。`
    case 'superseded':
      return p`${b`已作废`}：${otherTerm}在这个位置提交了别的条目，是 ${other} 写的。现在${disks}，收到消息就会截掉。`
    case 'lost':
      return p`${b`提交过，却丢了`}：${other} 领导${otherTerm}，提交的日志里没有它。现在${disks}。`
    case 'counting':
      if (s.joint !== null)
        return p`${b`还没提交`}：${disks}；过半要 ${s.joint.now.quorum} 块和 ${s.joint.old.quorum} 块。`
      return s.reachable < s.quorum
        ? p`${b`还没提交`}：${disks}；${leader} 只联系得上 ${s.reachable} 个，需要 ${s.quorum} 个，所以在这边提交不了。`
        : p`${b`还没提交`}：${disks}，再有 ${s.shortfall} 块就够法定人数 ${s.quorum}。`
    case 'awaiting-acks':
      return s.joint === null
        ? p`${b`还没提交`}：${disks}，可 ${leader} 只收到 ${s.counted.length} 块的确认，需要 ${s.quorum} 块。`
        : p`${b`还没提交`}：${disks}，可 ${leader} 还没有收到两边各自过半的确认。`
    case 'match-beyond-log':
      return p`${b`还没提交`}：${disks}，可 ${leader} 收到的确认，说的是它自己日志里没有的条目。`
    case 'old-term':
      return p`${b`还没提交`}：${disks}，可 ${leader} 领导的是${termPart(s.leaderTerm)}，只能数自己任期的条目（§5.4.2）。`
    case 'contested':
      return p`${b`还没提交`}：${disks}，而领导${otherTerm}的是 ${other}，它没有这个条目。`
    case 'leaderless':
      return p`${b`还没提交`}：${disks}，可是没有哪个领导者有它，也就没人来数。`
  }
}
