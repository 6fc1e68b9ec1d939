import type { ClaimOfKind } from '../../../model/claims/claim.ts'
import { b, memberTextPart, p, type StateClaimTemplate } from '../../text-part.ts'
import {
  clientPart,
  formatLocalizedDuration,
  memberListParts,
  entryRangeParts,
  termPart,
} from '../phrases.ts'

/** Lists the leader's matchIndex values and the index that a majority has reached. */
export const matchIndexFact: StateClaimTemplate<ClaimOfKind<'reached'>> = (f) =>
  p`据 ${memberTextPart(f.leader)} 所知，各个日志到了 ${f.logs.join('、')}：第 ${f.position} 高的是 ${f.to}。`

export const timerRestartedFact: StateClaimTemplate<ClaimOfKind<'timer-restarted'>> = (f) =>
  p`不过请求带来了更高的任期，所以 ${memberTextPart(f.member)} 还是重置了选举计时器。`

export const uncommittedEntriesFact: StateClaimTemplate<ClaimOfKind<'uncommitted-entries'>> = (f) =>
  p`它的条目 ${entryRangeParts(f.from, f.to, f.term)} 还没有提交：去留由下一个领导者决定。`

export const clientWaitFact: StateClaimTemplate<ClaimOfKind<'waited'>> = (f) =>
  p`${clientPart(f.client)}问了 ${memberTextPart(f.to)}，等了 ${formatLocalizedDuration(f.micros)}。`

export const runningVotersFact: StateClaimTemplate<ClaimOfKind<'running'>> = (f) =>
  p`${f.voters} 个里有 ${f.running} 个在运行。`

export const transferProgressFact: StateClaimTemplate<ClaimOfKind<'handover'>> = (f) =>
  p`${f.last} 个条目里，${memberTextPart(f.to)} 现在有了 ${f.match} 个。`

export const readAppliedIndexFact: StateClaimTemplate<ClaimOfKind<'read-waits'>> = (f) =>
  p`它应用到了 ${f.applied}。`

export const blockedOnDiskFact: StateClaimTemplate<ClaimOfKind<'blocked-on-disk'>> = (f) =>
  p`${memberTextPart(f.member)} 正在等磁盘。不管等多久，这期间它的计时器都不走。`

export const deposedLeaderFact: StateClaimTemplate<ClaimOfKind<'replaced'>> = (f) =>
  p`可是${termPart(f.term)}的领导者已经是 ${memberTextPart(f.by)} 了。${memberTextPart(f.member)} 还以为自己是领导者，发给 ${memberTextPart(f.by)} 的续约它看不到。`

export const clockSkewFact: StateClaimTemplate<ClaimOfKind<'clock-skew'>> = (f) =>
  p`${memberTextPart(f.member)} 按自己的时钟计时，而它的时钟速度是正常的 ${f.percent}%。`

export const forwardedProposalFact: StateClaimTemplate<ClaimOfKind<'forwarded-write'>> = (f) =>
  f.to === null
    ? p`${memberTextPart(f.member)} 不知道谁是领导者，没法转发，就一直留着它。`
    : f.lost
      ? p`${memberTextPart(f.member)} 把它转发给了 ${memberTextPart(f.to)}。那条消息丢了，也不会有人重发。`
      : p`${memberTextPart(f.member)} 认为领导者是 ${memberTextPart(f.to)}，所以它得先转到那里。`

/** States whether a write was in no log, uncommitted or committed when its client stopped waiting. */
export const writeStatusFact: StateClaimTemplate<ClaimOfKind<'write'>> = (f) => {
  switch (f.status) {
    case 'nowhere':
      return p`那一刻，哪份日志里都没有这次写入。`
    case 'uncommitted':
      return p`那一刻，这次写入在 ${memberListParts(f.members)} 的日志里，是条目 ${f.index}，还没有提交。`
    case 'committed':
      return p`那一刻，这次写入已经提交，是条目 ${f.index}；只是回复没到。`
  }
}

/** Explains why a write was dropped before it reached any log. */
export const droppedWriteFact: StateClaimTemplate<ClaimOfKind<'dropped-write'>> = (f) => {
  switch (f.why) {
    case 'handover':
      return p`是 ${memberTextPart(f.member)} 丢下的：当时它正在把领导权移交给 ${f.to === null ? '别人' : memberTextPart(f.to)}。`
    case 'no-leader':
      return p`是 ${memberTextPart(f.member)} 丢下的：它不知道谁在领导，没法往下转。`
    case 'removed':
      return p`是 ${memberTextPart(f.member)} 丢下的：它那时已经不是成员了。`
  }
}

/** States the eventual outcome of a write that got no response: committed or truncated. */
export const writeOutcomeFact: StateClaimTemplate<ClaimOfKind<'write-outcome'>> = (f) => {
  const leader = f.leader === null ? p`另一个领导者` : memberTextPart(f.leader)
  if (f.outcome === 'committed')
    return f.revision === 0
      ? p`${b`后来：`}还是提交了，哪个键也没改。`
      : p`${b`后来：`}还是提交了，修订号 ${f.revision}。`
  return p`${b`后来：`}作废了，${leader} 的${termPart(f.leaderTerm)}在 ${f.index} 记的是别的条目。`
}
