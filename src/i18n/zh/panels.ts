import type { TranslatedCatalog } from '../catalog.ts'
import type { panelTexts as en } from '../en/panels.ts'

export const panelTexts: TranslatedCatalog<typeof en> = {
  panels: '视图',
  subject: '故事',
  disk: '磁盘',
  keys: '键',
  members: '成员',
  console: '控制台',
  covered: '这里会泄露答案。',
  'closeUp wal': 'WAL',
  'closeUp revisions': '修订号',
  'closeUp db': 'db',
  'showCloseUp wal': '在画面中显示 WAL',
  'showCloseUp revisions': '在画面中显示修订号',
  'showCloseUp db': '在画面中显示 db',

  leader: '领导者',
  follower: '跟随者',
  candidate: '候选人',
  preCandidate: '预候选人',
  learner: '学习者',
  down: '宕机',
  paused: '已暂停',

  votersHold: (p) => `数到 ${p.acked} 个，另有 ${p.stored} 个存了还没数，法定人数 ${p.quorum}`,

  loading: '集群正在启动。',
}
