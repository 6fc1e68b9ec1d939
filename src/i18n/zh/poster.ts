import type { TranslatedCatalog } from '../catalog.ts'
import type { texts as en } from '../en/poster.ts'
import { formatList } from './phrases.ts'

const ITEM_NOUNS: Readonly<Record<string, string>> = {
  member: '成员',
  entry: '条目',
  key: '键',
  revision: '修订号',
  snapshot: '快照',
  client: '卡片',
  'wal-segment': '段',
  'wal-record': 'WAL 记录',
  'db-row': 'db 行',
}

export const texts: TranslatedCatalog<typeof en> = {
  run: (p) => `模拟的 etcd 集群，启动后 ${p.seconds} 秒。`,
  insidePicture: ({ member, isDown, log, store }) =>
    [
      `etcd 成员 ${member} 的内部。`,
      isDown && '它未运行，内存是空的。',
      log?.lastIndex != null && `Raft 日志到条目 ${log.lastIndex}。`,
      log !== null &&
        `WAL 有 ${log.segments} 个段${log.segments > log.files.length ? '，最新的是' : '：'} ${formatList(log.files)}。`,
      log !== null && log.snapshotIndex > 0 && `最新的快照在条目 ${log.snapshotIndex} 处。`,
      store?.revision != null && `键索引到修订号 ${store.revision}。`,
      store !== null && store.compacted > 0 && `历史压缩到了修订号 ${store.compacted}。`,
      store !== null && `db 有 ${store.rows} 行。`,
      store?.tree != null &&
        `文件有 ${store.tree.bytes} 字节，B+ 树有 ${store.tree.depth} 层、${store.tree.leaves} 个叶子页。`,
      ...(store?.newest ?? []).map(({ main, key, value }) =>
        value === null ? `修订号 ${main} 删除了 ${key}。` : `修订号 ${main} 把 ${key} 设为 ${value}。`,
      ),
    ]
      .filter((sentence) => sentence !== false)
      .join(''),
  withLogs: (p) =>
    [
      p.picture,
      ...p.logs.map(({ name, commit, terms }) => {
        const ranges = terms.map(
          ({ term, first, last }) => `任期 ${term} 的条目 ${first === last ? first : `${first} 到 ${last}`}`,
        )
        return terms.length === 0
          ? `${name} 的日志是空的。`
          : `${name} 有${ranges.join('、')}，提交索引是 ${commit}。`
      }),
    ].join(''),
  drawnItem: (p) => `${ITEM_NOUNS[p.kind] ?? '文字'}“${p.text}”`,
  alsoShows: (p) => `${p.alt}图中有${p.phrases.join('、')}。`,
  picture: (p) =>
    [
      p.leader === null
        ? `${p.members} 个成员的 etcd 集群，没有领导者。`
        : `${p.members} 个成员的 etcd 集群，${p.leader} 是任期 ${p.term} 的领导者${p.alone ? '，但跟随者不够半数' : ''}。`,
      p.down.length > 0 && `${formatList(p.down)} 未运行。`,
      p.sides.length > 1 && `网络分区把 ${p.sides.map(formatList).join('同 ')} 隔开。`,
    ]
      .filter((sentence) => sentence !== false)
      .join(''),
}
