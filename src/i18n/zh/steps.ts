import { b, memberTextPart as name, p, type StepCaptionTable } from '../text-part.ts'
import type {
  ActionCaptionFacts,
  RepairKind,
  ClusterCaptionFacts,
  StorageCaptionFacts,
} from '../../model/steps/captions.ts'
import { humanBytes } from '../../base/text.ts'
import { quote } from './phrases.ts'

const REPAIRS: Readonly<Record<RepairKind, string>> = {
  network: '恢复网络',
  disks: '修好磁盘',
  clocks: '校准时钟',
  alarms: '解除告警',
  client: '让你的客户端继续运行',
}

export const actionStepCaptions: StepCaptionTable<ActionCaptionFacts> = {
  'wait-leader': () => p`${b`快进到选出领导者。`}`,
  'wait-connections': () => p`${b`快进后自动发送请求。`}成员要先在线满 5 秒。`,
  'wait-expiry': () => p`${b`快进到租约过期。`}没有客户端为它续约。`,
  'ask-for-votes': ({ member, crashed, revival, reconnects, delaysOthers }) => {
    const revived = revival === null ? '' : revival === 'restart' ? '重启，' : '恢复运行，'
    const head = p`${name(member)} ${revived}${reconnects ? '重新连通，' : ''}发起选举。`
    return p`${b`${head}`}${crashed === null ? '' : p`领导者 ${name(crashed)} 宕机。`}${delaysOthers ? p`其他成员多等一会儿，让 ${name(member)} 先请求投票。` : ''}`
  },
  repair: ({ members, others }) => {
    const revived = members.length === 0 ? [] : [`让 ${members.join('、')} 恢复运行`]
    return p`${b`先修复集群：`}${[...revived, ...others.map((kind) => REPAIRS[kind])].join('，')}。`
  },
}

export const clusterStepCaptions: StepCaptionTable<ClusterCaptionFacts> = {
  'heartbeats-sent': ({ leader, ms }) =>
    p`${b`领导者${name(leader)}每${ms}毫秒发一次心跳。`}每次心跳都会重置跟随者的计时器。`,
  'heartbeats-missed': ({ member }) => p`${b`现在心跳到不了${name(member)}。`}它的选举计时器一直在走。`,
  'heartbeats-resumed': ({ member }) => p`${b`一次心跳及时赶到。`}${name(member)}的计时器被重置。`,
  'heartbeats-rule': ({ leader }) =>
    p`${b`有心跳，就不会有选举。`}计时器总也走不完，${name(leader)}就一直是领导者。`,
  'heartbeats-what-if': () => p`如果心跳一直到不了呢？`,
  'heartbeats-timeout': ({ member }) => p`${b`${name(member)}超时了。`}它认为领导者已经不在，于是请求投票。`,
  'heartbeats-timeout-rule': ({ leader, isIgnored }) =>
    p`${b`收不到心跳，跟随者就会发起选举。`}${isIgnored ? p`这里${name(leader)}仍然在任，所以请求被忽略了。` : p`它分不清是链路断了还是领导者宕机了。`}`,
  'election-crash': ({ leader }) => p`${b`领导者${name(leader)}宕机。`}没有了心跳，选举计时器一直在走。`,
  'election-pre-vote': ({ member }) => p`${b`${name(member)}超时了。`}它先用预投票确认自己能够当选。`,
  'election-vote': ({ member, term }) =>
    p`${b`${name(member)}进入任期${term}，请求投票。`}每个成员在一个任期里只有一票。`,
  'election-won': ({ member }) =>
    p`${b`${name(member)}得票过半，当选领导者。`}有了它的心跳，计时器就不会走完。`,
  'election-rule': ({ member, term }) =>
    p`${b`得到过半选票才能成为领导者。`}两组过半的成员必有交集，所以任期${term}只有${name(member)}一个领导者。`,
  'election-what-if': () => p`如果两个成员同时超时呢？`,
  'split-crash': ({ leader }) => p`${b`${name(leader)}宕机。`}这一次，两个选举计时器同时走完。`,
  'split-votes': ({ first, second }) =>
    p`${b`${name(first)}和${name(second)}都在请求投票。`}谁先来问，成员就投给谁。`,
  'split-tie': ({ term }) => p`${b`出现平票，任期${term}没有领导者。`}计时器重新随机计时。`,
  'split-retry': ({ member, term }) => p`${b`${name(member)}超时，再次发起选举。`}它在任期${term}当选。`,
  'split-rule': () => p`${b`随机超时打破平局。`}平票只会耽误一点时间，而且很少连续发生。`,
  'vote-setup': ({ stale }) => p`${b`先让${name(stale)}错过两次写入。`}它还能得到选票吗？`,
  'vote-cause': ({ leader, candidate, last, isPre }) =>
    p`${b`${name(leader)}宕机，${name(candidate)}请求投票。`}${isPre ? p`预投票请求里写着：我的日志到${last}为止。` : p`请求里写着：我的日志到${last}为止。`}`,
  'vote-effect': ({ voter, own, theirs }) =>
    p`${b`${name(voter)}拒绝投票。`}它自己的日志已经到了${own}，超过了${theirs}。`,
  'vote-answers': ({ stale }) => p`${b`其他成员都拒绝了。`}${name(stale)}只有自己的一票。`,
  'vote-rule': ({ stale, isCommitted }) =>
    p`${b`日志落后就得不到选票。`}${isCommitted ? p`${name(stale)}要是当选，就会覆盖已提交的条目。` : p`${name(stale)}缺少的条目有可能已经提交。`}`,
  'vote-what-if': ({ stale }) => p`如果${name(stale)}没有落后呢？`,
  'granted-setup': ({ member }) => p`${b`这次${name(member)}收到了两次写入。`}它能得到选票吗？`,
  'granted-effect': ({ voter, member }) => p`${b`${name(voter)}同意了。`}${name(member)}的日志不比它的旧。`,
  'granted-won': ({ member, term }) =>
    p`${b`${name(member)}陆续收到选票。`}票数一过半，它就成为任期${term}的领导者。`,
  'granted-rule': () => p`${b`日志足够新才能当选。`}所以新领导者一定拥有所有已提交的条目。`,
  'commit-append': ({ leader, index }) =>
    p`${b`${name(leader)}把你的写入追加为条目${index}。`}它还没有提交。`,
  'commit-replicate': ({ leader }) =>
    p`${b`${name(leader)}给每个跟随者发一份副本。`}跟随者先写入磁盘，再回复确认。`,
  'commit-majority': ({ leader, acks, voters }) =>
    p`${b`${voters}个成员中有${acks}个已确认。`}已经过半，${name(leader)}提交并回复你。`,
  'commit-notify': ({ leader }) => p`${b`跟随者最后才得知提交。`}${name(leader)}的下一条消息带着提交索引。`,
  'commit-rule': ({ leader, slow }) =>
    p`${b`过半成员写入磁盘，条目就提交了。`}${slow.length > 0 ? p`${name(leader)}没有等${slow.join('、')}。` : p`在这里，过半就是全部投票成员。`}`,
  'commit-what-if': () => p`如果只有少数成员响应呢？`,
  'minority-setup': ({ up, voters }) => p`${b`先让${voters}个成员只剩${up}个。`}写入还能提交吗？`,
  'minority-acks': ({ leader, acks, quorum }) =>
    p`${b`确认数停在${acks}，而${name(leader)}需要${quorum}个。`}提交索引没有前进。`,
  'minority-rule': ({ index }) => p`${b`不过半，就无法提交。`}条目${index}留在日志里，你收不到回复。`,
  'add-request': ({ member }) => p`${b`你请求领导者添加${name(member)}。`}这次变更像普通写入一样被复制。`,
  'add-configured': ({ member, voters, quorum }) =>
    p`${b`有${voters}个投票成员，法定人数是${quorum}。`}${name(member)}还没启动，就已经算在内了。`,
  'add-join': ({ member, leader, isSnapshot }) =>
    p`${b`${name(member)}带着空日志启动。`}${isSnapshot ? p`${name(leader)}把自己数据库的快照发给它。` : p`${name(leader)}把至今所有的条目发给它。`}`,
  'add-rule': ({ member, voters, quorum }) =>
    p`${b`成员先加入，再追赶。`}有了${name(member)}，提交需要${voters}个成员中的${quorum}个。`,
  'add-what-if': () => p`如果在线的成员太少呢？`,
  'refused-setup': ({ members }) => p`${b`先让${members.join('、')}宕机。`}还能添加成员吗？`,
  'refused-request': ({ leader, member }) =>
    p`${b`${name(leader)}拒绝添加${name(member)}。`}保持连接的投票成员太少了。`,
  'refused-rule': () => p`${b`etcd 拒绝危及法定人数的变更。`}新成员还不能投票，就已经算在内了。`,
  'replace-setup': ({ dead }) => p`${b`${name(dead)}彻底坏了。`}该怎么替换它？`,
  'replace-preview': ({ dead, up, quorum }) =>
    p`${b`如果先添加，${name(dead)}仍然算数。`}在线${up}个，法定人数会是${quorum}。`,
  'replace-remove': ({ dead, voters, quorum }) =>
    p`${b`所以先移除${name(dead)}。`}剩下${voters}个投票成员，法定人数是${quorum}。`,
  'replace-add': ({ member, voters, quorum }) =>
    p`${b`再添加${name(member)}。`}投票成员回到${voters}个，法定人数是${quorum}。`,
  'replace-rule': ({ dead }) =>
    p`${b`先移除，再添加。`}只要没被移除，${name(dead)}就算作投票成员，却投不了票。`,
  'replace-what-if': () => p`如果先添加再移除呢？`,
  'add-first-request': ({ member, dead }) =>
    p`${b`你先添加${name(member)}。`}${name(dead)}仍然算作投票成员。`,
  'add-first-rule': ({ member, up, quorum }) =>
    p`${b`先添加有风险：在线${up}个，需要${quorum}个。`}${up > quorum ? p`坏掉的成员和${name(member)}都投不了票。` : p`在${name(member)}启动之前，再坏一个集群就会停摆。`}`,
  'catch-up-setup': ({ member }) => p`${b`先让${name(member)}错过很多写入。`}它要怎么追赶？`,
  'catch-up-gap': ({ member, leader, next, first }) =>
    p`${b`${name(member)}回来了，需要条目${next}。`}但${name(leader)}的日志现在从${first}开始。`,
  'catch-up-snapshot': ({ member, leader }) =>
    p`${b`${name(leader)}改发自己数据库的快照。`}快照取代了${name(member)}的数据库和日志。`,
  'catch-up-rule': ({ member, index }) =>
    p`${b`条目不在了，就用快照代替。`}${name(member)}没有重放它们，直接跳到了索引${index}。`,
  'catch-up-what-if': () => p`如果它只错过两次写入呢？`,
  'few-setup': ({ member }) => p`${b`先让${name(member)}错过两次写入。`}它要怎么追赶？`,
  'few-restart': ({ member, leader, next }) =>
    p`${b`${name(member)}回来了，需要条目${next}。`}${name(leader)}的日志里还有它。`,
  'few-append': ({ leader }) => p`${b`${name(leader)}只发送缺少的条目。`}缺口补上了。`,
  'few-rule': () => p`${b`缺口小就不需要快照。`}领导者会为落后的跟随者保留最近的条目。`,
}

export const storageStepCaptions: StepCaptionTable<StorageCaptionFacts> = {
  'history-put': ({ key, value, revision }) =>
    p`${b`把${quote(key)}设为${quote(value)}，得到修订号 ${revision}。`}db 新增一行。`,
  'history-other-key': ({ key, revision }) =>
    p`${b`写入${quote(key)}，得到修订号 ${revision}。`}所有键共用一个计数器。`,
  'history-put-again': ({ key, old, revision }) =>
    p`${b`${quote(key)}在修订号 ${revision} 再次改变。`}${quote(old)}成了旧值，但那一行还在。`,
  'history-read': ({ key, value, revision }) =>
    p`${b`你读取${quote(key)}在修订号 ${revision} 时的值。`}读到的仍是${quote(value)}。`,
  'history-rule': ({ key }) =>
    p`${b`etcd 从不覆盖旧值。`}每次改动都新增一个修订号，所以${quote(key)}的历史都在。`,
  'history-what-if': ({ key }) => p`如果删除${quote(key)}呢？`,
  'history-delete': ({ key, revision }) =>
    p`${b`删除${quote(key)}也会新增一行。`}修订号 ${revision} 是一个墓碑。`,
  'history-recreate': ({ key, revision }) =>
    p`${b`${quote(key)}在修订号 ${revision} 重新创建。`}版本从 1 重新开始。`,
  'history-delete-rule': ({ old }) =>
    p`${b`删除不会抹去任何数据。`}它只留下一段空白，${quote(old)}仍在历史里。`,
  'read-setup': ({ key }) => p`${b`先多次修改${quote(key)}。`}还能读到旧值吗？`,
  'read-cause': ({ key, revision }) => b`客户端读取修订号 ${revision} 时的${quote(key)}。`,
  'read-effect': ({ found }) => p`${b`在那之前的最后一次改动是修订号 ${found}。`}值就在 db 的这一行里。`,
  'read-rule': ({ key, value, revision }) =>
    p`${b`在修订号 ${revision}，${quote(key)}是${quote(value)}。`}读取总是取该修订号及之前的最后一次改动。`,
  'read-what-if': () => p`如果先压缩历史呢？`,
  'read-compact': ({ revision, old }) =>
    p`${b`etcd 把历史压缩到修订号 ${revision}。`}${quote(old)}那时已被取代，于是被删除。`,
  'read-compacted-rule': ({ revision }) =>
    p`${b`被压缩的修订号无法读取。`}历史现在从修订号 ${revision} 开始。`,
  'compaction-setup': () => b`先积累一些旧值，等待压缩。`,
  'compaction-cause': ({ revision }) => b`客户端把历史压缩到修订号 ${revision}。`,
  'compaction-effect': ({ revision }) =>
    p`${b`修订号 ${revision} 时已被取代的值都被删除。`}跨过这条线的值保留。`,
  'compaction-rule': () => p`${b`压缩只删除历史，不删除当前值。`}db 文件的大小不变。`,
  'compaction-what-if': () => p`如果再整理碎片呢？`,
  'defrag-setup': () => b`先写入几个很大的值，让 db 文件变大。`,
  'defrag-compact': () => p`${b`压缩释放了它们的页。`}文件却没有变短。`,
  'defrag-copy': ({ member }) => p`${b`${name(member)} 整理 db 的碎片。`}它把有效数据复制到一个新文件。`,
  'defrag-rule': ({ before, after }) =>
    p`${b`只有整理碎片才会归还磁盘空间。`}文件从 ${humanBytes(before)} 缩小到 ${humanBytes(after)}。`,
  'rotation-setup': () => b`先不断写入，直到 WAL 需要切分。`,
  'rotation-cause': () => b`条目不断追加，当前段超过了大小上限。`,
  'rotation-effect': ({ member }) => b`${name(member)} 关闭这一段，新开一段。`,
  'rotation-rule': () => p`${b`新条目写入新的段。`}有了切分，旧条目才能整段删除。`,
  'rotation-what-if': () => p`如果一次写入装不下呢？`,
  'oversize-cause': ({ member }) => p`${b`这次写入太大，装不下。`}${name(member)} 照样追加，远远超出上限。`,
  'oversize-rule': () => p`${b`一条记录从不跨段存放。`}etcd 写完之后才检查大小。`,
  'snapshot-setup': () => b`先积累条目，直到该生成快照。`,
  'snapshot-due': ({ limit }) => p`${b`etcd 统计已应用的条目数。`}超过 ${limit} 个就生成快照。`,
  'snapshot-cause': ({ index }) => b`db 已包含条目 ${index} 及之前的全部结果。`,
  'snapshot-effect': ({ member, index }) =>
    p`${b`${name(member)} 用快照标记条目 ${index}。`}键已在 db 里，不必复制。`,
  'snapshot-rule': ({ index }) =>
    p`${b`有了快照，旧条目就不再需要。`}条目 ${index} 及之前的都在 db 里，计数重新开始。`,
  'snapshot-what-if': ({ member }) => p`如果 ${name(member)} 重启呢？`,
  'restart-setup': () => b`先生成快照，再写入两次。`,
  'restart-crash': ({ member }) => b`${name(member)} 宕机，内存里的日志丢失。`,
  'restart-replay': ({ member, index }) =>
    p`${b`${name(member)} 重启并重放 WAL。`}它从条目 ${index} 的快照之后开始。`,
  'restart-rule': ({ replayed, last }) => p`${b`快照让重启更快。`}${last} 个条目中只重放了 ${replayed} 个。`,
  'purge-setup': () => b`先积累几个段，等待清理。`,
  'purge-snapshot': ({ index }) =>
    p`${b`快照覆盖了条目 ${index} 及之前的条目。`}旧的段还在，新的段继续增加。`,
  'purge-cause': ({ keep }) => p`${b`etcd 每 30 秒清理一次 WAL。`}这里保留最新的 ${keep} 个段（默认 5 个）。`,
  'purge-effect': ({ member, count }) =>
    p`${b`${name(member)} 删除最旧的 ${count} 个段。`}其中的条目都已被快照覆盖。`,
  'purge-rule': () => p`${b`清理让 WAL 不会无限增长。`}它只删除重启不再需要的段。`,
  'purge-what-if': () => p`如果没有快照呢？`,
  'no-snapshot-setup': () => b`先积累几个段，但不生成新快照。`,
  'no-snapshot-effect': ({ count }) => p`${b`这次清理什么也没删。`}重启需要全部 ${count} 个段。`,
  'no-snapshot-rule': () => p`${b`没有快照，WAL 只增不减。`}清理只能删除快照覆盖的段。`,
  'recovery-setup': ({ member }) => p`${b`${name(member)} 先存下一次写入。`}宕机后它还在吗？`,
  'recovery-crash': ({ member, index }) =>
    p`${b`${name(member)} 宕机，内存清空。`}条目 ${index} 仍在磁盘上的 WAL 里。`,
  'recovery-restart': ({ member }) => p`${b`${name(member)} 重启。`}它重放 WAL，在内存中重建日志。`,
  'recovery-apply': ({ member, index }) =>
    p`${b`${name(member)} 得知条目 ${index} 已提交。`}它重新应用这次写入。`,
  'recovery-rule': () => p`${b`写入只要在 WAL 落盘，宕机也不会丢。`}重启时会从 WAL 读回来。`,
  'recovery-what-if': () => p`如果 fsync 还没完成呢？`,
  'unsynced-append': ({ member, index }) =>
    p`${b`${name(member)} 在内存中追加条目 ${index}。`}fsync 还没完成。`,
  'unsynced-crash': ({ index }) => p`${b`断电了，条目 ${index} 随之消失。`}它还没写上磁盘。`,
  'unsynced-restart': ({ member, last }) => p`${b`${name(member)} 重启并重放 WAL。`}日志只到条目 ${last}。`,
  'unsynced-rule': ({ member, index }) =>
    p`${b`写入要等 fsync 之后才算数。`}${name(member)} 还没确认条目 ${index}。`,
}
