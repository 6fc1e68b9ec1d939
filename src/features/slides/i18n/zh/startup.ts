import type { Catalog } from '../../../../i18n/catalog.ts'

const slideLabels: Catalog<'slideLabels'> = {
  presentMenu: '全屏',
  presentHint: '给整个教室看：图大，字也大（ l ）',
  exportMenu: '导出…',
  exportHint: '把当前画面存为 SVG 或 PNG',
  handout: '讲义',
  slides: '幻灯片（PDF）',
  present: '演示你的集群',
  presentAbout: '全屏显示你的集群和全部操作，大到整个教室都看得清。',
  export: '导出到幻灯片',
  exportAbout: '把你的运行存为带解说的 SVG 或 PNG。',
  keyNext: '上一句、下一句',
  keyStories: '列出所有故事',
  keyHide: '隐藏、显示解说',
  keyQrCode: '显示二维码',
  keyLogs: '切换集群和日志视图',
  keyBreakIn: '打断故事，自己动手',
  keyBlack: '黑屏',
}

export const texts = { slideLabels }
