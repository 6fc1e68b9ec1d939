import type { ClusterCaptionFacts } from '../../../model/steps/captions.ts'
import { b, memberTextPart as name, p, type StepCaptionTable } from '../../text-part.ts'

export const clusterStepCaptions: StepCaptionTable<ClusterCaptionFacts> = {
  'heartbeats-sent': ({ leader, ms }) =>
    p`${b`领导者${name(leader)}每${ms}毫秒发一次心跳。`}每次心跳都会重置跟随者的计时器。`,
  'heartbeats-missed': ({ member }) => p`${b`现在心跳到不了${name(member)}。`}它的选举计时器越走越少。`,
  'heartbeats-resumed': ({ member }) => p`${b`一次心跳及时赶到。`}${name(member)}的计时器又满了。`,
  'heartbeats-rule': ({ leader }) =>
    p`${b`心跳阻止选举。`}只要心跳不断，计时器就不会走完，${name(leader)}就一直是领导者。`,
  'heartbeats-what-if': () => p`如果心跳一直到不了呢？`,
  'heartbeats-timeout': ({ member }) => p`${b`${name(member)}超时了。`}它认为领导者已经不在，于是请求投票。`,
  'heartbeats-timeout-rule': ({ leader, isIgnored }) =>
    p`${b`收不到心跳，跟随者就会发起选举。`}${isIgnored ? p`这里${name(leader)}仍然在位，所以请求被忽略了。` : p`它分不清是链路断了还是领导者宕机了。`}`,
  'election-crash': ({ leader }) => p`${b`领导者${name(leader)}宕机。`}没有了心跳，选举计时器越走越少。`,
  'election-pre-vote': ({ member }) => p`${b`${name(member)}超时了。`}它先用预投票确认自己能够当选。`,
  'election-vote': ({ member, term }) =>
    p`${b`${name(member)}开启任期${term}，请求投票。`}每个成员在一个任期里只有一票。`,
  'election-won': ({ member }) =>
    p`${b`${name(member)}得票过半，当选领导者。`}有了它的心跳，计时器就不会超时。`,
  'election-rule': ({ member, term }) =>
    p`${b`得到过半选票才能成为领导者。`}两组过半的成员必有交集，所以任期${term}只有${name(member)}一个领导者。`,
  'election-what-if': () => p`如果两个成员同时超时呢？`,
  'split-crash': ({ leader }) => p`${b`${name(leader)}宕机。`}这一次，两个选举计时器同时走完。`,
  'split-votes': ({ first, second }) =>
    p`${b`${name(first)}和${name(second)}都在请求投票。`}谁先来问，成员就投给谁。`,
  'split-tie': ({ term }) => p`${b`选票被瓜分，任期${term}没有领导者。`}计时器以随机的时长重新开始。`,
  'split-retry': ({ member, term }) => p`${b`${name(member)}超时，再次发起选举。`}它赢得了任期${term}。`,
  'split-rule': () => p`${b`随机超时打破平局。`}选票被瓜分只会耽误一点时间，而且很少连续发生。`,
  'vote-setup': ({ stale }) => p`${b`先让${name(stale)}错过两次写入。`}它还能得到选票吗？`,
  'vote-cause': ({ leader, candidate, last, isPre }) =>
    p`${b`${name(leader)}宕机，${name(candidate)}请求投票。`}${isPre ? p`预投票请求里写着：我的日志到${last}为止。` : p`请求里写着：我的日志到${last}为止。`}`,
  'vote-effect': ({ voter, own, theirs }) =>
    p`${b`${name(voter)}拒绝投票。`}它自己的日志已经到了${own}，超过了${theirs}。`,
  'vote-answers': ({ stale }) => p`${b`所有的回答都是拒绝。`}${name(stale)}只有自己的一票。`,
  'vote-rule': ({ stale, isCommitted }) =>
    p`${b`日志落后就得不到选票。`}${isCommitted ? p`${name(stale)}要是当选，就会覆盖已提交的条目。` : p`${name(stale)}缺少的条目有可能已经提交。`}`,
  'vote-what-if': ({ stale }) => p`如果${name(stale)}没有落后呢？`,
  'granted-setup': ({ member }) => p`${b`这次${name(member)}收到了两次写入。`}它能得到选票吗？`,
  'granted-effect': ({ voter, member }) => p`${b`${name(voter)}同意了。`}${name(member)}的日志不比它的旧。`,
  'granted-won': ({ member, term }) =>
    p`${b`选票飞向${name(member)}。`}票数一过半，它就成为任期${term}的领导者。`,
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
