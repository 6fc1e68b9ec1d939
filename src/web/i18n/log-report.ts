import { type Lang, pickByLang } from '../../base/lang.ts'
import type { ServerLogReport } from '../../model/server-logs/log-report.ts'
import { describeLogReport, type FormattedLogReport } from './describe-log-report.ts'
import type { ServerLogTexts } from './en/server-logs.ts'

// Not among the catalogs, so that they load only when a log is read.
const TEXTS = import.meta.glob<ServerLogTexts>('./*/server-logs.ts', {
  eager: true,
  import: 'serverLogTexts',
})

/** Puts a report into words in the given language. Needs Vite; in Node, use `describeLogReport`. */
export function formatLogReport(report: ServerLogReport, lang: Lang): FormattedLogReport {
  return describeLogReport(report, pickByLang(TEXTS, lang))
}
