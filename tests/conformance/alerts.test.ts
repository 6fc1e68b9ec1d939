import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

import { runEtcdscopeCli } from './cli.ts'
import { lowerProcessPriority, installBinaryOrSkip, runAtLowPriority } from './install.ts'
import { promtoolBinary } from './programs.ts'
import { scratchDir } from './scratch.ts'

lowerProcessPriority()

const SCENARIOS: Record<string, readonly [settings: readonly string[], script: string]> = {
  'two of three are gone': [['workload=8'], 'wait 5m\ncrash n3\nwait 2m\ncrash n2\nwait 32m\n'],
  'the backend is full': [['workload=2', 'quotaBytes=70000'], 'wait 19m\n'],
  'a disk takes longer than an election': [
    ['workload=1'],
    'transfer n1\nwait 60s\nslow-disk n1 1100ms\nwait 17m\n',
  ],
  'leaders come and go, a link is slow, and a process restarts': [
    ['workload=1'],
    `${['n1', 'n2', 'n3', 'n1', 'n2', 'n3'].map((name) => `transfer ${name}\nwait 20s\n`).join('')}latency n1 -> n2 140ms\nlatency n2 -> n1 60ms\nwait 9m\ncrash n3\nwait 40s\nrestart n3\nwait 8m\n`,
  ],
}

interface RuleFile {
  readonly groups: readonly { readonly rules: readonly { readonly alert: string }[] }[]
}

interface TestFile {
  readonly tests: readonly {
    readonly alert_rule_test: readonly {
      readonly alertname: string
      readonly exp_alerts: readonly unknown[]
    }[]
  }[]
}

test('Prometheus fires every alert exactly when the simulation does, and each at least once', async (context) => {
  const tool = await installBinaryOrSkip(context, promtoolBinary)
  const dir = scratchDir(context)
  const read = (file: string): unknown => JSON.parse(readFileSync(join(dir, file), 'utf8'))
  const fired = new Set<string>()
  for (const [name, [settings, script]] of Object.entries(SCENARIOS)) {
    writeFileSync(join(dir, 'script'), `wait until healthy\n${script}`)
    const sets = settings.flatMap((setting) => ['--set', setting])
    await runEtcdscopeCli('run', ...sets, '--script', join(dir, 'script'), '--metrics', dir)
    await expect(
      runAtLowPriority(tool, ['test', 'rules', 'test.yml'], { cwd: dir }),
      name,
    ).resolves.toContain('SUCCESS')
    for (const { alertname, exp_alerts: alerts } of (read('test.yml') as TestFile).tests[0]!.alert_rule_test)
      if (alerts.length > 0) fired.add(alertname)
  }
  expect(fired).toEqual(new Set((read('rules.yml') as RuleFile).groups[0]!.rules.map(({ alert }) => alert)))
})
