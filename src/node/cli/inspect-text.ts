import { readFileSync } from 'node:fs'

import { pasted as en } from '../../web/i18n/en/pasted.ts'
import { clusterWords } from '../../web/i18n/pasted-words.ts'
import { areaTexts } from '../../web/i18n/texts.ts'
import { pasted as zh } from '../../web/i18n/zh/pasted.ts'
import { readPasted } from '../../model/diagnose/read-pasted.ts'
import { calledOf, clusterOf, type Pasted } from '../../model/diagnose/reading.ts'
import { SAYINGS } from '../../model/diagnose/sayings.ts'
import { badUsage, type Io } from './io.ts'

/** `inspect --text FILE`, or `-` for what comes in: what etcdctl printed, a log, an error, the name of an alert. */
export function inspectText(path: string, json: boolean, io: Io): number {
  let text: string
  try {
    text = readFileSync(path === '-' ? 0 : path, 'utf8')
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'it failed'
    return badUsage(io, `${path}: it cannot be read (${code})`)
  }
  const reading = readPasted(text)
  if (!reading.ok) {
    const problem = t(reading.error)
    if (json) io.out(`${JSON.stringify({ problem })}\n`)
    io.err(`etcdscope: ${problem}\n`)
    return 1
  }
  io.out(json ? `${JSON.stringify(factsOf(reading.value), null, 2)}\n` : told(reading.value))
  return 0
}

function factsOf(reading: Pasted): unknown {
  const { voters, quorum, up, leader, behind, releases } = clusterOf(reading)
  const spare = Math.max(0, up - quorum)
  return {
    cluster: {
      voters,
      quorum,
      up,
      may_fail: spare,
      leader: leader === null ? null : calledOf(leader),
      releases,
    },
    members: reading.members.map((member, i) => ({ ...member, behind: behind[i] ?? null })),
    sayings: reading.sayings.map(({ id, line, times }) => ({
      id,
      line,
      times,
      means: t(`says-${id}`),
      scene: SAYINGS[id].scene,
      next: SAYINGS[id].next,
    })),
  }
}

const t = areaTexts({ en, zh }, 'en')

function told(reading: Pasted): string {
  const { behind, leader } = clusterOf(reading)
  const members = reading.members.map((member, i) => {
    const late = behind[i] ?? null
    const state = [
      member.version ?? '',
      member === leader ? t('leader') : '',
      member.learner ? t('learner') : '',
      member.answers === false ? t('silent') : late === null ? '' : t('behind', { n: late }),
    ]
    return `  ${calledOf(member)}  ${state.filter((word) => word !== '').join(', ')}`.trimEnd()
  })
  const parts = [
    [...clusterWords(reading, t), ...members],
    ...reading.sayings.map(({ id, line, times }) => [
      t(`says-${id}`),
      `  ${line}${times > 1 ? ` (${t('times', { n: times })})` : ''}`,
      ...SAYINGS[id].next.map((command) => `  $ ${command}`),
    ]),
  ]
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n')
}
