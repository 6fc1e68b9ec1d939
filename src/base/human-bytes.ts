/**
 * Formats a size like go-humanize, which etcd and etcdctl use: powers of 1000, with one decimal for values below 10.
 */
export function humanBytes(bytes: number): string {
  if (bytes < 10) return `${bytes} B`
  const units = ['B', 'kB', 'MB', 'GB', 'TB']
  let unit = 0
  let scale = 1
  while (bytes >= scale * 1000 && unit < units.length - 1) {
    scale *= 1000
    unit++
  }
  const tenths = Math.floor((bytes * 10) / scale + 0.5)
  const whole = Math.floor(tenths / 10)
  const rest = tenths % 10
  // Round half to even.
  const rounded = rest > 5 || (rest === 5 && whole % 2 === 1) ? whole + 1 : whole
  const value = tenths < 100 ? `${whole}.${rest}` : String(rounded)
  return `${value} ${units[unit] ?? ''}`
}
