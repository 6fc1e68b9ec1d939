import type { Lang } from '../../../base/lang.ts'
import { CITED_RULES, type CitedRule } from '../../../model/claims/why-card.ts'

interface RuleText {
  /** Statement of the rule. It must hold in every run, which `tests/support/claims/rules.ts` verifies. */
  readonly rule: string
  /** How etcd differs from the Raft paper on this rule. */
  readonly etcdDifference?: string
}

/** Formats the sources of a rule, such as `Raft §5.2, thesis §9.6`. */
export function formatRuleCitation(rule: CitedRule, lang: Lang): string {
  const { raft, thesis, docs } = { raft: null, thesis: null, docs: null, ...CITED_RULES[rule] }
  const zh = lang === 'zh'
  return [
    raft === null ? null : `Raft${zh ? ' 论文' : ''} ${raft}`,
    thesis === null ? null : `${zh ? 'Raft 博士论文' : 'Raft thesis'} ${thesis}`,
    docs === null ? null : `${zh ? 'etcd 文档：' : 'etcd documentation: '}${docs}`,
  ]
    .filter((source) => source !== null)
    .join(zh ? '，' : ', ')
}

export const CITED_RULE_TEXTS: Readonly<Record<CitedRule, Readonly<Record<Lang, RuleText>>>> = {
  'one-vote': {
    en: {
      rule: 'One vote a term, first come first served, and only for a log that is not behind the voter’s own. It is on disk before the answer leaves, so a restart cannot make anybody vote twice.',
    },
    zh: {
      rule: '每个任期只有一票，先到先得，而且只投给日志不比自己旧的。回复发出之前票已经落盘，所以重启也不会投两次。',
    },
  },
  'pre-vote': {
    en: {
      rule: 'A pre-vote binds nobody: a new term begins only once a majority has said that it would vote.',
    },
    zh: { rule: '预投票谁也不约束：过半的成员说愿意投，新任期才开始。' },
  },
  'up-to-date': {
    en: {
      rule: 'A voter says no to a candidate whose log is behind its own: first the last terms are compared, then the last indexes. So no leader lacks what was committed.',
    },
    zh: {
      rule: '候选人的日志比自己旧，就不投给它：先比最后条目的任期，再比索引。这样，领导者不会缺少已经提交的条目。',
    },
  },
  'known-leader': {
    en: {
      rule: 'Who knows the leader of a term votes for nobody else in it.',
      etcdDifference:
        'The paper looks only at the vote that was given; etcd also at the leader that is known.',
    },
    zh: {
      rule: '这个任期已经有了领导者，就不再投给别人。',
      etcdDifference: '论文只看有没有投过票；etcd 还看知不知道领导者。',
    },
  },
  'old-term': {
    en: { rule: 'What is asked in an older term has no effect.' },
    zh: { rule: '旧任期的请求，不起作用。' },
  },
  'leaders-lease': {
    en: {
      rule: 'Who leads, or heard a leader lately, disregards requests for a vote. So a member that was cut off cannot unseat a leader that works.',
      etcdDifference: 'etcd does this only with check-quorum on, as here.',
    },
    zh: {
      rule: '领导者自己，还有刚收到过它消息的成员，都不理会投票请求。这样，断开过的成员推翻不了正常工作的领导者。',
      etcdDifference: 'etcd 只在开启过半检查（check-quorum）时这样做，这里开着。',
    },
  },
  'majority-wins': {
    en: {
      rule: 'Whoever has the votes of a majority leads the term. Any two majorities share a member, and that one votes only once a term: nobody else can win it.',
      etcdDifference: 'The candidate’s own vote counts only once it is on its own disk.',
    },
    zh: {
      rule: '得到过半的票就领导这个任期。随便两组过半的成员，总有一个两边都在，而它每个任期只投一票：不会有第二个赢家。',
      etcdDifference: '候选人自己的一票，落盘以后才算。',
    },
  },
  'cannot-win': {
    en: {
      rule: 'Who cannot reach a majority any more has lost, and follows again.',
      etcdDifference: 'The paper’s candidate counts no refusals: it waits until its timer fires again.',
    },
    zh: {
      rule: '再也凑不够过半的票，就是落选了，变回跟随者。',
      etcdDifference: '论文里的候选人不数拒绝，只等定时器再次到期。',
    },
  },
  'log-matching': {
    en: {
      rule: 'Entries are taken only right behind an entry that both logs have, with the same index and term. Then everything before it is the same too.',
      etcdDifference:
        'The paper goes back one entry at a time; etcd’s refusal carries an index and a term, so that whole terms are skipped.',
    },
    zh: {
      rule: '只有紧接在两边索引和任期都相同的条目后面，才收下新条目。那么之前的也全都相同。',
      etcdDifference: '论文一次退一条；etcd 的拒绝带着索引和任期，可以跳过整个任期。',
    },
  },
  'leaders-log': {
    en: {
      rule: 'Where two logs differ the leader’s wins. What is committed is never struck, since no leader lacks it.',
    },
    zh: { rule: '两份日志不一样，以领导者的为准。已经提交的不会被截掉，因为领导者都有。' },
  },
  commit: {
    en: {
      rule: 'A leader commits an entry of its own term once it knows that a majority has stored it, and with it all before. From then on nobody who lacks it is elected.',
      etcdDifference:
        'A leader sends entries before they are on its own disk, and counts its own copy only after its fsync (thesis §10.2.1).',
    },
    zh: {
      rule: '自己任期的条目过半的成员都存下了，而且领导者知道了，才算提交，之前的也一起提交。从此，没有它的成员选不上。',
      etcdDifference: '领导者自己还没落盘就把条目发出去，自己的那份要等 fsync 之后才算（博士论文 §10.2.1）。',
    },
  },
  'own-term': {
    en: {
      rule: 'Only entries of the leader’s own term are committed by counting copies; older ones come along with them.',
      etcdDifference: 'This is why etcd’s leader appends an empty entry first.',
    },
    zh: {
      rule: '只有领导者自己任期的条目，才靠数副本提交；更早的跟着一起提交。',
      etcdDifference: '所以 etcd 的领导者一上任就先追加一个空条目。',
    },
  },
  'check-quorum': {
    en: {
      rule: 'A leader that no majority answers stops leading: behind its back the others may have elected another.',
      etcdDifference:
        'The paper’s leader leads on, alone, until it hears of a later term; etcd turns check-quorum on.',
    },
    zh: {
      rule: '响应它的没有过半，就不再领导：另一边可能已经选出了新的领导者。',
      etcdDifference:
        '论文里的领导者会独自领导下去，直到得知有更高的任期；etcd 开启了过半检查（check-quorum）。',
    },
  },
  'later-term': {
    en: {
      rule: 'Whoever hears of a later term lives in it, as a follower. So two members may lead at once for a while, but never in one term.',
    },
    zh: {
      rule: '谁得知有更高的任期，谁就跟过去，变回跟随者。所以可能有一阵子两个成员都在领导，但不会在同一个任期。',
    },
  },
  'fsync-first': {
    en: { rule: 'Save, fsync, and only then answer: nobody counts on what a crash can take.' },
    zh: { rule: '先写，再 fsync，然后才回复：断电会丢的东西，都还不算数。' },
  },
  'no-answer': {
    en: {
      rule: 'An answer says that the write is committed. No answer says neither that it was done nor that it was not: read the key to find out.',
      etcdDifference:
        'The paper numbers a client’s requests, so that a repeated one is done once. etcd does not: a put that is repeated is done again; a txn that compares is not.',
    },
    zh: {
      rule: '有回复，说明写入已经提交。没有回复，只说明不知道，不说明没写进去：读一下这个键就清楚了。',
      etcdDifference:
        '论文给客户端的请求编号，重发的只做一次。etcd 不编号：重发的 put 会再做一次；带比较的 txn 不会。',
    },
  },
  'an-error': {
    en: {
      rule: 'An error says that nothing was written, except when the database was full or the request timed out: then the write may be done.',
    },
    zh: { rule: '报错，说明什么也没写。只有两种例外：数据库满了，或者请求超时了，这时可能已经写进去了。' },
  },
  'leader-appends': {
    en: { rule: 'Only a leader appends: every write goes through its log.' },
    zh: { rule: '只有领导者能追加：每次写入都要经过它的日志。' },
  },
  'read-index': {
    en: {
      rule: 'A read sees at least everything that was committed when it arrived. It costs a round trip, and neither an entry nor an fsync.',
      etcdDifference:
        'A serializable read (etcdctl --consistency=s) skips all of this and may be old. So may, right after a crash, one by a member that is alone in its cluster: it has nobody to ask.',
    },
    zh: {
      rule: '读请求到的时候已经提交的，都看得到。代价是多跑一个来回，不用写条目，也不用 fsync。',
      etcdDifference:
        '就地读（etcdctl --consistency=s）跳过这一切，可能读到旧的。集群只有一个成员时，没有别的成员可问，刚宕机重启后也可能读到旧的。',
    },
  },
  lease: {
    en: {
      rule: 'A clock only proposes; the log decides. All members delete the lease’s keys when they apply that entry, in one revision.',
    },
    zh: { rule: '时钟只能提建议，最后由日志决定。成员应用那个条目时，在同一个修订号里删掉租约的键。' },
  },
  'leases-refreshed': {
    en: { rule: 'A lease may live longer than was asked for, never shorter.' },
    zh: { rule: '租约可能比要的长，不会更短。' },
  },
  defragmentation: {
    en: {
      rule: 'It forgets nothing, and takes the free room out of one file, that of the member that is asked: so one member after the other.',
    },
    zh: { rule: '什么也不会忘，只去掉文件里的空位；让哪个成员做，就只整理它的文件，所以要一个一个来。' },
  },
  quota: {
    en: {
      rule: 'A full quota stops every member from taking new values. To end it, make room first: compact, defragment each member, and only then etcdctl alarm disarm.',
    },
    zh: {
      rule: '配额满了，所有成员都不收新值。想解除，先腾地方：压缩历史，逐个整理碎片，最后才执行 etcdctl alarm disarm。',
    },
  },
  'snapshot-replaces-log': {
    en: { rule: 'A snapshot stands for every entry up to its own.' },
    zh: { rule: '一份快照，抵得上到它为止的所有条目。' },
  },
  compaction: {
    en: {
      rule: 'The newest value of every living key is kept. The file db does not shrink: its pages become free, and a defragmentation gives them back.',
    },
    zh: { rule: '每个还在的键都保留最新的值。db 文件不会变小：腾出来的是空闲页，整理碎片才会还给磁盘。' },
  },
  'through-the-log': {
    en: {
      rule: 'A change of the members is an entry of the log, and counts once that is applied, whether the member’s process runs or not.',
      etcdDifference:
        'In the thesis a server uses a configuration as soon as it is in its log; in etcd only when the entry is applied.',
    },
    zh: {
      rule: '成员变更是日志里的一个条目，应用了就算数，不管那个成员的进程有没有运行。',
      etcdDifference: '博士论文里，配置一进日志就用；etcd 要等应用了那个条目。',
    },
  },
  learner: {
    en: {
      rule: 'A learner gets every entry and counts in no majority, so it may start empty and be slow without harm.',
      etcdDifference:
        'The thesis counts rounds of replication before a newcomer may vote; etcd compares the two logs: 90 %.',
    },
    zh: {
      rule: '学习者收到每个条目，但不算进过半，所以从零开始慢慢追，也不碍事。',
      etcdDifference: '博士论文数的是复制了几轮，够了才让新成员投票；etcd 比的是两份日志：90%。',
    },
  },
  removed: {
    en: {
      rule: 'An id that was removed never comes back: a machine that returns is added as a new member, with an empty data directory.',
      etcdDifference:
        'In the thesis a leader that is removed steps down when that is committed; etcd’s goes on without a vote of its own until it stops itself.',
    },
    zh: {
      rule: '移除过的 ID 不会再用：回来的机器要清空数据目录，作为新成员添加。',
      etcdDifference:
        '博士论文里，移除领导者的条目一提交，它就不再领导；etcd 的会接着领导，只是没有自己的一票，直到自己停下。',
    },
  },
  'strict-check': {
    en: {
      rule: 'Strict reconfiguration check: after the change the voters that have started must be a majority, and so must those connected for 5 s. Older releases wait for every voter before they add anybody.',
    },
    zh: {
      rule: '成员变更检查：变更之后，启动过的投票成员要够法定人数，连满 5 秒的也要够。较早的版本在添加之前，还要等每个投票成员都连满。',
    },
  },
  'ready-learner': {
    en: {
      rule: 'A learner can be promoted once it has 90 % of the leader’s log: a voter that lags would raise the quorum and could not yet help to reach it.',
    },
    zh: { rule: '学习者有了领导者日志的 90% 才能提升：落后的投票成员会让法定人数变大，自己却还帮不上忙。' },
  },
  'valid-change': {
    en: { rule: 'A change is checked once more when it is applied: ids, addresses, the number of learners.' },
    zh: { rule: '变更到了应用的时候，还要再查一遍：ID、地址和学习者的个数。' },
  },
  joint: {
    en: {
      rule: 'In a joint configuration a decision needs a majority of the incoming voters and one of the outgoing ones.',
      etcdDifference:
        'The raft library can do this; etcd’s API offers only one member at a time, and its server stops at such an entry.',
    },
    zh: {
      rule: '用联合配置的时候，什么事都要新的过半，旧的也过半。',
      etcdDifference: 'raft 库支持它；etcd 的接口一次只变更一个成员，它的服务器遇到这样的条目会停下。',
    },
  },
  handover: {
    en: {
      rule: 'Only a member with the leader’s whole log is told to campaign. If that takes longer than an election timeout, the leader gives it up and leads on.',
    },
    zh: {
      rule: '只有拿到领导者全部日志的成员，才会被叫去参选。超过一个选举超时还没成，领导者就作罢，继续领导。',
    },
  },
  'told-to-campaign': {
    en: {
      rule: 'A campaign that the leader asked for is marked as such: voters answer it although they hear a leader, and there is no pre-vote.',
    },
    zh: {
      rule: '领导者叫谁参选，投票请求上会注明：别的成员就算还收得到领导者的消息，也会回复，而且没有预投票。',
    },
  },
  probe: {
    en: {
      rule: 'Until a follower has accepted an append, it gets one at a time.',
      etcdDifference:
        'The paper steps nextIndex back one by one; a refusal in etcd carries a hint and skips whole terms.',
    },
    zh: {
      rule: '跟随者收下一条追加之前，一次只发给它一条。',
      etcdDifference: '论文里的 nextIndex 一条一条往回退；etcd 的拒绝带着提示，可以跳过整个任期。',
    },
  },
  replicate: {
    en: {
      rule: 'Entries are sent ahead of their answers, as far as the window of unanswered appends goes. A refusal or a lost connection brings the leader back to probing.',
      etcdDifference:
        'The paper’s leader has no such states; pipelining is in the thesis, the window is etcd’s.',
    },
    zh: {
      rule: '条目不等确认就接着发，直到等确认的追加到了上限。一被拒绝或者断开，领导者就回头探测。',
      etcdDifference: '论文里的领导者没有这些状态；流水线见博士论文，上限是 etcd 的。',
    },
  },
  snapshot: {
    en: {
      rule: 'A follower whose next entry is no longer in the leader’s log gets the leader’s state instead. Nothing else is sent until it has arrived or failed, or the follower turns out to have caught up.',
    },
    zh: {
      rule: '跟随者要的下一个条目不在领导者的日志里了，就改发整个状态。在它送到、失败，或者跟随者自己补上之前，不发别的。',
    },
  },
  'acked-entries-kept': {
    en: {
      rule: 'What a member has acknowledged stays on its disk. A data dir that was lost or is old must not be used again: remove the member, and add it as a new one.',
    },
    zh: {
      rule: '成员确认过的，就得一直在它的磁盘上。丢过的或者旧的数据目录不能再用：先移除这个成员，再作为新成员添加。',
    },
  },
  'empty-dir': {
    en: {
      rule: 'A member that forgot its vote could vote twice in one term. So an empty dir is for a new member with an id of its own: remove the old one, then add it again.',
    },
    zh: {
      rule: '忘了自己投过票的成员，可能在一个任期里投两次。所以空目录只给有新 ID 的新成员：先移除旧的，再重新添加。',
    },
  },
  'no-room': {
    en: { rule: 'What cannot be written down must not be promised. Make room, and start the member again.' },
    zh: { rule: '写不下的就不能答应。腾出空间，再启动它。' },
  },
  'only-copy': {
    en: {
      rule: 'After a snapshot, db is the only copy of the key space that a member has: the log no longer reaches back to the start.',
    },
    zh: { rule: '有了快照以后，db 就是这个成员唯一的一份键空间：日志已经不从头开始了。' },
  },
  'hard-state': {
    en: { rule: 'The commit index never exceeds the last entry on the disk.' },
    zh: { rule: '提交位置不会超过磁盘上的最后一个条目。' },
  },
  'torn-end': {
    en: {
      rule: 'Every record carries a checksum over all records up to it. Only a torn end of the last segment is cut off and repaired; a bad record anywhere else ends the start.',
    },
    zh: {
      rule: '每条记录都带着校验和，管到它为止的全部记录。只有最后一段写坏的末尾会被切掉修好；别处有坏记录，就启动不了。',
    },
  },
}
