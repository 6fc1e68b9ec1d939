import type { GlossaryTermId } from '../../story/guide/terms.ts'
import type { GlossaryEntry } from '../en/glossary.ts'

export const glossaryEntries: Readonly<Record<GlossaryTermId, GlossaryEntry>> = {
  member: {
    term: '成员（member）',
    definition: '保存同一份数据的服务器，一台就是一个成员，未运行的也算。',
    forms: ['成员'],
  },
  leader: {
    term: '领导者（leader）',
    definition: '由它给写入排好先后，其他成员照着复制。',
    forms: ['领导者'],
  },
  follower: {
    term: '跟随者（follower）',
    definition: '复制领导者的日志；收不到领导者的消息了，就可能自己接班。',
    forms: ['跟随者'],
  },
  candidate: {
    term: '候选人（candidate）',
    definition: '想当领导者，正在向别的成员拉票。',
    forms: ['候选人'],
  },
  vote: {
    term: '票（vote）',
    definition: '成员对候选人说一声“选你”；每次选举只该投一票，免得选出两个。',
    forms: ['投票', '票'],
  },
  heartbeat: {
    term: '心跳（heartbeat）',
    definition: '领导者隔一会儿报一声“我在”，免得大家另选一个。',
    forms: ['心跳'],
  },
  'election-timeout': {
    term: '选举超时（election timeout）',
    definition: '跟随者多久收不到领导者的消息，就自己出来参选。',
    forms: ['选举超时'],
  },
  'pre-vote': {
    term: '预投票（pre-vote）',
    definition: '参选前先问一声“会选我吗？”，选不上就不惊动大家。',
    forms: ['预投票'],
  },
  'check-quorum': {
    term: '过半检查（check-quorum）',
    definition: '响应它的成员太少，领导者就不再领导，免得客户端白等。',
    forms: ['过半检查'],
  },
  majority: {
    term: '过半成员（majority）',
    definition: '超过一半的投票成员。任意两组这样的成员，至少有一个重合。',
    forms: ['过半成员', '过半的成员', '过半'],
  },
  quorum: {
    term: '法定人数（quorum）',
    definition: '过半最少要几个投票成员：5 个里要 3 个，4 个里也要 3 个。是一个数，不是一群成员。',
    forms: ['法定人数'],
  },
  term: {
    term: '任期（term）',
    definition: '给选举编号，好分清新旧领导者；写入不会改变它。',
    forms: ['任期'],
  },
  revision: {
    term: '修订号（revision）',
    definition: '给改动编号，不管改的是哪个键，好找回从前的值；选举不会改变它。',
    forms: ['修订号'],
  },
  version: {
    term: '版本（version）',
    definition: '只数一个键：从创建算起写过几次，别的键怎么改都不算。',
    forms: ['版本'],
  },
  'raft-index': {
    term: 'raft 索引（raft index）',
    definition: '条目在日志里排第几；有的条目不改任何键，也照样占一个号。',
    forms: ['raft 索引'],
  },
  log: { term: '日志（log）', definition: '按先后记下发生的事，好让每个成员都照做一遍。', forms: ['日志'] },
  entry: {
    term: '条目（entry）',
    definition: '日志里的一条，比如一次写入，或者来了个新成员。',
    forms: ['条目'],
  },
  committed: {
    term: '已提交（committed）',
    definition: '过半成员都存下了，领导者也确认了：不会再丢。不过成员可能还没应用它。',
    forms: ['提交'],
  },
  applied: {
    term: '已应用（applied）',
    definition: '定下来以后，这个成员已经照做了；别的成员可能还没有。',
    forms: ['应用'],
  },
  truncated: {
    term: '截掉（truncate）',
    definition: '从日志末尾去掉，因为新领导者在那个位置记的是别的。',
    forms: ['截掉'],
  },
  'data-dir': {
    term: '数据目录（data dir）',
    definition: '成员重启后还记得的东西：wal/ 里是日志，snap/ 里是键。',
    forms: ['数据目录'],
  },
  fsync: {
    term: 'fsync（真正写到磁盘上）',
    definition: '等到数据真正写上磁盘，而不是还停在半路的内存里。',
    forms: ['fsync'],
  },
  snapshot: {
    term: '快照（snapshot）',
    definition: '所有条目到此为止的结果；存下结果，旧条目就可以扔了。',
    forms: ['快照'],
  },
  backup: {
    term: '备份（backup）',
    definition: '由你取走、放到别处的一份数据；etcd 不会自己做备份。',
    forms: ['备份'],
  },
  voter: {
    term: '投票成员（voter）',
    definition: '做决定要过半同意，它就算其中一票，还没启动也算。',
    forms: ['投票成员'],
  },
  learner: {
    term: '学习者（learner）',
    definition: '只复制数据、不投票的成员，所以谁也不用等它。',
    forms: ['学习者'],
  },
  'joint-configuration': {
    term: '联合配置（joint consensus）',
    definition: '一次换几个投票成员时，旧的要过半，新的也要过半，才算数。',
    forms: ['联合配置'],
  },
  tombstone: {
    term: '墓碑（tombstone）',
    definition: '删除时写下的一笔：“从这里起没有了”；旧值并没有动。',
    forms: ['墓碑'],
  },
  'b-tree': {
    term: 'B+ 树',
    definition: 'db 文件里的有序结构：各行按修订号排列，读几页就能找到任何一行。',
    forms: ['B+ 树'],
  },
  transaction: {
    term: '事务（txn）',
    definition: '几处改动一起生效，还可以带条件；谁也不会只看到一半。',
    forms: ['事务'],
  },
  watch: {
    term: '监听（watch）',
    definition: '按顺序报告键的每次改动；以前的只要还留着，也能补上。',
    forms: ['监听'],
  },
  compaction: {
    term: '压缩历史（compact）',
    definition: '忘掉某个修订号以前的旧值，每个键到那时最新的值留着；文件里腾出空位，文件本身不会变小。',
    forms: ['压缩历史', '压缩了历史'],
  },
  defragmentation: {
    term: '整理碎片（defrag）',
    definition: '把文件重写一遍，去掉空闲页，让它变小；不会删除任何数据。',
    forms: ['整理碎片'],
  },
  quota: {
    term: '配额（quota）',
    definition: '文件最多能长到多大；再写就要超出时，会触发告警。',
    forms: ['配额'],
  },
  alarm: {
    term: '告警（alarm）',
    definition: '触发以后，所有成员都拒绝写入新值，直到有人来解除。',
    forms: ['告警'],
  },
  lease: {
    term: '租约（lease）',
    definition: '键的期限：程序在运行就一直续；程序没了，键也跟着消失。',
    forms: ['租约'],
  },
  'write-ahead-log': {
    term: '预写式日志（WAL）',
    definition: '磁盘上的日志：先写它，再回复，断电也不会丢。',
    forms: ['预写式日志', 'WAL'],
  },
  segment: {
    term: '段（segment）',
    definition: '日志分成一个个文件；写满一个再开下一个，旧的才好删。',
    forms: ['日志段'],
  },
  hexadecimal: {
    term: '十六进制文件名',
    definition: '文件名里的数字是十六进制：…29.wal 里的 29，就是第 41 条。',
    forms: ['十六进制'],
  },
  'crc-chain': {
    term: 'CRC 校验链',
    definition: '每条记录带一个校验值，连前面的也一起算，哪里坏了都看得出来。',
    forms: ['CRC'],
  },
  'consistent-index': {
    term: 'db 的进度（consistent_index）',
    definition: 'db 已经做到日志的哪一条；记着它，重启后就不会重做一遍。',
    forms: ['consistent_index'],
  },
  'create-mod': {
    term: '创建 · 改动',
    definition: '这个键在哪个修订号创建，又在哪个修订号最后改过。',
    forms: ['create_revision', 'mod_revision'],
  },
  generation: {
    term: '生命周期（generation）',
    definition: '键从创建到删除的这一段。再次创建就开始新的生命周期，版本从 1 重新数。',
    forms: ['生命周期'],
  },
  delta: {
    term: '增量（delta）',
    definition: '一个修订号只保存改动过的键，每个键存的都是完整的值。',
    forms: ['增量'],
  },
  'main-sub-type': {
    term: '(main, sub, type)',
    definition: '文件里每条改动的键：修订号、它在其中排第几，删除的末尾再加一个标记。文件按这些字节排序。',
    forms: ['(main, sub, type)'],
  },
  'tree-index': {
    term: '键索引（treeIndex）',
    definition: '知道键名，就能查到它在文件里的位置；只在内存里，压缩历史时也跟着清理。',
    forms: ['键索引', 'treeIndex'],
  },
  'request-vote': {
    term: 'RequestVote（请求投票）',
    definition: '候选人请求投票的消息，带着它的任期，以及最后一个条目的索引和任期。etcd 里叫 MsgVote。',
    forms: ['RequestVote'],
  },
  'voted-for': {
    term: 'votedFor',
    definition: '成员在当前任期把票投给了谁。它要落盘，重启后才不会再投一次。',
    forms: ['votedFor'],
  },
  'append-entries': {
    term: 'AppendEntries（追加条目）',
    definition: '领导者让跟随者追加条目的消息，同时带着领导者的 commitIndex。etcd 里叫 MsgApp。',
    forms: ['AppendEntries'],
  },
  'prev-log-index': {
    term: 'prevLogIndex、prevLogTerm',
    definition: 'AppendEntries 里，新条目前面那个条目的索引和任期。跟随者没有那个条目，就拒绝追加。',
    forms: ['prevLogIndex', 'prevLogTerm'],
  },
  'next-index': {
    term: 'nextIndex',
    definition: '领导者接下来要发给某个跟随者的条目索引。它只是估计，被拒绝了就往回退。',
    forms: ['nextIndex'],
  },
  'match-index': {
    term: 'matchIndex',
    definition: '领导者确知某个跟随者的日志到哪个索引为止和自己一致。commitIndex 就是由它算出来的。',
    forms: ['matchIndex'],
  },
  'commit-index': {
    term: 'commitIndex（提交位置）',
    definition: '成员所知的最后一个已提交条目的索引。跟随者从领导者那里得知它。',
    forms: ['commitIndex'],
  },
  'last-applied': {
    term: 'lastApplied（应用位置）',
    definition: '成员已经应用的最后一个条目的索引，不会超过 commitIndex。etcd 里叫 applied index。',
    forms: ['lastApplied'],
  },
  'no-op': {
    term: '空条目（no-op）',
    definition: '新领导者上任后追加的条目，不改任何键。它一提交，旧任期的条目也跟着提交。',
    forms: ['空条目'],
  },
  'read-index': {
    term: 'ReadIndex',
    definition: '领导者为一次读向过半成员确认过的 commitIndex。成员应用到那个条目以后才回复。',
    forms: ['ReadIndex'],
  },
  linearizable: {
    term: '线性一致读（linearizable read）',
    definition: '一定能读到在它开始之前已经成功的写入。etcd 默认这样读，需要过半成员在线。',
    forms: ['线性一致读'],
  },
  serializable: {
    term: '串行读（serializable read）',
    definition: '成员直接用自己的数据回复。不需要过半成员在线，但可能读到旧值。',
    forms: ['串行读'],
  },
  'wal-rotation': {
    term: 'WAL 切分（rotation）',
    definition: '一个段写满后关闭它，再开下一个。新段用序号和第一个条目的索引命名。',
    forms: ['切分'],
  },
}
