import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { runDevtoolCli } from '../support/devtool.ts'

async function run(...argv: string[]): Promise<{ out: string; exit: number }> {
  let out = ''
  const exit = await runDevtoolCli(argv, { out: (text) => (out += text), err: () => {} })
  return { out, exit }
}

test('raft-transcript reports failures as JSON and rejects unknown flags', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-devtool-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const script = join(folder, 'script.txt')
  writeFileSync(script, 'committed cfg=(1, 2, 3) idx=(12, 5, 6)\n----\nwrong\n')
  const { out, exit } = await run('raft-transcript', script, '--json')
  expect(exit).toBe(1)
  expect(JSON.parse(out)).toMatchObject({ passed: 0, failed: 1, files: [{ file: script, passed: false }] })
  expect(await run('raft-transcript', '--frob')).toMatchObject({ exit: 2 })
})

test('why-fuzz --jobs merges the reports of its child processes', () => {
  const argv = ['tools/devtool.mjs', 'why-fuzz', '--seeds', '1..2', '--jobs', '2', '--json']
  const { stdout, status } = spawnSync(process.execPath, argv, { encoding: 'utf8' })
  expect(status).toBe(0)
  expect(JSON.parse(stdout)).toMatchObject({ runs: 2, false: [], contradictions: [] })
})
