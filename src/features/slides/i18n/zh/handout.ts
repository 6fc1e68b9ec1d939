import type { TranslatedCatalog } from '../../../../web/i18n/catalog.ts'
import type { texts as en } from '../en/handout.ts'

export const texts: TranslatedCatalog<typeof en> = {
  title: '讲义',
  print: '打印',
  close: '关闭',
  preparing: '正在画图……',
  failed: '图没有画出来。',
  picture: (p) => `第 ${p.n} 步时的集群`,
  answers: '答案',
  right: '对',
}
