import { type InspectTranslator, inspectTexts } from '../i18n/inspect.ts'
import {
  type InspectAdvice,
  adviceForWarning,
  adviceForBackup,
  formatBootVerdictDetails,
  formatBootVerdictHeadline,
  findWarningNeedingRecovery,
  adviceForSpaceUsage,
  formatDbSpaceHeadline,
  dbSpaceBreakdown,
  formatReleaseBootResult,
} from '../i18n/inspect-report.ts'
import { formatAdviceSteps } from '../i18n/advice.ts'
import { createCatalogTranslator } from '../../../web/i18n/translator.ts'
import type {
  InspectedMember,
  InspectedFilesReport,
  SpaceUsageView,
  BootVerdictSummary,
} from '../model/protocol.ts'
import { MINOR_VERSIONS } from '../../../model/releases/releases.ts'

/** Formats the Inspect page's findings about a set of data files as plain text. */
export function formatInspectReport(opened: InspectedFilesReport, space: SpaceUsageView | null): string {
  const t = createCatalogTranslator(inspectTexts, 'en')
  const { verdict, backup } = opened
  const head = formatBootVerdictHeadline(opened, t)
  const advice = [
    ...(backup === null ? [] : [adviceForBackup(backup, t)]),
    ...(verdict?.warnings ?? []).map((warning) => adviceForWarning(warning, opened, t)),
  ]
  const parts = [
    opened.members.flatMap(memberLine),
    [head, ...formatBootVerdictDetails(opened, t)],
    ...advice.map((one) => adviceLines(one, head)),
    backup === null && findWarningNeedingRecovery(verdict?.warnings ?? []) === undefined
      ? []
      : ['inspect --plan simulates the recovery, and prints its commands for each machine.'],
    verdict === null ? [] : releaseLines(verdict, t),
    space === null ? [] : spaceLines(space, verdict, t),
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

function releaseLines(verdict: BootVerdictSummary, t: InspectTranslator): readonly string[] {
  return MINOR_VERSIONS.flatMap((release) => {
    const { fatal } = verdict.byRelease[release]
    const line = `  ${release}  ${formatReleaseBootResult(verdict, release, t)}`
    return fatal === null ? [line] : [line, `       ${fatal}`]
  })
}

/** Formats a breakdown of the space used in the db file. */
function spaceLines(
  space: SpaceUsageView,
  verdict: BootVerdictSummary | null,
  t: InspectTranslator,
): readonly string[] {
  const { size, prefixes } = space
  const advice = adviceForSpaceUsage(space, t, verdict?.requested ?? verdict?.release)
  const parts = dbSpaceBreakdown(space).map(([part, bytes]) => t(`${part}Bytes`, { bytes }))
  return [
    formatDbSpaceHeadline(space, t),
    `${t('fileIs', { size })} ${parts.join(', ')}`,
    ...prefixes.slice(0, MAX_LISTED_PREFIXES).map((one) => `  ${t('bytes', one)}  ${one.prefix}`),
    ...(advice === null ? [] : adviceLines(advice, '')),
  ]
}

const MAX_LISTED_PREFIXES = 5

function adviceLines({ summary, details, steps }: InspectAdvice, head: string): readonly string[] {
  return [...[summary, details].filter((text) => text !== '' && text !== head), ...formatAdviceSteps(steps)]
}
