/**
 * The `TEST_SCALE` environment variable chooses how many cases the tests run. No scale leaves out a test file.
 *
 * - `1` is the default, and what CI runs.
 * - A larger integer, as in the nightly job, runs that many times the random cases, and every case of each matrix.
 */
const setting = process.env.TEST_SCALE ?? '1'
if (!/^[1-9]\d*$/.test(setting)) throw new Error(`TEST_SCALE must be a positive integer, not "${setting}".`)

/** True only above CI's scale, as in the nightly job. */
export const IS_NIGHTLY_SCALE = Number(setting) > 1

/** Returns how many random cases to run, given the number that CI runs. */
export function caseCount(count: number): number {
  return count * Number(setting)
}

/**
 * Returns the columns to test in one row of a matrix: one in CI, and all of them at a larger scale. Consecutive rows
 * get consecutive columns, so CI's sample is the matrix's diagonal.
 */
export function rotateColumns<T>(row: number, columns: readonly T[]): readonly T[] {
  return IS_NIGHTLY_SCALE ? columns : columns.filter((_, i) => i === row % columns.length)
}
