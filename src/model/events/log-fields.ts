/** The structured fields that follow the message in a log line of newer etcd releases, in order. */
export type LogFields = readonly (readonly [name: string, value: LogFieldValue])[]
export type LogFieldValue = string | number | boolean | readonly string[]

/** Formats structured log fields as `cluster-version=3.7 active-remote-members=2`. */
export function formatLogFields(fields: LogFields): string {
  return fields.map(([name, value]) => `${name}=${formatValue(value)}`).join(' ')
}

function formatValue(value: LogFieldValue): string {
  if (typeof value === 'string') return /^[^\s"=]+$/.test(value) ? value : JSON.stringify(value)
  return typeof value === 'object' ? `[${value.join(' ')}]` : String(value)
}
