import type { TranslatedCatalog } from '../catalog.ts'
import type { actionTexts as en } from '../en/actions.ts'

export const actionTexts: TranslatedCatalog<typeof en> = {
  title: '集群操作',
  selection: '所选对象',
  more: '更多操作',
  write: '写入一个键',
  writeHint: '写入一对示例键值',
  editRequest: '编辑请求',
  crash: '宕机…',
  crashLeader: (p) => `让领导者（${p.name}）宕机`,
  crashMember: (p) => `让 ${p.name} 宕机`,
  restartMember: (p) => `重启 ${p.name}`,
  addMember: '添加成员',
  removeMember: '移除成员…',
  pauseMember: '暂停成员…',
  cutLink: '断开链路…',
  slowDisk: '磁盘变慢…',
  trafficOn: '流量：开',
  trafficOff: '流量：关',
  trafficHint: '打开或关闭后台写入',
  reset: '重置',
  resetHint: '从健康的集群重新开始',

  quorum: '法定人数',
  votersUp: (p) => `${p.up}/${p.voters} 在线，需要 ${p.quorum} 个`,
  outgoingVoters: (p) => `旧配置 ${p.up}/${p.voters}，需要 ${p.quorum} 个`,
  countedBy: (p) => `以 ${p.name} 的成员列表为准`,
  connected: (p) => `最多 ${p.n} 个互通`,
}
