import { describe, expect, test } from 'vitest'

import { readGuide } from '../src/node/cli/our-pages.ts'
import { checkStory } from '../src/sim/story/check-story.ts'
import { parseRelease, type Release } from '../src/model/releases/release-name.ts'
import { FIRST_SEED, seeds } from './support/seeds.ts'

const OLDER = ['3.4', '3.5', '3.6'].map((minor): Release => {
  const release = parseRelease(minor)
  if (!release.ok) throw new Error(release.error)
  return release.value
})
const [english, chinese] = [readGuide('en').cards, readGuide('zh').cards]

describe.each([...english.values()].map(({ name, text }, index) => ({ name, text, index })))(
  '$name',
  ({ name, text, index }) => {
    // Both languages have the same scripts (stories.test.ts), so one proof serves both.
    test('passes its checks, its solutions work, and it fails without each deciding line', () => {
      expect(checkStory(text, { seed: FIRST_SEED, proves: true }).fault).toBeNull()
    })

    test('passes its checks in Chinese, on an older release and another seed', () => {
      const results = seeds(1).map((seed) => {
        const how = { seed: seed + 1, release: OLDER[(seed + index) % OLDER.length]!, proves: false }
        return { how, ...checkStory(chinese.get(name)?.text ?? '', how) }
      })
      for (const { how, fault } of results) expect(fault, JSON.stringify(how)).toBeNull()
      // A story moves on to the next seed when one takes another course. That may happen to one seed in ten; the limit leaves room for
      // chance, and takes effect when `npm run fuzz` plays many seeds.
      const retried = results.filter(({ seedsSkipped }) => seedsSkipped > 0)
      expect(retried.length).toBeLessThanOrEqual(Math.max(2, results.length / 4))
    })
  },
)
