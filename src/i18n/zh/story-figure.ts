import type { TranslatedCatalog } from '../catalog.ts'
import type { texts as english } from '../en/story-figure.ts'

export const texts: TranslatedCatalog<typeof english> = {
  showPicture: '展开集群图',
  hidePicture: '收起集群图',
  figure: '故事正在讲的内容',
  picture: '集群图',
  member: (p) => `${p.name}${p.down ? '，已宕机' : p.leads ? '，领导者' : ''}`,
  cut: '网络在这里断开',
  down: '宕机',
  done: '完成',
  nothing: '没有',

  keys: '每个成员存着什么',
  noKeys: '一个键也没有。',
  moreKeys: (p) => `还有 ${p.n} 个键`,
  revision: '修订号',
  deleted: '已删除',

  leases: '租约',
  secondsLeft: '还剩几秒',
  noLease: '没有租约',
  notCounting: '不计时',
  leaseOf: (p) => `${p.keys} · 租约 ${p.ttl} 秒`,

  listOf: (p) => `${p.names} 手里的名单`,
  listOfAll: '成员名单',
  needs: (p) => `${p.of} 台里要 ${p.n} 台同意`,
  newNeeds: (p) => `新名单：${p.of} 台里要 ${p.n} 台`,
  oldNeeds: (p) => `旧名单：${p.of} 台里要 ${p.n} 台`,
  leader: '领导者',
  up: '在工作',
  learner: '学习者，不投票',
  copies: '正在复制日志',
  copied: '日志已跟上',
  removed: '已移除',
  unstarted: '还没启动',

  terminal: '终端',
  clients: '客户端收到了什么',
  noRequests: '还没有人发请求。',
  waits: '等待中……',
  listens: '还在听……',
  noAnswer: '没有响应',
}
