import { UNKNOWN_YEAR } from '../../model/server-logs/log-entry.ts'
import type { ServerLogReport } from '../../model/server-logs/log-report.ts'
import { suggestNextSteps } from '../../model/server-logs/next-steps.ts'
import type { ServerLogTexts } from './en/server-logs.ts'

export interface FormattedLogReport {
  /** The diagnosis in one sentence, with its time. */
  readonly summary: string
  /** An explanation of the diagnosis and its limits. */
  readonly details: string
  readonly fetchNext: readonly { readonly why: string; readonly command: string }[]
  /** The ID of the story that explains the cause. */
  readonly story: string | null
}

/** Puts a report into words. The page calls `formatLogReport`, which picks the texts. */
export function describeLogReport(report: ServerLogReport, texts: ServerLogTexts): FormattedLogReport {
  const { cause, at, member, peer, duration, variant } = report.diagnosis
  const nameOf = (id: string | null): string => {
    const name = report.members.find((one) => one.id === id)?.name
    const isUnique = report.members.filter((one) => one.name === name).length === 1
    return id === null ? texts.someMember : name != null && isUnique ? name : texts.member(id)
  }
  const [summary, details] = texts.causes[variant ?? cause]({
    member: nameOf(member),
    peer: nameOf(peer),
    seconds: duration === null ? null : Math.round(duration / 100) / 10,
  })
  const { story, fetch } = suggestNextSteps(report)
  return {
    summary: texts.sentence(
      summary,
      at === null || cause === 'none' ? null : formatTime(at, report.hasTimeZone),
    ),
    details,
    fetchNext: fetch.map(({ target, command }) => ({ why: texts.fetch[target], command })),
    story,
  }
}

function formatTime(at: number, isUtc: boolean): string {
  const time = new Date(at).toISOString().slice(0, 19).replace('T', ' ').replace(`${UNKNOWN_YEAR}-`, '')
  return isUtc ? `${time} UTC` : time
}
