import type { Catalog } from '../../../../i18n/catalog.ts'

const logTableLabels: Catalog<'logTableLabels'> = {
  title: '从这些日志开始',
  about: '输入一张像论文图 7 那样的表，看谁能当选，以及这些日志是否可能出现。',
  homework: '布置作业',
  homeworkAbout: '分享一个链接，每个学生可以拿到不同的日志表。',
  back: '返回表格',
}

export const texts = { logTableLabels }
