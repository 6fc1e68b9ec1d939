/** When a line of a log was written, in ms; null when it does not say. Without a time zone it is taken for UTC. */
export function timeOf(line: string): number | null {
  const [, date, time, hours = '+00', minutes = '00'] =
    /(\d{4}[-/]\d\d[-/]\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d{1,3})?)\d*(?: ?([+-]\d\d):?(\d\d)\b)?/.exec(line) ?? []
  if (date === undefined || time === undefined) return null
  const at = Date.parse(`${date.replaceAll('/', '-')}T${time}${hours}:${minutes}`)
  return Number.isNaN(at) ? null : at
}
