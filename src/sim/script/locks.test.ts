import { expect, test } from 'vitest'

import { defaultClusterConfig } from '../../model/recording/config.ts'
import { parseLabScript } from '../../story/script/lab-script.ts'
import { Simulation } from '../cluster/simulation.ts'
import { LabScriptRunner } from './lab-runner.ts'

/** Runs a script and returns each etcdctl line's output followed by its exit code. */
function play(script: string): readonly string[] {
  const lines = parseLabScript(script)
  if (!lines.ok) throw new Error(lines.error)
  const runner = new LabScriptRunner(Simulation.create(1, { ...defaultClusterConfig(3, '3.7'), fsyncMs: 1 }))
  return runner
    .runScript(lines.value)
    .filter((_, i) => lines.value[i]?.action.kind === 'etcdctl')
    .map(({ stdout, stderr, exit }) => `${stdout.replace(/\/[0-9a-f]+/g, '/…')}${stderr}${exit}`)
}

test('a lock has one holder: Ctrl-C passes it to the next waiter, and a waiter can leave the queue', () => {
  const outputs = play(`wait until leader
etcdctl lock m -- sh -c 'echo $ETCD_LOCK_KEY'
etcdctl lock m &
wait 1s
as c2 etcdctl lock m &
wait 1s
as c3 etcdctl lock m &
wait 1s
as c4 etcdctl get m/ --prefix --keys-only
interrupt c2
interrupt c1
wait 1s
as c4 etcdctl get m/ --prefix --keys-only
interrupt
wait 1s`)
  const canceled = 'Error: context canceled\n1'
  expect(outputs).toEqual(['m/…\n0', 'm/…\n\n0', canceled, 'm/…\n\n0', 'm/…\n\nm/…\n\nm/…\n\n0', 'm/…\n\n0'])
})

test('the first candidate wins an election, and observers see each leader in turn', () => {
  const outputs = play(`wait until leader
as c1 etcdctl elect -l e &
wait 1s
as c2 etcdctl elect e two &
wait 1s
as c3 etcdctl elect e three &
wait 1s
interrupt c2
wait 1s
interrupt
wait 1s`)
  expect(outputs).toEqual(['e/…\ntwo\ne/…\nthree\n0', 'e/…\ntwo\n0', 'e/…\nthree\n0'])
})
