import type { TranslatedCatalog } from '../catalog.ts'
import type { tourTexts as en } from '../en/tour.ts'

export const tourTexts: TranslatedCatalog<typeof en> = {
  name: '第一步',
  field: '要存的词',
  write: '写入',
  crash: (p) => `让 ${p.name} 宕机`,
  skip: '跳过导览',
  skipHint: '直接进入演练场，以后也不再显示导览',
  finish: '进入演练场',
  onDisks: (p) => `${p.word}：在 ${p.n} 块磁盘上`,
  deleted: (p) => `${p.word}：已删除${p.n === 0 ? '' : `，仍在 ${p.n} 份日志里`}`,
  showRevisions: '查看它的修订号历史',
  challenge: (p) => `你能让集群忘掉 ${p.word} 吗？`,
}
