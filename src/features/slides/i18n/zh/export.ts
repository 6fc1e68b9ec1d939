import type { texts as english } from '../en/export.ts'

export const texts: typeof english = {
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
