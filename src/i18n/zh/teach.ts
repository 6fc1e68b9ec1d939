import type { TranslatedCatalog } from '../catalog.ts'
import type { teachTexts as en } from '../en/teach.ts'

export const teachTexts: TranslatedCatalog<typeof en> = {
  title: '用运行中的集群来教学',
  intro: '讲课、布置作业、批改。学生只需要一个链接。',
}
