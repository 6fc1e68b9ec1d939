import type { AdviceTexts } from '../en/advice.ts'
import { formatList } from '../../../../web/i18n/zh/phrases.ts'

export const texts: AdviceTexts = {
  steps: {
    'known-cause': '原因可能是 etcd 的 bug。升级可以避免再次发生，但不会修复数据。',
    'compare-hashes':
      '比较各成员在同一修订号的哈希，找出不一致的那个。如果全部一致，就是误报（3.4.27、3.5.9 及更早的版本会出现），解除告警即可。',
    'free-disk': '如果磁盘已满，先腾出空间，但不要删除数据目录里的任何文件。',
    'start-others': '如果宕机成员的磁盘还在，先把它们启动起来。这不会丢数据，成功了就不必往下做。',
    'copy-data-dir':
      '改动一个成员之前，先停止它，把数据目录复制到空间充足的磁盘上。其他成员保持运行。如果停止它会让剩下的成员不再过半，先从正常的成员保存一个快照。',
    'save-snapshot': '先备份：保存一个快照。如果有成员已经停止，也复制它的数据目录。',
    'start-fixed-release':
      '用已修复的补丁版本在同一个数据目录上启动。已确认的写入不会丢失，单成员集群也一样。',
    'snapshot-on-3.6':
      '仅当必须使用 3.7.0 到 3.7.3 时：逐个成员带上这个参数启动 3.6，并写入一个键。然后去掉参数再升级。',
    'raise-quota': '想保留全部历史，就调高 --quota-backend-bytes 并逐个重启成员，跳过压缩这一步。',
    defragment: '整理碎片。单成员集群在此期间不可用。',
    compact:
      '压缩到当前修订号（会丢弃全部历史），再整理碎片。成员整理碎片时不处理请求，所以单成员集群会暂时不可用。',
    disarm: 'db 低于配额之后，解除告警。',
    'resync-member':
      '仅当集群有两个投票成员，且其中一个数据完好时：让完好的成员保持运行。另一个成员宕机期间无法移除，也不需要移除。先停止它，等完好的成员报告 no leader，再用空数据目录和 --initial-cluster-state=existing 启动它，--initial-cluster 中列出这两个成员。',
    'replace-member':
      '仅当其他成员都正常，且不算它也过半时：移除这个成员，重新添加，再用空数据目录和 --initial-cluster-state=existing 启动。',
    rejoin:
      '如果其他成员正常且过半，把它作为新成员添加，再用空数据目录和 --initial-cluster-state=existing 启动。',
    'force-new-cluster':
      '仅当过半成员永久丢失时：停止所有成员，用数据完好且日志最新的那个组建新集群。它没收到的写入会丢失。之后去掉这个参数，再逐个添加其他成员。',
    'restore-db':
      '如果它是唯一的成员，或者没有完好的成员，不要移除它。只要它的 db 比备份新，就用 db 重建集群。尚未写入 db 的数据会丢失。',
    'restore-backup':
      '最后的办法：如果它是唯一的成员，或者没有完好的成员，把最新的备份恢复到新目录。备份之后的写入会丢失。',
    'restore-file': '把它恢复到新目录。备份之后的写入会丢失。',
  },
  bugs: ({ issues, affected, fixed }) => {
    const ranges = affected.map(([first, last]) => (first === last ? first : `${first} 到 ${last}`))
    const numbers = issues.length === 0 ? '' : `（${issues.map((issue) => `#${issue}`).join('、')}）`
    return `${formatList(ranges)} 有已知 bug${numbers}${fixed.length === 0 ? '' : `，已在 ${formatList(fixed)} 修复`}。`
  },
  hazard: (p) => `${p.step}这一步请使用最新的补丁版本。${p.bugs}`,
  withBugs: (p) => `${p.step}${p.bugs}`,
}
