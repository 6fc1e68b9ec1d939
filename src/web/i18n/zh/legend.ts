import type { TranslatedCatalog } from '../catalog.ts'
import type { legendTexts as en } from '../en/legend.ts'

export const legendTexts: TranslatedCatalog<typeof en> = {
  title: '图例',
  rim: '圆盘的边就是日志：一格一个条目，同一个条目在哪个成员上都是同一格。实心是已提交，空心是已落盘，斜线是还没落盘。指针指着提交到哪里，颜色是任期。任期 1 的条目记着有哪些成员。灰色的一段是快照，代替已丢弃的条目。“日志到 2·5”：最后一个条目是任期 2 的，索引是 5。',
  ring: '外圈在倒计时：跟随者的走完，就出来参选；没有过半成员响应的领导者，走完就不再领导。候选人的外圈由选票填满，填到缺口，就够法定人数了。',
  filled: '消息：实心是请求，空心是回复，打叉是拒绝。',
  leader: '领导者',
  alone: '领导者（跟随者不够半数）',
  follower: '跟随者',
  candidate: '候选人',
  preCandidate: '预候选人',
  learner: '学习者',
  paused: '已暂停',
  down: '宕机',
  removed: '已移除',
  heartbeat: '心跳',
  append: '追加，带着条目',
  vote: '投票',
  preVote: '预投票',
  snapshot: '快照',
  readIndex: 'read index',
  timeoutNow: '立即参选',
  client: '客户端',
  delayed: '因故障延迟',
  dropped: '丢了',
}
