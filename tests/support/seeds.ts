/**
 * Seeds for randomized tests. `npm test` always uses the same ones; `npm run fuzz` sets `FUZZ_SEED` and `FUZZ_SCALE` to explore others.
 * Seeds that once exposed a bug are listed in their test instead, so that they never change.
 */
export const FIRST_FUZZ_SEED = Number(process.env.FUZZ_SEED ?? 1)
export const FUZZ_SCALE = Number(process.env.FUZZ_SCALE ?? 1)

/** Returns `count × FUZZ_SCALE` consecutive seeds, starting at `FUZZ_SEED`. */
export function fuzzSeeds(count: number): readonly number[] {
  return Array.from({ length: count * FUZZ_SCALE }, (_, i) => FIRST_FUZZ_SEED + i)
}
