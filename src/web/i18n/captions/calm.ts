import type { Lang } from '../../../base/lang.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import type { Calm } from '../../../model/claims/claim.ts'
import { calm as calmOf } from '../../../model/explain/calm.ts'
import { b, carry, count, member, members, p, term, type Part, type SayFact } from '../part.ts'

/** What is true while nothing is told. */
export function calmSentence(world: World, lang: Lang): readonly Part[] {
  return calm[lang](carry(calmOf(world)))
}

/** Who leads, or why nobody does. */
export const calm: SayFact<Calm> = {
  en: (c) => {
    switch (c.state) {
      case 'no-quorum':
        return p`${b`No majority:`} only ${c.running} of ${c.voters} ${count(c.voters, 'member', 'members')} ${count(c.running, 'runs', 'run')}, and ${c.quorum} ${count(c.quorum, 'is', 'are')} needed. Nothing can be elected or committed.`
      case 'apart':
        return c.together === 1
          ? p`${b`No majority:`} no voter reaches another, and ${c.quorum} of ${c.voters} are needed. Nothing can be elected or committed.`
          : p`${b`No majority:`} at most ${c.together} of ${c.voters} voters reach each other, and ${c.quorum} ${count(c.quorum, 'is', 'are')} needed. Nothing can be elected or committed.`
      case 'led':
        if (c.believers.length > 0)
          return p`${b`${member(c.leader)} leads ${term(c.term, 'en')},`} and ${members(c.believers, 'en')} still ${count(c.believers.length, 'believes that it leads', 'believe that they lead')}.`
        return p`${b`${member(c.leader)} leads ${term(c.term, 'en')}.`}`
      case 'stuck':
        return p`${b`${member(c.leader)} leads ${term(c.term, 'en')} and waits for its disk:`} until the fsync ends, it sends no heartbeat.`
      case 'lonely':
        return p`${b`${member(c.leader)} leads ${term(c.term, 'en')} without a majority:`} with itself it has ${c.followers} of ${c.voters} voters, and ${c.quorum} ${count(c.quorum, 'is', 'are')} needed.`
      case 'asked':
        return p`${b`Nobody leads:`} ${members(c.candidates, 'en')} ${count(c.candidates.length, 'asks', 'ask')} for votes, and no majority has answered yet.`
      case 'waiting':
        if (c.stuck.length > 0)
          return p`${b`Nobody leads:`} an election begins when a timer runs out. But no timer runs on ${members(c.stuck, 'en')}, while ${count(c.stuck.length, 'it waits', 'they wait')} for the disk.`
        return p`${b`Nobody leads:`} each follower waits for its election timer, and whose runs out first stands for leader.`
    }
  },
  zh: (c) => {
    switch (c.state) {
      case 'no-quorum':
        return p`${b`不够过半：`}${c.voters} 个成员里只有 ${c.running} 个在运行，要有 ${c.quorum} 个才选得出领导者，才能提交。`
      case 'apart':
        return c.together === 1
          ? p`${b`不够过半：`}${c.voters} 个投票成员互相都连不通，要连通 ${c.quorum} 个才选得出领导者，才能提交。`
          : p`${b`不够过半：`}${c.voters} 个投票成员里，连得通的最多 ${c.together} 个，要有 ${c.quorum} 个才选得出领导者，才能提交。`
      case 'led':
        if (c.believers.length > 0)
          return p`${b`${member(c.leader)} 是${term(c.term, 'zh')} 的领导者，`}${members(c.believers, 'zh')} 却还以为领导者是自己。`
        return p`${b`${member(c.leader)} 是${term(c.term, 'zh')} 的领导者。`}`
      case 'stuck':
        return p`${b`${member(c.leader)} 是${term(c.term, 'zh')} 的领导者，正在等磁盘：`}这次 fsync 没完成，它就发不出心跳。`
      case 'lonely':
        return p`${b`${member(c.leader)} 是${term(c.term, 'zh')} 的领导者，跟随它的却不过半：`}连它自己，${c.voters} 个投票成员里只有 ${c.followers} 个，要有 ${c.quorum} 个。`
      case 'asked':
        return p`${b`没有领导者：`}${members(c.candidates, 'zh')} 正在拉票，还没有得到过半的票。`
      case 'waiting':
        if (c.stuck.length > 0)
          return p`${b`没有领导者：`}有定时器到期才会开始选举。可是 ${members(c.stuck, 'zh')} 正在等磁盘，这期间定时器不走。`
        return p`${b`没有领导者：`}跟随者各等各的选举定时器，谁的先到期，谁就参选。`
    }
  },
}
