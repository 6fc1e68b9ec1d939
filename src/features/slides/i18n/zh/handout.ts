import type { TranslatedCatalog } from '../../../../i18n/catalog.ts'
import type { texts as en } from '../en/handout.ts'

export const texts: TranslatedCatalog<typeof en> = {
  handout: '讲义',
  slides: '幻灯片',
  savePdf: '存为 PDF',
  pdfHint: '在打印对话框里选择“另存为 PDF”。',
  print: '打印',
  close: '关闭',
  preparing: '正在画图……',
  failed: '图没有画出来。',
  answers: '答案',
  right: '对',
}
