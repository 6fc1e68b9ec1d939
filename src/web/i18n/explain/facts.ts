import { USER_CLIENT } from '../../../model/input/client-name.ts'
import type { ClaimOf } from '../../../model/claims/claim.ts'
import {
  b,
  clientPart,
  pluralize,
  formatLocalizedDuration,
  memberPart,
  memberListParts,
  p,
  entryRangeParts,
  termPart,
  type FactTemplate,
} from '../text-part.ts'

/** Lists the leader's matchIndex values and the index that a majority has reached. */
export const matchIndexFact: FactTemplate<ClaimOf<'reached'>> = {
  en: (f) =>
    p`The logs reach, as ${memberPart(f.leader)} knows, ${f.logs.join(', ')}: the ${ordinal(f.position)} highest is ${f.to}.`,
  zh: (f) =>
    p`据 ${memberPart(f.leader)} 所知，各个日志到了 ${f.logs.join('、')}：第 ${f.position} 高的是 ${f.to}。`,
}

export const timerRestartedFact: FactTemplate<ClaimOf<'timer-restarted'>> = {
  en: (f) =>
    p`${memberPart(f.member)} restarts its election timer all the same, because the request brought a higher term.`,
  zh: (f) => p`不过请求带来了更高的任期，所以 ${memberPart(f.member)} 还是重置了选举定时器。`,
}

export const uncommittedEntriesFact: FactTemplate<ClaimOf<'left-open'>> = {
  en: (f) =>
    p`${f.from === f.to ? 'Its entry' : 'Its entries'} ${entryRangeParts(f.from, f.to, f.term, 'en')} ${f.from === f.to ? 'is' : 'are'} not committed: whoever leads next decides about ${f.from === f.to ? 'it' : 'them'}.`,
  zh: (f) => p`它的条目 ${entryRangeParts(f.from, f.to, f.term, 'zh')} 还没有提交：去留由下一个领导者决定。`,
}

export const clientWaitFact: FactTemplate<ClaimOf<'waited'>> = {
  en: (f) =>
    p`${clientPart(f.client, 'en', true)} asked ${memberPart(f.to)} and ${f.client === USER_CLIENT ? 'have' : 'has'} waited ${formatLocalizedDuration(f.micros, 'en')}.`,
  zh: (f) =>
    p`${clientPart(f.client, 'zh')}问了 ${memberPart(f.to)}，等了 ${formatLocalizedDuration(f.micros, 'zh')}。`,
}

export const runningVotersFact: FactTemplate<ClaimOf<'running'>> = {
  en: (f) => p`${f.running} of ${f.voters} ${pluralize(f.running, 'runs', 'run')}.`,
  zh: (f) => p`${f.voters} 个里有 ${f.running} 个在运行。`,
}

export const transferProgressFact: FactTemplate<ClaimOf<'handover'>> = {
  en: (f) => p`${memberPart(f.to)} has ${f.match} of ${f.last} entries now.`,
  zh: (f) => p`${f.last} 个条目里，${memberPart(f.to)} 现在有了 ${f.match} 个。`,
}

export const readAppliedIndexFact: FactTemplate<ClaimOf<'read-waits'>> = {
  en: (f) => p`It has applied ${f.applied}.`,
  zh: (f) => p`它应用到了 ${f.applied}。`,
}

export const blockedOnDiskFact: FactTemplate<ClaimOf<'loop-stuck'>> = {
  en: (f) =>
    p`${memberPart(f.member)} is waiting for its disk, and counts no ticks meanwhile, however long that takes.`,
  zh: (f) => p`${memberPart(f.member)} 正在等磁盘。不管等多久，这期间它的定时器都不走。`,
}

export const deposedLeaderFact: FactTemplate<ClaimOf<'replaced'>> = {
  en: (f) =>
    p`But ${memberPart(f.by)} leads ${termPart(f.term, 'en')} by now. ${memberPart(f.member)} still believes that it leads, and sees no renewal that goes to ${memberPart(f.by)}.`,
  zh: (f) =>
    p`可是${termPart(f.term, 'zh')}的领导者已经是 ${memberPart(f.by)} 了。${memberPart(f.member)} 还以为自己是领导者，发给 ${memberPart(f.by)} 的续约它看不到。`,
}

export const clockSkewFact: FactTemplate<ClaimOf<'own-clock'>> = {
  en: (f) =>
    p`${memberPart(f.member)} counts by its own clock, which runs at ${f.percent} % of the true speed.`,
  zh: (f) => p`${memberPart(f.member)} 按自己的时钟计时，而它的时钟速度是正常的 ${f.percent}%。`,
}

export const forwardedProposalFact: FactTemplate<ClaimOf<'passed-on'>> = {
  en: (f) =>
    f.to === null
      ? p`${memberPart(f.member)} had kept it, for it knew no leader to pass it on to.`
      : f.lost
        ? p`${memberPart(f.member)} had passed it on to ${memberPart(f.to)}. That message was lost, and nobody sends it again.`
        : p`${memberPart(f.member)} took ${memberPart(f.to)} for the leader, so it had to go there first.`,
  zh: (f) =>
    f.to === null
      ? p`${memberPart(f.member)} 不知道谁是领导者，没法转发，就一直留着它。`
      : f.lost
        ? p`${memberPart(f.member)} 把它转发给了 ${memberPart(f.to)}。那条消息丢了，也不会有人重发。`
        : p`${memberPart(f.member)} 认为领导者是 ${memberPart(f.to)}，所以它得先转到那里。`,
}

/** States whether a write was in no log, uncommitted or committed when its client stopped waiting. */
export const writeStatusFact: FactTemplate<ClaimOf<'write'>> = {
  en: (f) => {
    switch (f.status) {
      case 'nowhere':
        return p`At that moment the write stood in no log.`
      case 'uncommitted':
        return p`At that moment the write stood as entry ${f.index} in the ${pluralize(f.members.length, 'log', 'logs')} of ${memberListParts(f.members, 'en')}, and was not committed.`
      case 'committed':
        return p`At that moment the write was committed, as entry ${f.index}; only the answer did not come.`
    }
  },
  zh: (f) => {
    switch (f.status) {
      case 'nowhere':
        return p`那一刻，哪份日志里都没有这次写入。`
      case 'uncommitted':
        return p`那一刻，这次写入在 ${memberListParts(f.members, 'zh')} 的日志里，是条目 ${f.index}，还没有提交。`
      case 'committed':
        return p`那一刻，这次写入已经提交，是条目 ${f.index}；只是回复没到。`
    }
  },
}

/** Explains why a write was dropped before it reached any log. */
export const droppedWriteFact: FactTemplate<ClaimOf<'dropped-write'>> = {
  en: (f) => {
    switch (f.why) {
      case 'handover':
        return p`${memberPart(f.member)} had dropped it, while it handed over to ${f.to === null ? 'another' : memberPart(f.to)}.`
      case 'no-leader':
        return p`${memberPart(f.member)} had dropped it, for it knew no leader to pass it on to.`
      case 'removed':
        return p`${memberPart(f.member)} had dropped it, for it was no member any more.`
    }
  },
  zh: (f) => {
    switch (f.why) {
      case 'handover':
        return p`是 ${memberPart(f.member)} 丢下的：当时它正在把领导权移交给 ${f.to === null ? '别人' : memberPart(f.to)}。`
      case 'no-leader':
        return p`是 ${memberPart(f.member)} 丢下的：它不知道谁在领导，没法往下转。`
      case 'removed':
        return p`是 ${memberPart(f.member)} 丢下的：它那时已经不是成员了。`
    }
  },
}

/** States the eventual outcome of a write that got no response: committed or truncated. */
export const writeOutcomeFact: FactTemplate<ClaimOf<'came'>> = {
  en: (f) => {
    const leader = f.leader === null ? p`another leader` : memberPart(f.leader)
    if (f.outcome === 'committed')
      return f.revision === 0
        ? p`${b`What came of it:`} committed after all; it changed no key.`
        : p`${b`What came of it:`} committed after all, revision ${f.revision}.`
    return p`${b`What came of it:`} struck out by ${leader}’s ${termPart(f.leaderTerm, 'en')}, which has another entry at ${f.index}.`
  },
  zh: (f) => {
    const leader = f.leader === null ? p`另一个领导者` : memberPart(f.leader)
    if (f.outcome === 'committed')
      return f.revision === 0
        ? p`${b`后来：`}还是提交了，哪个键也没改。`
        : p`${b`后来：`}还是提交了，修订号 ${f.revision}。`
    return p`${b`后来：`}作废了，${leader} 的${termPart(f.leaderTerm, 'zh')}在 ${f.index} 记的是别的条目。`
  },
}

function ordinal(n: number): string {
  return `${n}${n === 2 ? 'nd' : n === 3 ? 'rd' : n === 1 ? 'st' : 'th'}`
}
