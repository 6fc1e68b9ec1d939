import type { TranslatedCatalog } from '../catalog.ts'
import type { safetyRuleTexts as en } from '../en/rules.ts'

export const safetyRuleTexts: TranslatedCatalog<typeof en> = {
  'stale-log-vote-check': '日志不比自己旧，才投票',
  'persist-vote': '票先落盘，再投出去',
  'fsync-before-answer': '写入先落盘，再确认',
  'commit-own-term': '领导者只数自己任期的条目',
  'log-matching-check': '新条目要和前一条接得上',
  'majority-quorum': '过半成员确认才算数',
  'read-index-confirmation': '读之前，领导者先问自己还领不领导',
  'no-op': '新领导者先写一条空条目',
  'pre-vote': '参选前先问能不能选上',
  'check-quorum': '响应它的成员太少，领导者就不再领导',
  'strict-reconfig-check': '成员变更检查',
  off: (p) => `已关闭规则：${p.rules}`,
  severalOff: (p) => `关闭了 ${p.n} 条规则`,
  linkNote: '打开链接的人，会看到关了哪条规则。',
}
