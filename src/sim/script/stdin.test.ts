import { expect, test } from 'vitest'

import { playLabScript } from '../../../tests/support/play.ts'
import { parseLabLine } from '../../story/script/lab-script.ts'
import { ENDED_INPUTS, EOF_ERRORS } from '../../../tests/support/ended-input.ts'

test.each(EOF_ERRORS)('watch -i on %s reports the end of its input', (release, error) => {
  const script = [`set release=${release}`, 'wait until leader', 'etcdctl put a 1', ...ENDED_INPUTS]
  const results = playLabScript(script.join('\n'), 1, 1).results.slice(-ENDED_INPUTS.length)
  expect(results.map(({ stdout, stderr, exit }) => [stdout, stderr, exit])).toEqual(
    ENDED_INPUTS.map(() => ['', error, 3]),
  )
})

test('a redirection is input, and a quoted < is text', () => {
  const { results } = playLabScript(`wait until leader
etcdctl put k1 <<< 'one two'
etcdctl put k2 '</dev/null'
etcdctl put k3 '<value>'
etcdctl put k4 "a<<b"
etcdctl get k --prefix --print-value-only`)
  expect(results.at(-1)?.stdout).toBe('one two\n\n</dev/null\n<value>\na<<b\n')
})

test.each([
  ['etcdctl txn <<EOF', 'the here-document is not closed: a line with EOF is missing'],
  ['etcdctl txn <<< &', "usage: etcdctl … <<< '…'"],
])('rejects %s', (line, error) => {
  expect(parseLabLine(line, 1)).toEqual({ ok: false, error })
})
