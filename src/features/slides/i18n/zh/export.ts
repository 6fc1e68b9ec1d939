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
  video: '视频',
  stretch: '时间范围',
  demoSummary: (p) => `约 ${p.seconds} 秒，是带字幕的完整演示。`,
  presets: {
    demo: '当前演示',
    selected: '选中的片段',
    election: '最近一次选举',
    action: '上次操作至今',
    all: '从头开始',
  },
  from: '起点（秒）',
  to: '终点（秒）',
  summary: (p) =>
    `约 ${p.seconds} 秒，画面是${p.inside === null ? { cluster: '集群图', logs: '日志图', sequence: '时序图' }[p.stage] : ` ${p.inside} 的内部`}，带字幕，速度与页面播放时相同。`,
  badStretch: (p) => `起点和终点要在 0 到 ${p.end} 秒之间，且终点晚于起点。`,
  tooLong: (p) => `视频会超过 ${p.minutes} 分钟。请缩短范围，或调高播放速度。`,
  saveVideo: '保存视频',
  rendering: '正在生成视频…',
  cancel: '取消',
  canceled: '已取消。',
  noEncoder: '浏览器无法在这里编码视频：请用新版浏览器，通过 https 或 localhost 打开本页。',
  videoFailed: '视频生成失败。请重试，或缩短范围。',
}
