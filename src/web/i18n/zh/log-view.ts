import type { texts as en } from '../en/log-view.ts'

export const texts: typeof en = {
  diagnosis: '诊断',
  evidence: '证据',
  source: (p) => (p.file === '' ? `第 ${p.line} 行` : `${p.file}:${p.line}`),
  about: (name: string) => `涉及 ${name}`,
  next: '接下来要收集什么',
  recover: '如何恢复',

  strip: '领导者时间线',
  range: '时间范围',
  incident: '故障前后',
  wholeLog: '整份日志',
  unnamed: '本日志',
  term: (term) => `任期 ${term}`,
  leader: '领导者',
  noLog: '没有日志',
  marks: { start: '启动', stop: '停止', 'no-leader': '失去领导者', warning: '警告' },
  asText: '以文字显示',
  noLeaders: '从这些日志看不出谁是领导者。',
  led: (p) =>
    `${p.name} 是任期 ${p.term} 的领导者${p.from === null ? '' : `，从 ${p.from} 开始`}${p.to === null ? '' : `，到 ${p.to} 结束`}。`,
  marked: (p) => `${p.name}：${p.n === 1 ? `${p.from} ` : `${p.from} 至 ${p.to} 多次`}${p.what}。`,
  earlierTerms: (n) => `更早的 ${n} 个任期未列出。`,
}
