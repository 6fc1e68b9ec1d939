import type { newClusterTexts as en } from '../en/new-cluster.ts'
import type { TranslatedCatalog } from '../catalog.ts'

export const newClusterTexts: TranslatedCatalog<typeof en> = {
  title: '新建集群',
  members: '成员',
  membersOf: (p) => (p.spare === 0 ? `${p.n} 个，一个也不能宕机` : `${p.n} 个，任意 ${p.spare} 个宕机都行`),
  release: 'etcd 版本',
  workload: '每秒写入',
  workloadHint: '由客户端 app 自动写；填 0，就只有你在写。',
  heartbeatMs: '心跳间隔',
  heartbeatMsHint: '领导者每隔这么久报一声“我在”。',
  electionMs: '选举超时',
  electionMsHint: '这么久（最多两倍）收不到领导者的消息，就出来参选。',
  snapshotCount: '快照间隔',
  snapshotCountHint: '存了快照，最早的日志条目就可以扔了。',
  walSegmentBytes: '日志文件大小',
  walSegmentBytesHint: '写满一个，再开下一个。',
  seed: '随机种子',
  seedHint: '凡是碰运气的事都由它定；种子相同，过程就相同。',
  ms: '毫秒',
  entries: '条',
  bytes: '字节',
  notWhole: (p) => `${p.field}：请填 ${p.least} 到 ${p.most} 之间的整数。`,
  tooShort: (p) => `选举超时至少要有五个心跳那么长，也就是不少于 ${p.least} 毫秒。`,
  start: '开始',
  cancel: '取消',
}
