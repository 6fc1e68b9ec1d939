import type { texts as english } from '../en/logs-view.ts'

export const texts: typeof english = {
  older: '更早',
  newest: '最新',
  table: 'Raft 日志',
  member: '成员',
  column: (p) => (p.first === p.last ? `索引 ${p.first}` : `索引 ${p.first} 到 ${p.last}`),
  cell: (p) => `${p.member}，索引 ${p.index}，任期 ${p.term}，${p.content}，${p.state}`,
  fold: (p) => (p.first === p.last ? `显示条目 ${p.first}` : `显示条目 ${p.first} 到 ${p.last}`),
  snapshot: (p) => `到 ${p.last} 为止的条目在快照里`,
  noEntry: '没有条目',
  buffered: '未落盘',
  durable: '已落盘',
  committed: '已提交',
  applied: '已应用',
}
