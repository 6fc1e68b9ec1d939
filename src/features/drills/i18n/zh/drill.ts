import type { TranslatedCatalog } from '../../../../web/i18n/catalog.ts'
import type { texts as en } from '../en/drill.ts'

export const texts: TranslatedCatalog<typeof en> = {
  onCall: '值班',
  staging: '告警还没触发，正在播放开头那几分钟。',
  leave: '退出演练',

  covered: '图先遮住，集群照常运行。',
  kept: '全都记着，事后可以看。',
  coveredToo: '也盖住了',
  writes: (p) => `${p.n} 次写入在等回复`,
  answered: '写入都有回复',
  took: (p) => `最近一次用了 ${p.seconds} 秒`,
  failed: (p) => `${p.n} 次失败`,
  since: (p) => `从 ${p.at} 起`,
  critical: (p) => `严重，从 ${p.at} 起`,
  logs: '服务器日志',
  tools: '看哪一样',

  consoleHint: '控制台里可以输入你上班时会敲的命令。能动手做的有 start、stop、restart 和 wipe。',
  sinceAlert: '告警持续时间',
  lift: '看答案',
  sinceBegin: '已用时间',
  ends: '演练就此结束',

  over: (p) => `响铃后 ${p.after}，解决了。`,
  gaveUp: (p) => `响铃后 ${p.after}，你看了答案。`,
  firstStep: (p) => `${p.after} 时你才第一次动手。`,
  noStep: '你只看了看，什么也没改。',
  unanswered: (p) => (p.n === 0 ? '没有写入失败。' : `前后共有 ${p.n} 次写入没等到回复。`),
  happened: '事情经过',
  alertFired: '告警触发',
  liftedHere: '看了答案',
  overHere: '解决了',
  quicker: (p) => `${p.n} 行就能恢复原样`,
  replay: '从头重放',
  again: '再来一次',
  next: '下一个电话',
  seeMore: '为什么会这样：',
  reportTab: '事故报告',
}
