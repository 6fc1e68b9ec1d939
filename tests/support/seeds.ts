import { caseCount } from './scale.ts'

/**
 * Seeds for randomized tests. They are always the same, unless `npm run fuzz` sets `FUZZ_SEED` to explore others.
 * Seeds that once exposed a bug are listed in their test instead, so that they never change.
 */
export const FIRST_FUZZ_SEED = Number(process.env.FUZZ_SEED ?? 1)

/** Returns consecutive seeds starting at `FIRST_FUZZ_SEED`. CI runs `count` of them. */
export function fuzzSeeds(count: number): readonly number[] {
  return Array.from({ length: caseCount(count) }, (_, i) => FIRST_FUZZ_SEED + i)
}

/** Like `fuzzSeeds`, but always includes CI's seeds, for a test that also asserts that rare states occurred. */
export function coveringSeeds(count: number): readonly number[] {
  return [...new Set([...Array.from({ length: count }, (_, i) => 1 + i), ...fuzzSeeds(count)])]
}
