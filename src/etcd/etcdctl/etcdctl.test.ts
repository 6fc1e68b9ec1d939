import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

import { runDevtoolCli } from '../../../tests/support/devtool.ts'

test.each(['3.4-typos', '3.6', '3.7'])('prints what the real etcdctl printed in session %s', async (name) => {
  const path = fileURLToPath(new URL(`../../../tests/fixtures/etcdctl/${name}.txt`, import.meta.url))
  let report = ''
  const print = (text: string): void => void (report += text)
  await runDevtoolCli(['etcdctl-transcript', path], { out: print, err: print })
  expect(report).toMatch(/^[1-9]\d+ passed, 0 failed/)
})
