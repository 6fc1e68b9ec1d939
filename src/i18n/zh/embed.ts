import type { ElementMessages } from '../element-messages.ts'

export const elementMessages: ElementMessages = {
  start: '动手试试',
  title: '在这个页面里运行的 etcd 集群',
  missing: '故事没能加载。',
}
