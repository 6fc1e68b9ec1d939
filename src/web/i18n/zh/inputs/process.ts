import { b, memberTextPart, p } from '../../text-part.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'

export const processInputTexts = {
  crash: {
    label: (i) => `${i.member} 宕机`,
    done: (i) => p`${memberTextPart(i.member)} 宕机`,
  },
  restart: {
    label: (i) => `${i.member} 重启`,
    done: (i) => p`${memberTextPart(i.member)} ${i.forceNewCluster ? '自己成了一个新集群' : '重启'}`,
  },
  start: {
    label: (i) => `启动 ${i.member}`,
    done: (i) => p`${memberTextPart(i.member)} 首次启动`,
  },
  launch: {
    label: (i) => `etcd --name ${i.member}`,
    done: (i) => p`手动启动了 ${memberTextPart(i.member)}`,
  },
  stop: {
    label: (i) => `${i.member} 正常停止`,
    done: (i) => p`${memberTextPart(i.member)} 正常停止`,
  },
  upgrade: {
    label: (i) => `${i.member} 换成 ${i.release}`,
    done: (i) => p`${memberTextPart(i.member)} 换成 etcd ${i.release}`,
  },
  clock: {
    label: (i) => `${i.member} 时钟`,
    done: (i) => p`${memberTextPart(i.member)} 的时钟速度 ${i.percent}%`,
    caption: (i) =>
      i.percent === 100
        ? p`${b`${memberTextPart(i.member)} 的时钟又准了`}。`
        : p`${b`${memberTextPart(i.member)} 的时钟走得${i.percent > 100 ? '太快' : '太慢'}：`}是别人的 ${i.percent}%。`,
  },
  pause: {
    label: (i) => `${i.member} 暂停`,
    done: (i) => p`${memberTextPart(i.member)} 暂停`,
  },
  resume: {
    label: (i) => `${i.member} 继续运行`,
    done: (i) => p`${memberTextPart(i.member)} 继续运行`,
  },
} satisfies Partial<UserActionTextsByKind>
