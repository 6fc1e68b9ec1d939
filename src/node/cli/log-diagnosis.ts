import type { ServerLogReport } from '../../model/server-logs/log-report.ts'
import { describeLogReport } from '../../web/i18n/describe-log-report.ts'
import { serverLogTexts } from '../../web/i18n/en/server-logs.ts'

const MAX_PRINTED_TERMS = 10

/** Builds the `diagnosis` object of `inspect --text --json`. */
export function logReportToJson(report: ServerLogReport): object {
  const { summary, details, fetchNext, story } = describeLogReport(report, serverLogTexts)
  return {
    cause: report.diagnosis.cause,
    summary,
    details,
    evidence: report.evidence.map(({ file, line, text }) => ({ file, line, text })),
    terms: report.terms.map(({ term, leader }) => ({ term, leader })),
    members: report.members.map(({ id }) => id),
    release: report.release,
    fetch_next: fetchNext,
    story,
  }
}

/** Formats the diagnosis of server logs for a terminal. */
export function formatLogDiagnosis(report: ServerLogReport): string {
  const { summary, details, fetchNext, story } = describeLogReport(report, serverLogTexts)
  const terms = report.terms.slice(-MAX_PRINTED_TERMS).map(({ term, leader }) => {
    const name = report.members.find(({ id }) => id === leader)?.name
    return `  term ${term}  ${leader}${name == null ? '' : ` (${name})`}`
  })
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : ['', title, ...lines]
  return [
    summary,
    details,
    ...section(
      'Evidence',
      report.evidence.map(({ file, line, text }, i) => `  ${i + 1}. ${file}:${line}  ${text}`),
    ),
    ...section(report.terms.length > terms.length ? `Leaders (the last ${terms.length})` : 'Leaders', terms),
    ...section(
      'What to fetch next',
      fetchNext.flatMap(({ why, command }) => [`  ${why}:`, `  $ ${command}`]),
    ),
    ...section('The story that explains it', story === null ? [] : [`  $ etcdscope story ${story}`]),
    '',
  ].join('\n')
}
