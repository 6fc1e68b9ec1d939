import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

import { runDevtoolCli } from '../../../tests/support/devtool.ts'
import { playLabScript } from '../../../tests/support/play.ts'

// `tests/simulation/etcdctl-transcript.test.ts` replays the long sessions.
test.each([
  ['3.4-typos', 44],
  ['3.6', 57],
  ['3.7', 57],
])('prints what the real etcdctl printed in session %s', async (name, cases) => {
  const path = fileURLToPath(new URL(`../../../tests/fixtures/etcdctl/${name}.txt`, import.meta.url))
  let report = ''
  const print = (text: string): void => void (report += text)
  await runDevtoolCli(['etcdctl-transcript', path], { out: print, err: print })
  expect(report).toBe(`${cases} passed, 0 failed, 0 skipped\n`)
})

test('each compare target of txn has a long and a short name', () => {
  // The key is created at revision 3 and modified at 4, so that its three numbers differ.
  const writes = ['put b 1', 'put a x', 'put a y'].map((line) => `etcdctl ${line}`)
  const targets = { create: 3, c: 3, mod: 4, m: 4, version: 2, ver: 2, value: 'y', val: 'y' }
  const compares = Object.entries(targets).map(([target, value]) => `${target}("a") = "${value}"\\n`)
  const txn = `printf '${compares.join('')}\\n\\n\\n' | etcdctl txn`
  expect(playLabScript(['wait until leader', ...writes, txn].join('\n'), 1, 1).out.at(-1)).toBe('SUCCESS\n')
})

test.each(['--prefix', '--from-key'])('an empty key with %s stands for all keys', (flag) => {
  const lines = ['put a 1', 'put b 2', `get "" ${flag} --keys-only`, `del "" ${flag}`]
  const { out } = playLabScript(
    ['wait until leader', ...lines.map((line) => `etcdctl ${line}`)].join('\n'),
    1,
    1,
  )
  expect(out.slice(-2)).toEqual(['a\n\nb\n\n', '2\n'])
})
