import type { texts as en } from '../en/open-files.ts'
import type { TranslatedCatalog } from '../catalog.ts'

export const texts: TranslatedCatalog<typeof en> = {
  title: '打开真实文件',
  intro:
    '用真实 etcd 的文件启动集群：数据目录、快照，或者它们的 .tar、.tar.gz、.zip 压缩包。也可以直接把文件拖到页面上。',
  privacy: '文件只留在这个标签页里，不会上传、保存或写进链接。',
  chooseFolder: '选择文件夹',
  chooseFiles: '选择文件',
  cancel: '取消',
  reading: '正在读取文件…',

  started: (p) => `集群从你的文件启动，运行 etcd ${p.release}。`,
  restored: (p) => `你的快照已恢复为单成员集群，运行 etcd ${p.release}。`,
  alone: (p) => `有文件的成员没有过半，所以 ${p.member} 用 --force-new-cluster 单独启动。`,
  exited: (p) => `${p.member} 用这些文件启动后退出，etcd ${p.release} 也会如此：${p.message}`,

  'not-etcd': '这不是 etcd 的数据目录或快照，也不是它们的压缩包。',
  'no-wal': '这些文件里没有 WAL：请打开完整的数据目录，或者单独打开 db 文件。',
  'too-large': '这些文件太大，无法模拟：不计 WAL 的预分配空间，上限是 128 MB，压缩后 12 MB。',
  'too-many-files': '文件太多：请只打开数据目录。',
  'too-many-members': '这个集群的成员超过 9 个，无法模拟。',
  'unsupported-archive': '只能读取 .tar、.tar.gz 和 .zip 压缩包：请先解压，再打开其中的文件。',
  'bad-archive': '这个压缩包已损坏、不完整，或者里面不是 etcd 的文件。',
  'bad-snapshot': '这个快照已损坏或不完整，无法恢复。',
  'several-snapshots': '这里有多个快照：请只打开一个。',
  'mixed-clusters': '这些数据目录属于不同的集群：请只打开同一个集群的。',
  'duplicate-member': '有两个数据目录属于同一个成员：请只打开其中一个。',
  unreadable: '无法读取这些文件。',
}
