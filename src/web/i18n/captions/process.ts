import {
  b,
  clientListParts,
  formatLocalizedDuration,
  pluralize,
  memberPart,
  p,
  logPointParts,
  termPart,
  type EventCaptionTable,
} from '../text-part.ts'

const REPAIR_NOTES = {
  log: { en: ' The end of its log was torn, and is cut off.', zh: '日志末尾有一条没写完，已经截掉。' },
  snapshot: {
    en: ' A snapshot file was broken, and it started without it.',
    zh: '有个快照文件坏了，启动时没有用它。',
  },
} as const

export const processCaptions = {
  started: {
    en: (e) =>
      e.restart
        ? p`${b`${memberPart(e.member)} is back`} with what its disk kept: ${termPart(e.term, 'en')}, last entry (${logPointParts(e.last, 'en')}).${e.repairs.map((what) => REPAIR_NOTES[what].en).join('')}${e.release === null ? '' : ` It runs etcd ${e.release} now.`}`
        : p`${b`${memberPart(e.member)} starts`} as a follower in ${termPart(e.term, 'en')}.`,
    zh: (e) =>
      e.restart
        ? p`${b`${memberPart(e.member)} 回来了`}，磁盘上留着的是：${termPart(e.term, 'zh')}，最后一个条目（${logPointParts(e.last, 'zh')}）。${e.repairs.map((what) => REPAIR_NOTES[what].zh).join('')}${e.release === null ? '' : `现在运行的是 etcd ${e.release}。`}`
        : p`${b`${memberPart(e.member)} 启动了`}，在${termPart(e.term, 'zh')}做跟随者。`,
  },
  crashed: {
    en: (e) => {
      const head = b`${memberPart(e.member)}, ${e.role}, crashed`
      return e.lostEntries === 0
        ? p`${head}; no entry was lost.`
        : p`${head} and lost ${e.lostEntries} ${pluralize(e.lostEntries, 'entry', 'entries')} that no fsync had covered.`
    },
    zh: (e) => {
      const head = b`${ROLE_NAMES_ZH[e.role]} ${memberPart(e.member)} 宕机`
      return e.lostEntries === 0
        ? p`${head}；没有丢条目。`
        : p`${head}，丢了 ${e.lostEntries} 个还没 fsync 的条目。`
    },
  },
  stopped: {
    en: (e) => {
      if (e.why === 'removed')
        return p`${b`${memberPart(e.member)} stops itself:`} it was removed from the cluster for good.`
      return e.why === 'clean'
        ? p`${b`${memberPart(e.member)} is stopped`} and has written down all that it applied.`
        : p`${b`${memberPart(e.member)} cannot go on:`} ${e.text}`
    },
    zh: (e) => {
      if (e.why === 'removed') return p`${b`${memberPart(e.member)} 自己停了：`}它被移出了集群，不会再回来。`
      return e.why === 'clean'
        ? p`${b`${memberPart(e.member)} 正常停止`}，应用过的都写到了磁盘上。`
        : p`${b`${memberPart(e.member)} 没法继续：`}${e.text}`
    },
  },
  closing: {
    en: (e) =>
      p`${b`${memberPart(e.member)} is told to end`} and takes no new requests. It waits for ${clientListParts(e.clients, 'en')} to hang up, ${formatLocalizedDuration(e.until - e.at, 'en')} at most.`,
    zh: (e) =>
      p`${b`${memberPart(e.member)} 收到停止的命令`}，不再接新的请求。它在等${clientListParts(e.clients, 'zh')}断开，最多等 ${formatLocalizedDuration(e.until - e.at, 'zh')}。`,
  },
  paused: {
    en: (e) => p`${b`${memberPart(e.member)}’s process is paused:`} it does nothing, its messages wait.`,
    zh: (e) => p`${b`${memberPart(e.member)} 的进程暂停了：`}它什么也不做，发给它的消息都等着。`,
  },
  resumed: {
    en: (e) => p`${b`${memberPart(e.member)}’s process goes on`} and finds what has waited for it.`,
    zh: (e) => p`${b`${memberPart(e.member)} 的进程继续运行`}，等着它的消息这才收到。`,
  },
} satisfies EventCaptionTable

export const ROLE_NAMES_ZH = {
  follower: '跟随者',
  'pre-candidate': '预候选人',
  candidate: '候选人',
  leader: '领导者',
} as const
