import { expect, test } from 'vitest'

import { removeSolutions } from './student-copy.ts'

const TASK = '# Task\n\n```lab\ngoal n1 is down\n```\n\nDo it.\n\n'
const SOLUTION = '```lab solution\ncrash n1\n```\n\n'
const HINTS = '1. A hint.\n2. Another.\n\n'
const NEAR_MISS = '```lab near-miss\ncrash n2\ncheck n2 is down\n```\n\nWrong one.\n\n'
const SUMMARY = '## Summary\n\nDone.'

test.each([
  ['with its explanation', `${SOLUTION}Crash n1.\n\n<!-- n1 -->\n`, ''],
  ['with the blocks that continue it', `${SOLUTION}~~~lab\nwait 1s\n~~~\n`, ''],
  [
    'but not hints, near misses or the summary',
    SOLUTION + HINTS + NEAR_MISS + `${SOLUTION}Yes.\n\n${SUMMARY}`,
    HINTS + NEAR_MISS + SUMMARY,
  ],
  [
    'under a hint',
    '1. A hint.\n   ```lab solution\n   crash n1\n   ```\n2. Another.',
    '1. A hint.\n2. Another.',
  ],
  ['from a page that does not parse', '```lab solution\ncrash n1', ''],
])('a solution is removed %s', (_, rest, kept) => {
  expect(removeSolutions(TASK + rest).trimEnd()).toBe((TASK + kept).trimEnd())
})

test('a page without a solution is unchanged', () => {
  expect(removeSolutions(TASK + HINTS)).toBe(TASK + HINTS)
})
