import { b, memberTextPart, p } from '../../text-part.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'

export const processInputTexts = {
  crash: {
    label: (i) => `crash ${i.member}`,
    done: (i) => p`${memberTextPart(i.member)} crashed`,
  },
  restart: {
    label: (i) => `restart ${i.member}`,
    done: (i) => p`${memberTextPart(i.member)} ${i.forceNewCluster ? 'forced a new cluster' : 'restarted'}`,
  },
  start: {
    label: (i) => `start ${i.member}`,
    done: (i) => p`${memberTextPart(i.member)} started`,
  },
  launch: {
    label: (i) => `etcd --name ${i.member}`,
    done: (i) => p`${memberTextPart(i.member)} was started manually`,
  },
  stop: {
    label: (i) => `stop ${i.member}`,
    done: (i) => p`${memberTextPart(i.member)} stopped`,
  },
  upgrade: {
    label: (i) => `${i.member} to ${i.release}`,
    done: (i) => p`${memberTextPart(i.member)} switched to etcd ${i.release}`,
  },
  clock: {
    label: (i) => `clock ${i.member}`,
    done: (i) => p`${memberTextPart(i.member)}’s clock at ${i.percent}%`,
    caption: (i) =>
      i.percent === 100
        ? p`${b`${memberTextPart(i.member)}’s clock is accurate again`}.`
        : p`${b`${memberTextPart(i.member)}’s clock runs ${i.percent > 100 ? 'too fast' : 'too slowly'}:`} at ${i.percent}% of the others’ speed.`,
  },
  pause: {
    label: (i) => `pause ${i.member}`,
    done: (i) => p`${memberTextPart(i.member)} paused`,
  },
  resume: {
    label: (i) => `resume ${i.member}`,
    done: (i) => p`${memberTextPart(i.member)} resumed`,
  },
} satisfies Partial<UserActionTextsByKind>
