/** What stands behind the message in a line of a newer server's log, in its order. */
export type LogFields = readonly (readonly [name: string, value: LogValue])[]
export type LogValue = string | number | boolean | readonly string[]

/** Fields as a reader sees them behind the message: `cluster-version=3.7 active-remote-members=2`. */
export function printFields(fields: LogFields): string {
  return fields.map(([name, value]) => `${name}=${printValue(value)}`).join(' ')
}

function printValue(value: LogValue): string {
  if (typeof value === 'string') return /^[^\s"=]+$/.test(value) ? value : JSON.stringify(value)
  return typeof value === 'object' ? `[${value.join(' ')}]` : String(value)
}
