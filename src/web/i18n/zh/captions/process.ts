import { b, memberTextPart, p, type EventCaptionTable } from '../../text-part.ts'
import { clientListParts, formatLocalizedDuration, logPointParts, termPart } from '../phrases.ts'

const REPAIR_NOTES = {
  log: '日志末尾有一条没写完，已经截掉。',
  snapshot: '有个快照文件坏了，启动时没有用它。',
} as const

export const processCaptions = {
  started: (e) =>
    e.restart
      ? p`${b`${memberTextPart(e.member)} 回来了`}，磁盘上留着的是：${termPart(e.term)}，最后一个条目（${logPointParts(e.last)}）。${e.repairs.map((what) => REPAIR_NOTES[what]).join('')}${e.release === null ? '' : `现在运行的是 etcd ${e.release}。`}`
      : p`${b`${memberTextPart(e.member)} 启动了`}，在${termPart(e.term)}做跟随者。`,
  crashed: (e) => {
    const head = b`${ROLE_NAMES[e.role]} ${memberTextPart(e.member)} 宕机`
    return e.lostEntries === 0
      ? p`${head}；没有丢条目。`
      : p`${head}，丢了 ${e.lostEntries} 个还没 fsync 的条目。`
  },
  stopped: (e) => {
    if (e.why === 'removed')
      return p`${b`${memberTextPart(e.member)} 自己停了：`}它被移出了集群，不会再回来。`
    return e.why === 'clean'
      ? p`${b`${memberTextPart(e.member)} 正常停止`}，应用过的都写到了磁盘上。`
      : p`${b`${memberTextPart(e.member)} 没法继续：`}${e.text}`
  },
  closing: (e) =>
    p`${b`${memberTextPart(e.member)} 收到停止的命令`}，不再接新的请求。它在等${clientListParts(e.clients)}断开，最多等 ${formatLocalizedDuration(e.until - e.at)}。`,
  paused: (e) => p`${b`${memberTextPart(e.member)} 的进程暂停了：`}它什么也不做，发给它的消息都等着。`,
  resumed: (e) => p`${b`${memberTextPart(e.member)} 的进程继续运行`}，等着它的消息这才收到。`,
} satisfies EventCaptionTable

const ROLE_NAMES = {
  follower: '跟随者',
  'pre-candidate': '预候选人',
  candidate: '候选人',
  leader: '领导者',
} as const
