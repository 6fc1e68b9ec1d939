import type { AlertName } from '../../../../model/metrics/alert-rules.ts'
import type { MetricsChartId } from '../../model/charts.ts'
import type { TranslatedCatalog } from '../../../../web/i18n/catalog.ts'
import type { AlertTextParams, texts as en } from '../en/metrics.ts'

const charts: Readonly<Record<MetricsChartId, string>> = {
  leader: '有没有领导者',
  writes: '每秒写入',
  failed: '每秒失败的请求',
  puts: 'Put 耗时（P99）',
  fsync: '日志 fsync 耗时（P99）',
  sends: '每秒发送失败',
  size: 'db 大小',
}

const alerts: Readonly<Record<AlertName, (p: AlertTextParams) => string>> = {
  etcdMembersDown: (p) => `${p.value} 个成员没有响应。只要过半的还在响应，写入就照常。`,
  etcdInsufficientMembers: (p) => `只有 ${p.value} 个成员还在响应，凑不够法定人数，什么也写不进去。`,
  etcdNoLeader: (p) => `${p.who} 不知道谁是领导者，在那里什么也写不进去。`,
  etcdHighNumberOfLeaderChanges: (p) => `15 分钟里换了 ${p.value} 次领导者：磁盘慢或者网络差，心跳发不出去。`,
  etcdHighNumberOfFailedGRPCRequests: (p) => `发给 ${p.who} 的 ${p.method} 请求有 ${p.value}% 失败了。`,
  etcdGRPCRequestsSlow: (p) => `${p.who} 上，${p.method} 请求的 P99 耗时是 ${p.value}。`,
  etcdMemberCommunicationSlow: (p) => `从 ${p.who} 到 ${p.peer} 一个来回，P99 是 ${p.value}。`,
  etcdHighNumberOfFailedProposals: (p) => `${p.who} 那里每秒有 ${p.value} 次写入没有结果。`,
  etcdHighFsyncDurations: (p) => `${p.who} 的日志 fsync，P99 是 ${p.value}。谁当领导者，谁就得等自己的磁盘。`,
  etcdHighCommitDurations: (p) => `${p.who} 的 db 每次落盘，P99 是 ${p.value}。`,
  etcdBackendQuotaLowSpace: (p) => `${p.who} 的 db 已占配额的 ${p.value}%，满了就写不进去了。`,
  etcdExcessiveDatabaseGrowth: (p) => `照这个速度，${p.who} 的 db 四小时内就会写满。`,
}

export const texts: TranslatedCatalog<typeof en> = {
  ...(Object.fromEntries(Object.entries(charts).map(([id, text]) => [`chart-${id}`, text])) as {
    readonly [K in MetricsChartId as `chart-${K}`]: string
  }),
  ...(Object.fromEntries(Object.entries(alerts).map(([name, text]) => [`alert-${name}`, text])) as {
    readonly [K in AlertName as `alert-${K}`]: (p: AlertTextParams) => string
  }),

  charts: '曲线',
  leads: '粗线：该成员是领导者',
  alerts: '告警',
  critical: '严重',
  warning: '警告',
  noAlerts: '当前没有告警。',
  rings: (p) => `${p.at} 触发`,
  holds: (p) => `从 ${p.since} 起；再持续 ${p.left} 就会触发`,
  goOn: (p) => `走到 ${p.at}`,
  rules: '全部规则，写法和你的 Prometheus 一样',
  lasts: (p) => `持续 ${p.minutes} 分钟`,
  save: '保存 /metrics：',
  silent: (p) => `${p.member} 没有响应。`,
  between: (p) => `${p.from} 到 ${p.to}`,
}
