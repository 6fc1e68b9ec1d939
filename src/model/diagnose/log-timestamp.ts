/**
 * Returns a log line's timestamp in ms since the epoch, or null if it has none. Assumes UTC if no time zone is given.
 */
export function parseLogTimestamp(line: string): number | null {
  const [, date, time, hours = '+00', minutes = '00'] =
    /(\d{4}[-/]\d\d[-/]\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d{1,3})?)\d*(?: ?([+-]\d\d):?(\d\d)\b)?/.exec(line) ?? []
  if (date === undefined || time === undefined) return null
  const at = Date.parse(`${date.replaceAll('/', '-')}T${time}${hours}:${minutes}`)
  return Number.isNaN(at) ? null : at
}

/**
 * Picks the timestamp parser for a log. journalctl timestamps have no year, so they are used only if no line has a full
 * date and the log does not span New Year.
 */
export function pickTimestampParser(lines: readonly string[]): (line: string) => number | null {
  const endsYear = ['Dec ', 'Jan '].every((month) => lines.some((line) => line.startsWith(month)))
  return endsYear || lines.some((line) => parseLogTimestamp(line) !== null)
    ? parseLogTimestamp
    : parseJournalTimestamp
}

const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec'

/** Parses the timestamp at the start of a journalctl line, such as `Jan 03 10:00:02`. */
function parseJournalTimestamp(line: string): number | null {
  const [, name, ...numbers] = /^([A-Z][a-z]{2}) +(\d\d?) (\d\d):(\d\d):(\d\d)/.exec(line) ?? []
  const month = MONTHS.indexOf(name ?? '?') / 3
  return month < 0 ? null : Date.UTC(2000, month, ...numbers.map(Number))
}
