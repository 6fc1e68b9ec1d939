import { b, memberTextPart, p } from '../../text-part.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'

export const processInputTexts = {
  crash: {
    done: (i) => p`${memberTextPart(i.member)} crashed`,
  },
  restart: {
    done: (i) => p`${memberTextPart(i.member)} ${i.forceNewCluster ? 'forced a new cluster' : 'restarted'}`,
  },
  start: {
    done: (i) => p`${memberTextPart(i.member)} started`,
  },
  launch: {
    done: (i) => p`${memberTextPart(i.member)} was started manually`,
  },
  stop: {
    done: (i) => p`${memberTextPart(i.member)} stopped`,
  },
  clock: {
    done: (i) => p`${memberTextPart(i.member)}’s clock at ${i.percent}%`,
    caption: (i) =>
      i.percent === 100
        ? p`${b`${memberTextPart(i.member)}’s clock is accurate again`}.`
        : p`${b`${memberTextPart(i.member)}’s clock runs ${i.percent > 100 ? 'too fast' : 'too slowly'}:`} at ${i.percent}% of the others’ speed.`,
  },
  pause: {
    done: (i) => p`${memberTextPart(i.member)} paused`,
  },
  resume: {
    done: (i) => p`${memberTextPart(i.member)} resumed`,
  },
} satisfies Partial<UserActionTextsByKind>
