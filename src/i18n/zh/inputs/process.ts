import { b, memberTextPart, p } from '../../text-part.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'

export const processInputTexts = {
  crash: {
    done: (i) => p`${memberTextPart(i.member)} 宕机`,
  },
  restart: {
    done: (i) => p`${memberTextPart(i.member)} ${i.forceNewCluster ? '自己成了一个新集群' : '重启'}`,
  },
  start: {
    done: (i) => p`${memberTextPart(i.member)} 首次启动`,
  },
  launch: {
    done: (i) => p`手动启动了 ${memberTextPart(i.member)}`,
  },
  stop: {
    done: (i) => p`${memberTextPart(i.member)} 正常停止`,
  },
  clock: {
    done: (i) => p`${memberTextPart(i.member)} 的时钟速度 ${i.percent}%`,
    caption: (i) =>
      i.percent === 100
        ? p`${b`${memberTextPart(i.member)} 的时钟又准了`}。`
        : p`${b`${memberTextPart(i.member)} 的时钟走得${i.percent > 100 ? '太快' : '太慢'}：`}是别人的 ${i.percent}%。`,
  },
  pause: {
    done: (i) => p`${memberTextPart(i.member)} 暂停`,
  },
  resume: {
    done: (i) => p`${memberTextPart(i.member)} 继续运行`,
  },
} satisfies Partial<UserActionTextsByKind>
