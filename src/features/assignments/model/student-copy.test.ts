import { expect, test } from 'vitest'

import { parseStoryPage } from '../../../story/page/parse-page.ts'
import { createStudentCopy, formatLineRanges } from './student-copy.ts'

const removeSolutions = (text: string): string => createStudentCopy(text).text

const TASK = '# Task\n\n```lab\ngoal n1 is down\n```\n\nDo it.\n\n'
const SOLUTION = '```lab solution\ncrash n1\n```\n\n'
const HINTS = '1. A hint.\n2. Another.\n\n'
const NEAR_MISS = '```lab near-miss\ncrash n2\ncheck n2 is down\n```\n\nWrong one.\n\n'
const SUMMARY = '## Summary\n\nDone.'

test.each([
  ['with its explanation', `${SOLUTION}Crash n1.\n\n<!-- n1 -->\n`, ''],
  ['with the blocks that continue it', `${SOLUTION}~~~lab\nwait 1s\n~~~\n`, ''],
  ['but not the hints above it', `## Hints\n\n${HINTS}${SOLUTION}`, `## Hints\n\n${HINTS}`],
  [
    'but not near misses',
    SOLUTION + NEAR_MISS + `${SOLUTION}Yes.\n\n${NEAR_MISS}${SUMMARY}`,
    NEAR_MISS + NEAR_MISS,
  ],
  ['with a list below it', `${SOLUTION}1. Crash n1.\n2. Wait.`, ''],
  ['with its heading and introduction', `${HINTS}## Solution\n\nCrash n1:\n\n${SOLUTION}`, HINTS],
  ['with a paragraph that leads into it', `${HINTS}You only have to crash n1:\n\n${SOLUTION}`, HINTS],
  ['with a labeled paragraph', `**Solution.** Crash n1.\n\nThat is all.\n\n${SOLUTION}`, ''],
  ['but not the rest of the task', `Use the console.\n\n${SOLUTION}`, 'Use the console.'],
  ...[
    'Solutions that crash n2 do not count.',
    'Answer by Friday.',
    'The solution is due on Friday.',
    'Solutions are graded.',
    '答案请在周五前提交。',
  ].map((rule) => [`but not “${rule}”`, `${rule}\n\n${SOLUTION}`, rule]),
  ...[
    '**Solution** Crash n1.',
    'Answer key: crash n1.',
    'The answer is n1.',
    '答案是让 n1 宕机。',
    '## Solution in three steps',
    '**Solution**\n\nCrash n1.',
  ].map((answer) => [`with “${answer}”`, `${answer}\n\n${SOLUTION}`, '']),
  ['with a Chinese heading', `## 参考答案\n\n让 n1 崩溃。\n\n${SOLUTION}`, ''],
  ['with a final section', `${SOLUTION}Yes.\n\n## Why it works\n\nn1 crashes.`, ''],
  [
    'under a hint',
    '1. A hint.\n   ```lab solution\n   crash n1\n   ```\n2. Another.',
    '1. A hint.\n2. Another.',
  ],
  ['from a page that does not parse', '```lab solution\ncrash n1', ''],
])('a solution is removed %s', (_, rest, kept) => {
  expect(removeSolutions(TASK + rest).trimEnd()).toBe((TASK + kept).trimEnd())
})

test('a labeled solution is removed if the task is above the setup', () => {
  const task = '# Task\n\nDo it.\n\n```lab\ngoal n1 is down\n```\n'
  const copy = removeSolutions(`${task}\nSolution: crash n1.\n\n${SOLUTION}`)
  expect(copy).toBe(task)
  expect(parseStoryPage(copy).ok).toBe(true)
})

test('a page without a solution is unchanged', () => {
  expect(removeSolutions(TASK + HINTS)).toBe(TASK + HINTS)
})

test('the lines that are left out are listed as ranges', () => {
  const { leftOut } = createStudentCopy(`${TASK}${SOLUTION}${NEAR_MISS}${SUMMARY}`)
  expect(formatLineRanges(leftOut)).toBe('9–12, 20–22')
})
