import { b, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { clientListParts, formatLocalizedDuration, termPart } from '../phrases.ts'

const REPAIR_NOTES = {
  log: '日志末尾有一条没写完，已经截掉。',
  snapshot: '有个快照文件坏了，启动时没有用它。',
} as const

export const processCaptions = {
  started: (e) =>
    e.restart
      ? p`${b`${memberTextPart(e.member)} 重启了。`}它从磁盘恢复了${termPart(e.term)}和日志，最后是条目 ${e.last.index}（${termPart(e.last.term)}）。${e.repairs.map((what) => REPAIR_NOTES[what]).join('')}`
      : p`${b`${memberTextPart(e.member)} 启动了。`}每个成员一开始都是跟随者。`,
  crashed: (e) => {
    const head = b`${ROLE_NAMES[e.role]} ${memberTextPart(e.member)} 宕机。`
    if (e.lostEntries > 0) return p`${head}它丢失了 ${e.lostEntries} 个还没 fsync 的条目。`
    return e.role === 'leader'
      ? p`${head}它的心跳停了，不再重置各成员的选举计时器。`
      : p`${head}它的日志仍保存在磁盘上。`
  },
  stopped: (e) => {
    if (e.why === 'removed') return p`${b`${memberTextPart(e.member)} 自行停止。`}它已被永久移出集群。`
    return e.why === 'clean'
      ? p`${b`${memberTextPart(e.member)} 正常停止。`}应用过的内容都已写入磁盘。`
      : p`${b`${memberTextPart(e.member)} 因致命错误退出。`}${e.text}`
  },
  closing: (e) =>
    p`${b`${memberTextPart(e.member)} 正在停止。`}它不再接受新请求，并等待${clientListParts(e.clients)}断开，最多 ${formatLocalizedDuration(e.until - e.at)}。`,
  paused: (e) => p`${b`${memberTextPart(e.member)} 已暂停。`}它的计时器停止，发给它的消息排队等待。`,
  resumed: (e) => p`${b`${memberTextPart(e.member)} 恢复运行。`}它开始处理排队的消息。`,
} satisfies EventCaptionTable

const ROLE_NAMES = {
  follower: '跟随者',
  'pre-candidate': '预候选人',
  candidate: '候选人',
  leader: '领导者',
} as const
