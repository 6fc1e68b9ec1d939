import { parseLogEntry, parseTimestamp, unescapeEntry, UNKNOWN_YEAR } from './log-entry.ts'
import { type LogEventKind, recognizeMessage } from './log-event.ts'
import type { ServerLogReport } from './log-report.ts'

const NEEDS_REPAIR: ReadonlySet<LogEventKind | undefined> = new Set([
  'fatal',
  'files-damaged',
  'log-lost',
  'quota-full',
  'member-removed',
  'other-cluster',
])

/** An application's log has such lines too, and its errors are explained one by one. */
const NOT_ONLY_SERVERS: ReadonlySet<LogEventKind | undefined> = new Set([
  undefined,
  'trouble',
  'client-timeout',
])

/**
 * Removes a server log from pasted text, except for the errors that need repair. The other lines are history, and
 * would mislead if they were explained one by one. A single log line is kept: the user is asking what it means.
 */
export function withoutLogSymptoms(text: string): string {
  let entries = 0
  const kept = text.split('\n').filter((line) => {
    const entry = parseLogEntry(unescapeEntry(line.slice(0, 8192)))
    const kind = entry === null ? undefined : recognizeMessage(entry)?.kind
    if (entry?.isEtcd === true || !NOT_ONLY_SERVERS.has(kind)) entries++
    return (
      NEEDS_REPAIR.has(kind) || (entry === null && parseTimestamp(line.slice(0, 200), UNKNOWN_YEAR) === null)
    )
  })
  return entries > 1 ? kept.join('\n') : text
}

/** Returns the lines of a report's evidence that are errors in need of repair. */
export function listErrorsToRepair({ evidence }: ServerLogReport): readonly string[] {
  const entry = { fields: '', level: 'fatal', prefix: '', isEtcd: true } as const
  // Every line of evidence has a known message or was an error.
  return evidence
    .map(({ text }) => text)
    .filter((message) => NEEDS_REPAIR.has(recognizeMessage({ ...entry, message })?.kind))
}
