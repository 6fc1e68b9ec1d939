import { expect, test } from 'vitest'

import { playStoryOrThrow } from '../../../tests/support/play-story.ts'
import { SLIDER_STORY } from '../../../tests/support/slider-story.ts'
import { formatStoryError, proseToText } from '../../story/page/page.ts'
import { listStoryVariants } from '../../story/story.ts'
import { checkStory } from './check-story.ts'

test('each value of a slider gives a story of its own, and the default is shown', () => {
  const story = playStoryOrThrow(SLIDER_STORY)
  expect(story.slider).toMatchObject({
    index: 1,
    options: [1, 3, 5].map((n) => ({ label: `Members: ${n}` })),
  })
  expect(proseToText(story.steps[0]!.headline)).toBe('The cluster has 3.')
  expect(listStoryVariants(story).map(({ steps }) => steps.map(({ line }) => line))).toEqual([
    [9, 23],
    [9, 16, 23],
    [9, 16, 23],
  ])
})

test.each([
  ['check $members', 'check 3', 'line 20: with members=1, "3 are voters" is not true here'],
  [
    'check $members',
    `# ${'long '.repeat(15_000)}\ncheck $members`,
    'line 4: the stories of all values together',
  ],
  ['if 3 5', 'if 3 4', 'line 11: "4" is not a value of the slider: choose from 1, 3, 5'],
  [/slider .*/, '', 'line 11: "lab if" needs a slider'],
  ['crash n2', 'slider a 1 2: A', 'line 12: a story can have only one slider'],
  [': Members: $members', '', 'line 4: usage: slider'],
  ['1 [3]', '[1] [3]', 'line 4: usage: slider'],
  ['1 [3]', '3 [3]', 'line 4: a slider needs 2 to 12 different values'],
  ['slider members', 'slider n4', 'line 4: lab script already uses $n4'],
  ['crash n2', 'goal n2 leads', 'line 4: with members=3, an exercise or a recorded run cannot have a slider'],
])('replacing %s with "%s" is an error', (from, to, message) => {
  const { fault } = checkStory(SLIDER_STORY.replace(from, to), { seed: 1 })
  expect(formatStoryError(fault!)).toContain(message)
})

test('the values share one work budget', () => {
  const check = (values: string) =>
    checkStory(`# A\n\n~~~lab\nslider a ${values}: A\nset members=3\nwait 1ms\n~~~\n\nB.`, {
      seed: 1,
      limits: { steps: 8000, bytes: 50_000_000 },
    }).fault
  expect(check('1 2')).toBeNull()
  expect(check('1 2 3 4 5 6')?.text).toContain('too much work')
})

test('a lab if block directly below the first block can change a setting for one value', () => {
  const blocks = [
    'lab\nslider size [small] large: Size: $size\nset members=3',
    'lab if large\nset members=5',
    'lab\nwait until everybody is up',
  ].map((block) => `\`\`\`${block}\n\`\`\`\n\n`)
  const variants = listStoryVariants(playStoryOrThrow(`# Sizes\n\n${blocks.join('')}They are up.\n`))
  expect(variants.map(({ runs }) => runs[0]?.recording.config.initialCluster.length)).toEqual([3, 5])
})
