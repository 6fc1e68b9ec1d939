import type { TranslatedCatalog } from '../catalog.ts'
import type { texts as en } from '../en/guide-pages.ts'

export const texts: TranslatedCatalog<typeof en> = {
  home: 'etcdscope：整个 etcd 集群，就在一个浏览器标签页里',
  open: '打开演练场',
  noscriptLink: 'etcd 是怎么工作的',
  playground: (p) =>
    ({
      cluster: '一个正在运行的 etcd 集群。试试写入一个键、让成员宕机，或者添加成员。',
      logs: 'etcd 集群各成员的 Raft 日志。让一个成员宕机，再写入几个键，看它的日志怎样落后。',
      wal: 'etcd 成员的预写式日志（WAL）。不断写入，直到它切分出新的段。',
      revisions: 'etcd 成员的修订号历史。每次写入都会产生一个新的修订号。',
      inside: 'etcd 成员的内部。跟着一次写入，从 Raft 日志走到 db。',
    })[p.view],
  playAnswer: '看演示',
  answerScript: '实验脚本',
  contents: '目录',
  learn: '学习',
}
