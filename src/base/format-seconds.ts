/** Formats microseconds as seconds without a unit, rounded to `digits` decimals: 12,480,000 becomes `12.5`. */
export function formatSeconds(micros: number, digits = 1): string {
  return (micros / 1_000_000).toFixed(digits)
}
