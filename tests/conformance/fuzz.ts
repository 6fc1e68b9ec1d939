/** The first seed of every random part. */
export const FUZZ_SEED = positive('FUZZ_SEED')

/** Multiplies a default number of random cases by `FUZZ_SCALE`. */
export function scaled(count: number): number {
  return Math.ceil(count * positive('FUZZ_SCALE'))
}

/** `count` consecutive seeds from `FUZZ_SEED`, scaled by `FUZZ_SCALE`. */
export function seeds(count: number): number[] {
  return Array.from({ length: scaled(count) }, (_, i) => FUZZ_SEED + i)
}

function positive(variable: string): number {
  const value = Number(process.env[variable] || 1)
  if (!(value > 0)) throw new Error(`${variable} must be a positive number`)
  return value
}
