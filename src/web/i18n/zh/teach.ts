import type { TranslatedCatalog } from '../catalog.ts'
import type { teachTexts as en } from '../en/teach.ts'

export const teachTexts: TranslatedCatalog<typeof en> = {
  title: '用运行中的集群来教学',
  intro: '先在演练场里搭好场景，再拿来演示、出题或写成故事。学生只需要一个链接。',
}
