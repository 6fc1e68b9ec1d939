import { expect, test } from 'vitest'

import { defaultClusterConfig } from '../../../model/recording/config.ts'
import { parseLabScript } from '../../../story/script/lab-script.ts'
import { LabScriptRunner } from '../../script/lab-runner.ts'
import { Simulation } from '../simulation.ts'

const HOLDS_A_LOCK = `wait until leader
etcdctl lease grant 3
etcdctl put lock A --lease=$lease
etcdctl lease keep-alive $lease &
wait 5s
`

test('a stalled client loses the keys attached to its lease, and finds out when it resumes', () => {
  const lines = parseLabScript(`${HOLDS_A_LOCK}as c2 etcdctl get lock --print-value-only
stall c1
wait 5s
as c2 etcdctl get lock --print-value-only
stall c1 off
wait 2s
`)
  if (!lines.ok) throw new Error(lines.error)
  const runner = new LabScriptRunner(Simulation.create(1, defaultClusterConfig(3)))
  runner.runScript(lines.value)
  const outputs = runner.results().map(({ stdout }) => stdout)
  expect(outputs.filter((text) => text === 'A\n')).toHaveLength(1)
  expect(outputs.find((text) => text.includes('keepalived'))).toMatch(/expired or revoked\.\n$/)
})

test('a client stalled past its timeout gives up when it resumes, without retrying', () => {
  const lines = parseLabScript(`wait until leader
crash n2
crash n3
wait 5s
etcdctl put a 1 --command-timeout=10s &
wait 1s
stall c1
wait 20s
stall c1 off
wait 1s
`)
  if (!lines.ok) throw new Error(lines.error)
  const runner = new LabScriptRunner(Simulation.create(1, defaultClusterConfig(3, '3.7')))
  runner.runScript(lines.value)
  expect(
    runner
      .results()
      .map(({ stderr }) => stderr)
      .join(''),
  ).toContain('context deadline exceeded')
})
