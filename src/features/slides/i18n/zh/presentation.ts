import type { TranslatedCatalog } from '../../../../i18n/catalog.ts'
import type { texts as en } from '../en/presentation.ts'

export const texts: TranslatedCatalog<typeof en> = {
  away: '按 PageDown 回到刚才的故事。',
  room: '讲课模式',
  next: '下一步',
  progress: (p) => `第 ${p.n} 步，共 ${p.of} 步`,
  staging: '正在搭建集群……',
  blank: '屏幕已变黑，按任意键回来。',
  end: '讲完了。按任意键回到画面。',
  allScenes: '目录：j',
  breakIt: '动手破坏：x',
  showLogs: '日志：v',
  showCluster: '集群：v',
  putAway: '收起：Esc',
  code: '二维码：q',
  qr: '扫一扫，在手机上打开这一刻。',
  qrTooLong: '这次运行太长，放不进二维码，请改发链接。',
  places: '故事',
  answers: '选项',
}
