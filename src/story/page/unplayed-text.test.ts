import { expect, test } from 'vitest'

import { LANGS } from '../../base/lang.ts'
import { readGuide } from '../../node/read-guide.ts'
import { checkStory } from '../../sim/story/check-story.ts'
import { parseStory, playStory } from '../../sim/story/play-story.ts'
import { findMisreadText, findUncaptionedBlock } from './unplayed-text.ts'

const story = (rest: string): string =>
  `# T\n\n~~~lab\nset members=1\nwait until everybody is up\n~~~\n\nA caption.\n\n${rest}\n`
const check = (text: string) => checkStory(text, { seed: 1, verify: false }).fault
const step = (line: string): string => `~~~lab\n${line}\n~~~\n\nNext.`

test.each([
  ['```Lab\ncrash n1\ncheck 3 are down\n```\n\nn1 dies.', 10, '```Lab would not play: write ```lab'],
  ['```labs\ncrash n1\n```\n\nn1 dies.', 10, '```labs would not play'],
  ['```lab-script\netcdctl get a\n```\n\nn1 dies.', 10, '```lab-script would not play'],
  ['```\ncrash n1\n```\n\nn1 dies.', 10, 'has lab script, but would not play'],
  ['```sh\netcdctl get a\ncrash n1\n```\n\nn1 dies.', 10, 'has lab script, but would not play'],
  ['    ```lab\n    crash n1\n    ```\n\nn1 dies.', 10, 'do not indent it'],
  ['<details>\n```lab\ncrash n1\n```\n</details>', 10, 'after a blank line'],
  ["'''lab\ncrash n1\n'''\n\nn1 dies.", 10, 'begin it with ```lab'],
  ['``lab\ncrash n1\n``\n\nn1 dies.', 10, 'begin it with ```lab'],
  ['> ```lab\n> crash n1\n> ```\n\nn1 dies.', 10, 'in a quote or in a list'],
  ['1. First\n\n   ```lab\n   crash n1\n   ```\n\n   n1 dies.', 12, 'in a quote or in a list'],
  ['```lab\ncrash n1\n```', 10, 'has no caption'],
  ['```lab\ncrash n1\n```\n\n## The end', 10, 'has no caption'],
  ['```lab\ncrash n1\n```\n\n```lab new\nwait 1ms\n```\n\nAgain.', 10, 'has no caption'],
  ['- Why?\n\n  ```lab\n  wait 1ms\n  ```\n\n  So.\n\n  ```lab\n  crash n1\n  ```', 18, 'has no caption'],
  [step('etcdctl put city “new york”'), 11, '“ is a curly'],
  [step('etcdctl put a 1; etcdctl put b 2'), 11, '";" is not supported'],
])('%j is an error for its author, and still opens for a reader', (rest, line, message) => {
  expect(check(story(rest))).toEqual({ line, text: expect.stringContaining(message) as string })
  expect(playStory(story(rest), { seed: 1 }).ok).toBe(true)
})

test.each([
  '```text\ncrash n1\n```',
  '```sh\netcdctl member list\n```',
  '```\nOK\n```',
  'Write `lab` after the fence.',
  step('wait\tuntil\tleader\n$ etcdctl\u00a0put\u00a0a\u00a01\ncheck revision = 2'),
  step('etcdctl put a\u30001\netcdctl get a\u00a0--prefix\ncheck revision = 2'),
])('%j passes', (rest) => {
  expect(check(story(rest))).toBeNull()
})

test.each([
  ['etcdctl put a 1; # old', '1;'],
  ['etcdctl put a <value>', '<value>'],
  ['at 9s etcdctl put a “b”', '“b”'],
  ['etcdctl put a new\u00a0york', 'new\u00a0york'],
  ['etcdctl put a $(date)', '$(date)'],
])('a stored story keeps the command %s', (line, value) => {
  const text = story(step(`${line}\nwait 1s`))
  expect(JSON.stringify(playStory(text, { seed: 1 }))).toContain(`"value":${JSON.stringify(value)}`)
  expect(check(`---\nversion: 2\n---\n${text}`)).toBeNull()
})

test.each(['\u00a0', '\u3000'])('%j after the marker of a heading or an answer is a space', (space) => {
  const text = `#${space}T\n\n${step('wait 1s')}\n\nWhy?\n\n-${space}[x]${space}Yes\n-${space}[${space}]${space}No\n`
  expect(parseStory(text)).toMatchObject({
    value: {
      page: { title: 'T' },
      outline: { steps: [{ answers: [{ isCorrect: true }, { isCorrect: false }] }] },
    },
  })
})

test.each(LANGS)('all of the guide in %s plays', (lang) => {
  const faults = [...readGuide(lang).cards.values()].flatMap(({ name, text }) => {
    const parsed = parseStory(text)
    if (!parsed.ok) return [{ name, ...parsed.error }]
    const { page, outline } = parsed.value
    const fault = findMisreadText(page, outline) ?? findUncaptionedBlock(page, outline)
    return fault === null ? [] : [{ name, ...fault }]
  })
  expect(faults).toEqual([])
})
