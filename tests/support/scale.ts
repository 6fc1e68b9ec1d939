/**
 * The `TEST_SCALE` environment variable chooses how many cases the tests run. No scale leaves out a test file.
 *
 * - `quick` (the default, and `npm test`): costly randomized tests run fewer cases, and matrices use a fixed sample.
 * - `1` (`npm run test:all`): every case, except in the matrices of `rotateColumns`.
 * - A larger integer (`npm run fuzz -- --scale N`): that many times the random cases.
 */
const setting = process.env.TEST_SCALE ?? 'quick'
if (!/^(quick|[1-9]\d*)$/.test(setting))
  throw new Error(`TEST_SCALE must be "quick" or a positive integer, not "${setting}".`)

/** False at the quick scale. Use it for the size of an input, and to require that the random cases reach rare states. */
export const IS_FULL_SCALE = setting !== 'quick'

/** True only above CI's scale, as in the nightly job. */
export const IS_NIGHTLY_SCALE = Number(setting) > 1

/** Returns how many random cases to run. Give a smaller count as `quick` only if the full one takes several seconds. */
export function caseCount(full: number, { quick = full }: { readonly quick?: number } = {}): number {
  return IS_FULL_SCALE ? full * Number(setting) : quick
}

/** Returns all `cases`, or at the quick scale every `n`th, starting with the first. */
export function sampleEvery<T>(n: number, cases: readonly T[]): readonly T[] {
  return IS_FULL_SCALE ? cases : cases.filter((_, i) => i % n === 0)
}

/**
 * Returns the columns to test in one row of a matrix: all of them, or at the quick scale one. Consecutive rows get
 * consecutive columns, so the sample is the matrix's diagonal.
 */
export function sampleDiagonal<T>(row: number, columns: readonly T[]): readonly T[] {
  return IS_FULL_SCALE ? columns : columns.filter((_, i) => i === row % columns.length)
}

/** Like `sampleDiagonal`, for a matrix that is too costly for CI: only a scale above 1 returns all columns. */
export function rotateColumns<T>(row: number, columns: readonly T[]): readonly T[] {
  return IS_NIGHTLY_SCALE ? columns : columns.filter((_, i) => i === row % columns.length)
}
