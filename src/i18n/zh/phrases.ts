import type { ReplyFinding } from '../../model/events/reply.ts'
import { createPhraseFormatters, type LocaleConventions } from '../phrases.ts'
import { codeTextPart, p, type RichTextPart } from '../text-part.ts'

export const locale: LocaleConventions = {
  intl: 'zh-CN',
  listSeparator: '、',
  comma: '，',
  semicolon: '；',
  period: '。',
  space: '',
  // 票 also means "ticket". The lookbehind excludes 张票 and 门票, which are not votes.
  termBoundaries: ['(?<![张门])', ''],
}

/** Quotes a key, a value or a command. The reader may have written it in Chinese, which would run into the sentence. */
export function quote(text: string): readonly RichTextPart[] {
  return p`“${codeTextPart(text)}”`
}

export const phrases = createPhraseFormatters(locale, {
  you: '你',
  your: '你的',
  possessive: (name) => `${name} 的`,
  nobody: '没有成员',
  term: (n) => `任期 ${n}`,
  termSeparator: '、',
  logPoint: (term, index) => p`${term}，索引 ${index}`,
  entryOfTerm: (at) => `任期 ${at.term} 的第 ${at.index} 条`,
  rangeSeparator: '–',
  // Counts in the guide come before a measure word: 两台, not 二台.
  numerals: '零 一 两 三 四 五 六 七 八 九'.split(' '),
  units: { ms: '毫秒', s: '秒' },
  sources: { raft: 'Raft 论文 ', thesis: 'Raft 博士论文 ', docs: 'etcd 文档：' },
  entryLabels: {
    change: { added: '加入', 'learner-added': '学习者', removed: '移除', promoted: '提升', updated: '更新' },
    joint: '联合',
    leaveJoint: '退出联合',
    attributes: (name) => `${name} 启动`,
    noOp: '空条目',
    granted: (id, ttl) => `租约 ${id} ${ttl} 秒`,
    revoked: (id) => `撤销 ${id}`,
    alarms: '查看告警',
    raised: '告警',
    disarmed: '解除告警',
  },
})

export const {
  clientListParts,
  clientPart,
  clientPossessive,
  entryRangeParts,
  formatEntryLabel,
  formatList,
  formatLocalizedDuration,
  logPointParts,
  memberListParts,
  termListParts,
  termPart,
} = phrases

export function formatReplyFinding(finding: ReplyFinding): string {
  switch (finding.kind) {
    case 'alarms':
      return finding.alarms.length === 0 ? '没有告警' : `告警：${finding.alarms.join('、')}`
    case 'leases':
      return `${finding.count} 个租约`
    case 'lease-left':
      return `剩余 ${finding.seconds} 秒`
    case 'lease-expired':
      return '租约已到期'
    case 'first-in-line':
      return '排在第一位'
    case 'queued':
      return '前面还有会话'
    case 'no-keys':
      return '没有匹配的键'
    case 'auth-on':
      return '认证已开启'
    case 'auth-off':
      return '认证未开启'
    case 'leader':
      return '是领导者'
    case 'not-leader':
      return '不是领导者'
    case 'no-leader':
      return '没有领导者'
    case 'nothing-deleted':
      return '没有删除任何键'
    case 'condition-failed':
      return '条件不成立'
  }
}
