import type { showMeTexts as en } from '../en/show-me.ts'
import type { TranslatedCatalog } from '../catalog.ts'

export const showMeTexts: TranslatedCatalog<typeof en> = {
  title: '演示',
  heartbeats: '心跳',
  election: '选举',
  'rejected-vote': '拒绝投票',
  commit: '提交',
  'add-member': '新增一个成员',
  'replace-member': '替换一个成员',
  'catch-up': '用快照追赶',
  'revision-history': '修订号历史',
  'read-the-past': '读取历史',
  compaction: '压缩',
  'wal-rotation': 'WAL 切分',
  snapshot: '快照',
  purge: '清理旧段',
  'crash-recovery': '宕机恢复',
  raft: 'Raft',
  members: '成员',
  revisions: '修订号',
  wal: '预写式日志',
  demo: '当前演示',
  hint: '选举、提交、WAL……',
  close: '关闭',
  startOver: '从头开始',
  end: '结束演示',
  reset: '恢复默认集群',
  walSegmentBytes: (p) => `这个集群的 WAL 每段有 ${p.limit} 字节，写满一段需要的写入太多，没法演示。`,
  snapshotCount: (p) => `这个集群每 ${p.limit} 个条目才做一次快照，需要的写入太多，没法演示。`,
  snapshotCatchUpEntries: (p) =>
    `这个集群为落后的跟随者保留 ${p.limit} 个条目，要落后更多需要的写入太多，没法演示。`,
  maxWals: (p) =>
    p.limit === 0
      ? '这个集群的 max-wals 是 0，不会删除任何段。'
      : `max-wals 是 ${p.limit}，要写入很多次才会有段可以删除，没法演示。`,
  'member-limit': (p) => `这里最多容纳 ${p.max} 个成员，请先移除一个再添加。`,
  'one-voter': '这至少需要两个投票成员，而这个集群只有一个。',
  'no-spare-voter': '这至少需要三个投票成员，这样一个宕机后剩下的仍然过半。',
  joint: '集群正处于联合配置，退出之前不接受其他成员变更。',
  'vote-check-off': '这次运行关闭了投票时的日志检查，日志落后也不会被拒绝。',
  'majority-lost': (p) => `${p.members.join('、')} 的数据已无法用来启动，剩下的成员不过半。`,
  'write-rejected': (p) => `etcd 拒绝了你的写入：“${p.text}”。`,
  'not-found': '即使修复了集群，也演示不了这一幕。',
}
