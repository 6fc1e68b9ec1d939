import { b, memberPart, p } from '../text-part.ts'
import type { InputTextsByKind } from './input-texts.ts'

const START_ICON = 'M0 5V-4M-3.5-1L0-5L3.5-1'

export const processInputTexts = {
  crash: {
    icon: 'M-4-4L4 4M4-4L-4 4',
    label: { en: (i) => `crash ${i.member}`, zh: (i) => `${i.member} 宕机` },
    done: { en: (i) => p`${memberPart(i.member)} crashed`, zh: (i) => p`${memberPart(i.member)} 宕机` },
  },
  restart: {
    icon: START_ICON,
    label: { en: (i) => `restart ${i.member}`, zh: (i) => `${i.member} 重启` },
    done: {
      en: (i) => p`${memberPart(i.member)} ${i.forceNewCluster ? 'made a new cluster' : 'restarted'}`,
      zh: (i) => p`${memberPart(i.member)} ${i.forceNewCluster ? '自己成了一个新集群' : '重启'}`,
    },
  },
  start: {
    icon: START_ICON,
    label: { en: (i) => `start ${i.member}`, zh: (i) => `启动 ${i.member}` },
    done: { en: (i) => p`${memberPart(i.member)} started`, zh: (i) => p`${memberPart(i.member)} 首次启动` },
  },
  launch: {
    icon: START_ICON,
    label: { en: (i) => `etcd --name ${i.member}`, zh: (i) => `etcd --name ${i.member}` },
    done: {
      en: (i) => p`${memberPart(i.member)} was started by hand`,
      zh: (i) => p`手动启动了 ${memberPart(i.member)}`,
    },
  },
  stop: {
    icon: 'M-4-4H4V4H-4Z',
    label: { en: (i) => `stop ${i.member}`, zh: (i) => `${i.member} 正常停止` },
    done: { en: (i) => p`${memberPart(i.member)} stopped`, zh: (i) => p`${memberPart(i.member)} 正常停止` },
  },
  upgrade: {
    icon: START_ICON,
    label: { en: (i) => `${i.member} to ${i.release}`, zh: (i) => `${i.member} 换成 ${i.release}` },
    done: {
      en: (i) => p`${memberPart(i.member)} goes to etcd ${i.release}`,
      zh: (i) => p`${memberPart(i.member)} 换成 etcd ${i.release}`,
    },
  },
  clock: {
    icon: 'M0-4.5A4.5 4.5 0 1 1-.1-4.5M0-2.5V0H2',
    label: { en: (i) => `clock ${i.member}`, zh: (i) => `${i.member} 时钟` },
    done: {
      en: (i) => p`${memberPart(i.member)}’s clock at ${i.percent}%`,
      zh: (i) => p`${memberPart(i.member)} 的时钟速度 ${i.percent}%`,
    },
    caption: {
      en: (i) =>
        i.percent === 100
          ? p`${b`${memberPart(i.member)}’s clock keeps time again`}.`
          : p`${b`${memberPart(i.member)}’s clock goes ${i.percent > 100 ? 'too fast' : 'too slowly'}:`} at ${i.percent}% of the others’ speed.`,
      zh: (i) =>
        i.percent === 100
          ? p`${b`${memberPart(i.member)} 的时钟又准了`}。`
          : p`${b`${memberPart(i.member)} 的时钟走得${i.percent > 100 ? '太快' : '太慢'}：`}是别人的 ${i.percent}%。`,
    },
  },
  pause: {
    icon: 'M-2.2-4V4M2.2-4V4',
    label: { en: (i) => `pause ${i.member}`, zh: (i) => `${i.member} 暂停` },
    done: { en: (i) => p`${memberPart(i.member)} paused`, zh: (i) => p`${memberPart(i.member)} 暂停` },
  },
  resume: {
    icon: 'M-3-4V4L4 0Z',
    label: { en: (i) => `resume ${i.member}`, zh: (i) => `${i.member} 继续运行` },
    done: { en: (i) => p`${memberPart(i.member)} resumed`, zh: (i) => p`${memberPart(i.member)} 继续运行` },
  },
} satisfies Partial<InputTextsByKind>
