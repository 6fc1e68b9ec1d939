import type { TranslatedCatalog } from '../catalog.ts'
import type { texts as en } from '../en/side-by-side.ts'

export const texts: TranslatedCatalog<typeof en> = {
  which: '看哪一次运行',
  hasBug: '有这个 bug',
  hasFix: '已修复',
  same: '其余完全一样',
  without: '没有这条规则',
  with: '有这条规则',
  broken: '有承诺被打破',

  ok: '成功',
  nothing: '结果是空的',
  waits: '还在等待',
  noAnswer: '没有响应',
  heardNothing: '什么也没收到',
  holds: (p) => `${p.members} 上是 ${p.value}`,
  lacks: (p) => `${p.members} 上没有`,
  down: '宕机',
  leads: '领导者',
  inTerm: (p) => `${p.name}，任期 ${p.term}`,
  nobody: '没有',
}
