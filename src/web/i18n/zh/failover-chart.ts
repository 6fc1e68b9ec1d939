import type { TranslatedCatalog } from '../catalog.ts'
import type { texts as en } from '../en/failover-chart.ts'

export const texts: TranslatedCatalog<typeof en> = {
  title: '领导者宕机，多久才有下一个？',
  legend: '一个点是一次运行，点一下就能看。',
  real: '蓝点：第一轮没选出来，又投了一轮。空心：真实 etcd 的三十次宕机。',
  range: (p) => `按 etcd 的默认设置跑 ${p.n} 次，最快 ${p.least} 秒，最慢 ${p.most} 秒。`,
  usual: 'etcd 的默认值',
  median: (p) => `${p.seconds} 秒`,
  medianWord: '中位数',
  again: (p) => (p.n === 0 ? `${p.of} 次都一轮选出` : `${p.of} 次里有 ${p.n} 次又投了一轮`),
  dot: (p) => `种子 ${p.seed}：${p.seconds} 秒${p.rounds > 1 ? `，投了 ${p.rounds} 轮` : ''}`,
  row: (p) => `${p.name}：${p.n} 次运行，从 ${p.least} 秒到 ${p.most} 秒，中位数 ${p.median} 秒`,
  crash: '宕机',
  seconds: (p) => `${p.n} 秒`,
  electionMs: '选举超时',
  roundTripMs: '网络往返',
  preVote: '预投票',
  ms: (p) => `${p.n} 毫秒`,
  turn: '拖动滑块，再跑一百次来比。',
}
