import { inspect as en } from '../../web/i18n/en/inspect.ts'
import {
  type Advice,
  adviceOf,
  backupAdvice,
  behindIt,
  headline,
  plannedFor,
  spaceAdvice,
  spaceHeadline,
  spaceParts,
  type InspectT,
  startText,
} from '../../web/i18n/inspect-words.ts'
import { areaTexts } from '../../web/i18n/texts.ts'
import { inspect as zh } from '../../web/i18n/zh/inspect.ts'
import type {
  InspectedMember,
  OpenedView,
  SpaceView,
  VerdictView,
} from '../../model/protocol/view/inspect.ts'
import { MINORS } from '../../model/releases/releases.ts'

/** What the page says of the same files, as lines of text. */
export function toldInWords(opened: OpenedView, space: SpaceView | null): string {
  const t = areaTexts({ en, zh }, 'en')
  const { verdict, backup } = opened
  const head = headline(opened, t)
  const advice = [
    ...(backup === null ? [] : [backupAdvice(backup, t)]),
    ...(verdict?.warnings ?? []).map((warning) => adviceOf(warning, opened, t)),
  ]
  const parts = [
    opened.members.flatMap(memberLine),
    [head, ...behindIt(opened, t)],
    ...advice.map((one) => adviceLines(one, head)),
    backup === null && plannedFor(verdict?.warnings ?? []) === undefined
      ? []
      : ['inspect --plan prints every command of the way back, machine by machine, and plays it first.'],
    verdict === null ? [] : releaseLines(verdict, t),
    space === null ? [] : spaceLines(space, t),
  ]
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n')
}

function memberLine({ dir, wal, memberId }: InspectedMember): readonly string[] {
  if (wal === null) return []
  const { term, commit, entries, lastIndex } = wal
  return [`${dir}: member ${memberId}, term ${term}, commit ${commit}, ${entries} entries to ${lastIndex}`]
}

function releaseLines(verdict: VerdictView, t: InspectT): readonly string[] {
  return MINORS.flatMap((release) => {
    const { fatal } = verdict.byRelease[release]
    const line = `  ${release}  ${startText(verdict, release, t)}`
    return fatal === null ? [line] : [line, `       ${fatal}`]
  })
}

/** What eats the space? */
function spaceLines(space: SpaceView, t: InspectT): readonly string[] {
  const { size, prefixes } = space
  const advice = spaceAdvice(space, t)
  const parts = spaceParts(space).map(([part, bytes]) => t(`${part}Bytes`, { bytes }))
  return [
    spaceHeadline(space, t),
    `${t('fileIs', { size })} ${parts.join(', ')}`,
    ...prefixes.slice(0, PREFIXES_TOLD).map((one) => `  ${t('bytes', one)}  ${one.prefix}`),
    ...(advice === null ? [] : adviceLines(advice, '')),
  ]
}

const PREFIXES_TOLD = 5

function adviceLines({ says, more, commands }: Advice, head: string): readonly string[] {
  return [
    ...[says, more].filter((text) => text !== '' && text !== head),
    ...commands.map((command) => `  ${command}`),
  ]
}
