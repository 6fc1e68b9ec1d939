import type { TranslatedCatalog } from '../catalog.ts'
import type { teachTexts as en } from '../en/teach.ts'

export const teachTexts: TranslatedCatalog<typeof en> = {
  title: '用运行中的集群来教学',
  intro: '先在演练场里搭好场景，再拿来演示、出题或写成故事。学生只需要一个链接。',
  present: '全屏演示',
  presentAbout: '全屏显示你的集群，字幕大到整个教室都看得清。',
  export: '导出到幻灯片',
  exportAbout: '把你的运行存为带字幕的 SVG、PNG 或视频。',
  logsAbout: '输入一张像论文图 7 那样的表，看谁能当选，以及这些日志是否可能出现。',
  assignment: '出一道题',
  assignmentAbout: '选好起点和目标，学生用链接提交答案。',
  captions: '写解说',
  captionsAbout: '给一次运行配上你的解说，做成分步讲解的故事。',
  script: '运行脚本或故事',
  scriptAbout: '粘贴实验脚本或 Markdown 故事，直接播放。',
  grades: '批改作业',
  gradesAbout: '粘贴学生的链接，逐个重放并检查是否达成目标。',
}
