/** When a line of a log was written, in ms; null when it does not say. Without a time zone it is taken for UTC. */
export function timeOf(line: string): number | null {
  const [, date, time, hours = '+00', minutes = '00'] =
    /(\d{4}[-/]\d\d[-/]\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d{1,3})?)\d*(?: ?([+-]\d\d):?(\d\d)\b)?/.exec(line) ?? []
  if (date === undefined || time === undefined) return null
  const at = Date.parse(`${date.replaceAll('/', '-')}T${time}${hours}:${minutes}`)
  return Number.isNaN(at) ? null : at
}

/** How these lines tell their time. That of journalctl has no year: it counts where no line has one, and no year ends among them. */
export function clockOf(lines: readonly string[]): (line: string) => number | null {
  const endsYear = ['Dec ', 'Jan '].every((month) => lines.some((line) => line.startsWith(month)))
  return endsYear || lines.some((line) => timeOf(line) !== null) ? timeOf : journalTimeOf
}

const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec'

/** `Jan 03 10:00:02`, as journalctl begins a line. */
function journalTimeOf(line: string): number | null {
  const [, name, ...numbers] = /^([A-Z][a-z]{2}) +(\d\d?) (\d\d):(\d\d):(\d\d)/.exec(line) ?? []
  const month = MONTHS.indexOf(name ?? '?') / 3
  return month < 0 ? null : Date.UTC(2000, month, ...numbers.map(Number))
}
