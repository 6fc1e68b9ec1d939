import type { TranslatedCatalog } from '../catalog.ts'
import type { searchTexts as en } from '../en/search.ts'

export const searchTexts: TranslatedCatalog<typeof en> = {
  nothing: '没有结果，换个词试试。',
  found: (p) => `找到 ${p.n} 个`,
  exercise: '练习',
  playlist: '播放列表',
  term: '术语',
  playAnswer: '看演示',
  seeIt: (p) => `看演示：${p.title}`,
}
