import { expect, test } from 'vitest'

import { ProgressLine } from './progress-line.ts'

/** Shows each time as the text at that time, clears the line, and returns what was written. */
function showAt(times: readonly number[], isTTY: boolean): readonly string[] {
  const written: string[] = []
  let now = 0
  const line = new ProgressLine({ isTTY, columns: 8, write: (text) => written.push(text) }, () => now)
  for (now of times) line.show(`${now} ms gone`)
  line.clear()
  return written
}

test('a long command redraws one line that fits the terminal, and erases it at the end', () => {
  expect(showAt([100, 2000, 2050, 2300], true)).toEqual([
    '\r\u001B[K2000 ms',
    '\r\u001B[K2300 ms',
    '\r\u001B[K',
  ])
})

test('a short command, or one whose stderr is not a terminal, writes nothing', () => {
  expect(showAt([100, 1900], true)).toEqual([])
  expect(showAt([100, 9000], false)).toEqual([])
})
