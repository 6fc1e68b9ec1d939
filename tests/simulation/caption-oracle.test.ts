import { expect, test, vi } from 'vitest'

import { listContradictions } from '../support/captions/oracle.ts'
import { playRandomly } from '../support/captions/random-play.tsx'
import { fuzzSeeds } from '../support/seeds.ts'

// Node has no window to measure.
vi.mock('../../src/web/ui/kit/use-media.ts', () => ({ useMediaQuery: () => false }))

test.each(fuzzSeeds(16))('in free play with seed %i, no caption contradicts the page', async (seed) => {
  const found = new Set<string>()
  for await (const sample of playRandomly(seed))
    for (const other of listContradictions(sample))
      found.add(`“${sample.caption.text}” contradicts ${other} (${sample.view}; ${sample.pill})`)
  expect([...found]).toEqual([])
})
