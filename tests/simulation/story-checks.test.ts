import { describe, expect, test } from 'vitest'

import { readGuide, readSession } from '../../src/node/read-guide.ts'
import { checkStory } from '../../src/sim/story/check-story.ts'
import { parseRelease, type EtcdRelease } from '../../src/model/releases/release-name.ts'
import { FIRST_FUZZ_SEED, fuzzSeeds } from '../support/seeds.ts'

const OLDER = ['3.4', '3.5', '3.6'].map((minor): EtcdRelease => {
  const release = parseRelease(minor)
  if (!release.ok) throw new Error(release.error)
  return release.value
})
const [english, chinese] = [readGuide('en').cards, readGuide('zh').cards]

const STORIES = [...english.values()].map(({ name, text }, index) => ({ name, text, index }))

describe.each(STORIES)('$name', ({ name, text, index }) => {
  // Both languages have the same scripts (stories.test.ts), so checking one is enough.
  test('passes its checks, its solutions work, and it fails if any essential line is removed', () => {
    const { fault, notes } = checkStory(text, { seed: FIRST_FUZZ_SEED, verify: true, readSession })
    expect(fault).toBeNull()
    expect(notes?.warnings).toEqual([])
  })

  // A recorded story has only its own seed and release, so for it this checks the language alone.
  test('passes its checks in Chinese, on an older release and another seed', () => {
    const results = fuzzSeeds(1).map((seed) => {
      const options = { seed: seed + 1, release: OLDER[(seed + index) % OLDER.length]!, verify: false }
      return { options, ...checkStory(chinese.get(name)?.text ?? '', { ...options, readSession }) }
    })
    for (const { options, fault } of results) expect(fault, JSON.stringify(options)).toBeNull()
    // A story skips to the next seed when a run goes differently, which is allowed for one seed in ten. The limit
    // leaves room for chance, and takes effect when `npm run fuzz` plays many seeds.
    const retried = results.filter(({ seedsSkipped }) => seedsSkipped > 0)
    expect(retried.length).toBeLessThanOrEqual(Math.max(2, results.length / 4))
  })
})
