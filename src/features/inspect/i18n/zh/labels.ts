import type { texts as english } from '../en/labels.ts'

export const texts: typeof english = {
  title: '检查',
  tourLink: '诊断你的日志',
  realFiles: '手上有真实的数据目录、备份或日志？',
  inspectThem: '拿来检查',
}
