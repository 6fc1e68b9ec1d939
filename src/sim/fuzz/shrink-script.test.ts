import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'

import { parseLabScript } from '../../model/script/lab-script.ts'
import { main } from '../../node/cli/main.ts'
import type { RunReport } from '../../node/cli/run-report.ts'
import type { FuzzReport } from './report.ts'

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

async function swarm(...argv: string[]): Promise<FuzzReport> {
  return JSON.parse((await etcdscope('swarm', ...argv, '--json')).out) as FuzzReport
}

test('a violation is reported with a minimal script that reproduces it and a link to the moment before', async () => {
  const args = ['--seeds', '5', '--time', '10s', '--off', 'majority-quorum']
  const { violations } = await swarm(...args)
  const { claim, script, link } = violations[0]!
  const violates = async (...run: string[]): Promise<boolean> =>
    (JSON.parse((await etcdscope('run', ...run, '--json')).out) as RunReport).violations.some(
      (one) => one.claim === claim,
    )
  const scripted = (text: string): Promise<boolean> =>
    violates('--seed', '5', '--script', file('story.lab', text))
  const lines = script!.trim().split('\n')
  expect(parseLabScript(script!).ok && lines.length).toBeLessThan(6)
  expect(await scripted(script!)).toBe(true)
  for (const left of lines.filter((line) => !line.startsWith('wait')))
    expect(await scripted(lines.filter((line) => line !== left).join('\n'))).toBe(false)
  expect([await violates(link), await violates(link, '--until', '20s')]).toEqual([false, true])
  // A second run gives the same result.
  const output = (await etcdscope('swarm', ...args)).out
  expect(output).toContain('\nAgain: etcdscope swarm --seeds 5 --time 10s --off majority-quorum\n')
  expect(output).toContain(`\n  ${lines.join('\n  ')}\nOn the page: ${link}\n`)
})

test('swarm merge combines the reports of several runs', async () => {
  const violation = { claim: 'c', at: '1.000s', script: null, link: '#v=1' }
  const one = {
    runs: 2,
    events: 10,
    violations: [{ seed: 9, ...violation }],
    unconverged: [],
    faults: { crash: 1 },
  }
  const other = {
    runs: 3,
    events: 5,
    violations: [{ seed: 2, ...violation }],
    unconverged: [7],
    faults: { crash: 2, heal: 1 },
  }
  const fine = { runs: 4, events: 1, violations: [], unconverged: [], faults: {} }
  const paths = [
    file('one', JSON.stringify(one)),
    file('more', `${JSON.stringify(other)}\n${JSON.stringify(fine)}\n`),
  ]
  const merged = await etcdscope('swarm', 'merge', ...paths, '--json')
  expect(merged.exit).toBe(1)
  expect(JSON.parse(merged.out)).toEqual({
    runs: 9,
    events: 16,
    violations: [
      { seed: 2, ...violation },
      { seed: 9, ...violation },
    ],
    unconverged: [7],
    twoOutcomes: [],
    faults: { crash: 3, heal: 1 },
  })
  expect((await etcdscope('swarm', 'merge', file('fine', JSON.stringify(fine)))).exit).toBe(0)
  const bad = await etcdscope('swarm', 'merge', file('bad', '{"runs": 1}'))
  expect([bad.exit, bad.err]).toEqual([2, expect.stringContaining('is not what swarm --json prints')])
})
