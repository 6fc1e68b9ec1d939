import type { Catalog } from '../../../../i18n/catalog.ts'

const slideExport: Catalog<'slideExport'> = {
  title: '导出到幻灯片',
  image: '图片',
  moment: '时刻',
  onScreen: '使用当前画面',
  imageFailed: '图片生成失败。请关闭对话框后重试。',
  saveAs: (p) => `保存 ${p.format}`,
  saved: (p) => `已保存 ${p.name}`,
  imageTooLarge: '图片太大，这个浏览器无法生成。请改存 SVG。',
  stretch: '时间范围',
  presets: {
    selected: '选中的片段',
    election: '最近一次选举',
    action: '上次操作至今',
    all: '从头开始',
  },
  from: '起点（秒）',
  to: '终点（秒）',
  badStretch: (p) => `起点和终点要在 0 到 ${p.end} 秒之间，且终点晚于起点。`,
}

const handout: Catalog<'handout'> = {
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

const presentation: Catalog<'presentation'> = {
  resume: '回到故事',
  foldColumn: '收起侧栏',
  unfoldColumn: '展开侧栏',
  previous: '上一步',
  room: '讲课模式',
  next: '下一步',
  progress: (p) => `第 ${p.n} 步，共 ${p.of} 步`,
  staging: '正在搭建集群……',
  blank: '屏幕已变黑，按任意键回来。',
  end: '讲完了。按任意键回到画面。',
  allScenes: '目录：j',
  breakIt: '自己动手：x',
  showLogs: '日志：v',
  showCluster: '集群：v',
  code: '二维码：q',
  codeLabel: '显示二维码',
  exit: '退出：Esc',
  exitLabel: '退出讲课模式',
  qr: '扫一扫，在手机上打开这一刻。',
  qrTooLong: '这次运行太长，放不进二维码，请改发链接。',
  places: '故事',
  answers: '选项',
}

const lecture: Catalog<'lecture'> = {
  outline: '提纲',
  recap: '回顾',
  minutes: (p) => `${p.n} 分钟`,
  progress: (p) => `第 ${p.n} 节，共 ${p.of} 节`,
}

export const texts = { slideExport, handout, presentation, lecture }
