import { expect, test } from 'vitest'

import { playLabScript } from '../../../tests/support/play.ts'
import { parseLabLine } from '../../model/script/lab-script.ts'
import { DocsPageSession } from '../code-blocks/page-session.ts'

/** Real etcdctl 3.4.23, 3.5.2, 3.5.37, 3.6.17 and 3.7.4 print only the EOF error for each of these, and exit with 3. */
const ENDED_INPUTS = [
  'etcdctl watch -i </dev/null',
  'etcdctl watch -i < /dev/null',
  "etcdctl watch -i <<< 'watch a'",
  "echo 'watch a --rev=1' | etcdctl watch -i",
  "printf 'bogus' | etcdctl watch -i",
]

test.each([
  ['3.4.23', 'Error: Error reading watch request line: EOF\n'],
  ['3.5.37', 'Error: error reading watch request line: EOF\n'],
  ['3.6.17', 'Error: error reading watch request line: EOF\n'],
  ['3.7.4', 'Error: error reading watch request line: EOF\n'],
] as const)('watch -i on %s reports the end of its input, in scripts and code blocks', (release, error) => {
  const script = [`set release=${release}`, 'wait until leader', 'etcdctl put a 1', ...ENDED_INPUTS]
  const results = playLabScript(script.join('\n'), 1, 1).results.slice(-ENDED_INPUTS.length)
  expect(results.map(({ stdout, stderr, exit }) => [stdout, stderr, exit])).toEqual(
    ENDED_INPUTS.map(() => ['', error, 3]),
  )
  for (const text of [...ENDED_INPUTS, 'etcdctl watch -i <<EOF\nwatch a\nEOF']) {
    const session = new DocsPageSession([{ text, runnable: true, before: null }], release)
    expect(session.act({ action: 'run', block: 0 })[0]?.lines, text).toMatchObject([
      { pieces: [{ to: 'err', text: error }], exit: 3 },
    ])
  }
})

test('a redirection is input, and any other < is text', () => {
  const { results } = playLabScript(`wait until leader
etcdctl put k1 <<< 'one two'
etcdctl put k2 '</dev/null'
etcdctl put k3 <value>
etcdctl put k4 a<<b
etcdctl get k --prefix --print-value-only`)
  expect(results.at(-1)?.stdout).toBe('one two\n\n</dev/null\n<value>\na<<b\n')
})

test.each([
  ['etcdctl txn <<EOF', "a here-document is not supported: use printf '…' | etcdctl …"],
  ['etcdctl txn <<< &', "usage: etcdctl … <<< '…'"],
])('rejects %s', (line, error) => {
  expect(parseLabLine(line, 1)).toEqual({ ok: false, error })
})
