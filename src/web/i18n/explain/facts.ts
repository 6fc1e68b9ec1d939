import { READER } from '../../../model/input/client-name.ts'
import type { ClaimOf } from '../../../model/claims/claim.ts'
import { b, client, count, duration, member, members, p, range, term, type SayFact } from '../part.ts'

/** `The members’ logs reach, as n2 knows, 21, 20, 19: the 2nd highest is 20.` */
export const reached: SayFact<ClaimOf<'reached'>> = {
  en: (f) =>
    p`The logs reach, as ${member(f.leader)} knows, ${f.logs.join(', ')}: the ${ordinal(f.place)} highest is ${f.to}.`,
  zh: (f) =>
    p`据 ${member(f.leader)} 所知，各个日志到了 ${f.logs.join('、')}：第 ${f.place} 高的是 ${f.to}。`,
}

export const timerRestarted: SayFact<ClaimOf<'timer-restarted'>> = {
  en: (f) =>
    p`${member(f.member)} restarts its election timer all the same, because the request brought a higher term.`,
  zh: (f) => p`不过请求带来了更高的任期，所以 ${member(f.member)} 还是重置了选举定时器。`,
}

export const leftOpen: SayFact<ClaimOf<'left-open'>> = {
  en: (f) =>
    p`${f.from === f.to ? 'Its entry' : 'Its entries'} ${range(f.from, f.to, f.term, 'en')} ${f.from === f.to ? 'is' : 'are'} not committed: whoever leads next decides about ${f.from === f.to ? 'it' : 'them'}.`,
  zh: (f) => p`它的条目 ${range(f.from, f.to, f.term, 'zh')} 还没有提交：去留由下一个领导者决定。`,
}

export const waited: SayFact<ClaimOf<'waited'>> = {
  en: (f) =>
    p`${client(f.client, 'en', true)} asked ${member(f.to)} and ${f.client === READER ? 'have' : 'has'} waited ${duration(f.micros, 'en')}.`,
  zh: (f) => p`${client(f.client, 'zh')}问了 ${member(f.to)}，等了 ${duration(f.micros, 'zh')}。`,
}

export const running: SayFact<ClaimOf<'running'>> = {
  en: (f) => p`${f.running} of ${f.voters} ${count(f.running, 'runs', 'run')}.`,
  zh: (f) => p`${f.voters} 个里有 ${f.running} 个在运行。`,
}

export const handover: SayFact<ClaimOf<'handover'>> = {
  en: (f) => p`${member(f.to)} has ${f.match} of ${f.last} entries now.`,
  zh: (f) => p`${f.last} 个条目里，${member(f.to)} 现在有了 ${f.match} 个。`,
}

export const readWaits: SayFact<ClaimOf<'read-waits'>> = {
  en: (f) => p`It has applied ${f.applied}.`,
  zh: (f) => p`它应用到了 ${f.applied}。`,
}

export const loopStuck: SayFact<ClaimOf<'loop-stuck'>> = {
  en: (f) =>
    p`${member(f.member)} is waiting for its disk, and counts no ticks meanwhile, however long that takes.`,
  zh: (f) => p`${member(f.member)} 正在等磁盘。不管等多久，这期间它的定时器都不走。`,
}

export const replaced: SayFact<ClaimOf<'replaced'>> = {
  en: (f) =>
    p`But ${member(f.by)} leads ${term(f.term, 'en')} by now. ${member(f.member)} still believes that it leads, and sees no renewal that goes to ${member(f.by)}.`,
  zh: (f) =>
    p`可是${term(f.term, 'zh')}的领导者已经是 ${member(f.by)} 了。${member(f.member)} 还以为自己是领导者，发给 ${member(f.by)} 的续约它看不到。`,
}

export const ownClock: SayFact<ClaimOf<'own-clock'>> = {
  en: (f) => p`${member(f.member)} counts by its own clock, which runs at ${f.percent} % of the true speed.`,
  zh: (f) => p`${member(f.member)} 按自己的时钟计时，而它的时钟速度是正常的 ${f.percent}%。`,
}

export const passedOn: SayFact<ClaimOf<'passed-on'>> = {
  en: (f) =>
    f.to === null
      ? p`${member(f.member)} had kept it, for it knew no leader to pass it on to.`
      : f.lost
        ? p`${member(f.member)} had passed it on to ${member(f.to)}. That message was lost, and nobody sends it again.`
        : p`${member(f.member)} took ${member(f.to)} for the leader, so it had to go there first.`,
  zh: (f) =>
    f.to === null
      ? p`${member(f.member)} 不知道谁是领导者，没法转发，就一直留着它。`
      : f.lost
        ? p`${member(f.member)} 把它转发给了 ${member(f.to)}。那条消息丢了，也不会有人重发。`
        : p`${member(f.member)} 认为领导者是 ${member(f.to)}，所以它得先转到那里。`,
}

/** Where the write stood when its client stopped waiting. */
export const write: SayFact<ClaimOf<'write'>> = {
  en: (f) => {
    switch (f.stands) {
      case 'nowhere':
        return p`At that moment the write stood in no log.`
      case 'uncommitted':
        return p`At that moment the write stood as entry ${f.index} in the ${count(f.members.length, 'log', 'logs')} of ${members(f.members, 'en')}, and was not committed.`
      case 'committed':
        return p`At that moment the write was committed, as entry ${f.index}; only the answer did not come.`
    }
  },
  zh: (f) => {
    switch (f.stands) {
      case 'nowhere':
        return p`那一刻，哪份日志里都没有这次写入。`
      case 'uncommitted':
        return p`那一刻，这次写入在 ${members(f.members, 'zh')} 的日志里，是条目 ${f.index}，还没有提交。`
      case 'committed':
        return p`那一刻，这次写入已经提交，是条目 ${f.index}；只是回复没到。`
    }
  },
}

/** Why it never came into a log. */
export const droppedWrite: SayFact<ClaimOf<'dropped-write'>> = {
  en: (f) => {
    switch (f.why) {
      case 'handover':
        return p`${member(f.member)} had dropped it, while it handed over to ${f.to === null ? 'another' : member(f.to)}.`
      case 'no-leader':
        return p`${member(f.member)} had dropped it, for it knew no leader to pass it on to.`
      case 'removed':
        return p`${member(f.member)} had dropped it, for it was no member any more.`
    }
  },
  zh: (f) => {
    switch (f.why) {
      case 'handover':
        return p`是 ${member(f.member)} 丢下的：当时它正在把领导权移交给 ${f.to === null ? '别人' : member(f.to)}。`
      case 'no-leader':
        return p`是 ${member(f.member)} 丢下的：它不知道谁在领导，没法往下转。`
      case 'removed':
        return p`是 ${member(f.member)} 丢下的：它那时已经不是成员了。`
    }
  },
}

/** What became of it later. */
export const came: SayFact<ClaimOf<'came'>> = {
  en: (f) => {
    const leader = f.leader === null ? p`another leader` : member(f.leader)
    if (f.came === 'committed')
      return f.revision === 0
        ? p`${b`What came of it:`} committed after all; it changed no key.`
        : p`${b`What came of it:`} committed after all, revision ${f.revision}.`
    return p`${b`What came of it:`} struck out by ${leader}’s ${term(f.leaderTerm, 'en')}, which has another entry at ${f.index}.`
  },
  zh: (f) => {
    const leader = f.leader === null ? p`另一个领导者` : member(f.leader)
    if (f.came === 'committed')
      return f.revision === 0
        ? p`${b`后来：`}还是提交了，哪个键也没改。`
        : p`${b`后来：`}还是提交了，修订号 ${f.revision}。`
    return p`${b`后来：`}作废了，${leader} 的${term(f.leaderTerm, 'zh')}在 ${f.index} 记的是别的条目。`
  },
}

function ordinal(n: number): string {
  return `${n}${n === 2 ? 'nd' : n === 3 ? 'rd' : n === 1 ? 'st' : 'th'}`
}
