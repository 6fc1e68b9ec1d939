import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { checkStory } from '../../src/sim/story/check-story.ts'

const TUTORIAL = readFileSync(new URL('../../docs/stories.md', import.meta.url), 'utf8')
const CLEAN = { fault: null, notes: { warnings: [], skippedSeed: null } }

test('the tutorial is one page, and its runbook is short and verifies', () => {
  const [, story = ''] = /````markdown\n(.*?)````/s.exec(TUTORIAL) ?? []
  expect(TUTORIAL.match(/\S*\w\S*/g)?.length).toBeLessThanOrEqual(600)
  expect(story.match(/^.+$/gm)?.length).toBeLessThanOrEqual(30)
  expect(story).not.toMatch(/[\da-f]{12}/)
  expect(checkStory(story, { seed: 1 })).toMatchObject(CLEAN)
})

test('the lines in the tutorial’s table work, in their order', () => {
  const table = TUTORIAL.match(/^\|.*/gm)?.join('\n') ?? ''
  const lines = Array.from(table.matchAll(/`(.+?)`/g), ([, line = '']) => line.replace('\\|', '|'))
  const story = `# A\n\n~~~lab playground\nset members=cp-1,cp-2,cp-3\n${lines.join('\n')}\n~~~\n\nB.`
  expect(lines.length).toBeGreaterThan(10)
  expect(checkStory(story, { seed: 1 })).toMatchObject(CLEAN)
})
