import { expect, test } from 'vitest'

import {
  classesWithClone,
  findCloneables,
  findUncopiedFields,
} from '../../../../tests/support/clone-fields.ts'
import { BUSY, SMALL } from '../../../../tests/support/evicting-run.ts'
import { sampleEvery } from '../../../../tests/support/scale.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { RUN_LIMITS, SeekableRun } from '../../../worker/seekable-run.ts'
import { handleMetrics, handleScrape } from '../worker/metrics.ts'
import { handleSymptoms, SymptomTracker } from '../worker/symptoms.ts'

const SECOND = 1_000_000

test('queries give the same results after eviction', () => {
  const [evicted, complete] = [SMALL, { ...RUN_LIMITS, events: Infinity }].map((limits) => {
    const run = new SeekableRun(BUSY, [], false, limits)
    return sampleEvery(3, [120, 11, 70, 21, 119]).flatMap((seconds) => {
      const at = posAtEndOfInstant(seconds * SECOND)
      run.moveTo(at)
      return [
        handleSymptoms({ kind: 'symptoms', at }, run),
        handleMetrics({ kind: 'metrics', at, until: 120 * SECOND }, run),
        handleScrape({ kind: 'scrape', at, member: 'n2' }, run),
      ]
    })
  })
  expect(evicted?.every(({ ok }) => ok)).toBe(true)
  expect(evicted).toEqual(complete)
})

test('every class with a clone method copies all of its fields', () => {
  const found = findCloneables([new SymptomTracker()])
  expect([...found.keys()].sort()).toEqual(classesWithClone('src/features/drills'))
  expect([...found.values()].flatMap(findUncopiedFields)).toEqual([])
})
