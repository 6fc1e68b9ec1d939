import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'

import { parseLabScript } from '../../../src/story/script/lab-script.ts'
import { main } from '../../../src/node/cli/main.ts'
import type { RunReport } from '../../../src/node/cli/run-report.ts'
import { runFuzzSeed } from './fuzz-run.ts'
import { shrinkFailureToLabScript } from './shrink-script.ts'

const folder = mkdtempSync(join(tmpdir(), 'etcdscope-story-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function etcdscope(...argv: string[]): Promise<{ out: string; err: string; exit: number }> {
  let [out, err] = ['', '']
  const exit = await main(argv, { out: (text) => void (out += text), err: (text) => void (err += text) })
  return { out, err, exit }
}

function file(name: string, text: string): string {
  const path = join(folder, name)
  writeFileSync(path, text)
  return path
}

test('a violation shrinks to a minimal script that reproduces it', async () => {
  const { recording, violations } = runFuzzSeed(5, {
    micros: 10_000_000,
    config: null,
    rulesOff: ['majority-quorum'],
  })
  const { invariant, at } = violations[0]!
  const { script } = shrinkFailureToLabScript(recording, invariant, at)!
  const violates = async (...run: string[]): Promise<boolean> =>
    (JSON.parse((await etcdscope('run', ...run, '--json')).out) as RunReport).violations.some(
      (one) => one.claim === invariant,
    )
  const scripted = (text: string): Promise<boolean> =>
    violates('--seed', '5', '--script', file('story.lab', text))
  const lines = script.trim().split('\n')
  expect(parseLabScript(script).ok && lines.length).toBeLessThan(6)
  expect(await scripted(script)).toBe(true)
  for (const left of lines.filter((line) => !line.startsWith('wait')))
    expect(await scripted(lines.filter((line) => line !== left).join('\n'))).toBe(false)
})
