import { test } from 'vitest'

import { installBinaryOrSkip } from '../../../../../tests/conformance/install.ts'
import {
  kubernetesBinaries,
  realEtcdBinary,
  systemBinary,
} from '../../../../../tests/conformance/programs.ts'
import { ControlPlane } from '../../recorder/control-plane.ts'
import { FIRST_LEADER_LINE, openTerminal, SCENARIOS } from '../../recorder/scenarios.ts'
import { defaultPatchRelease } from '../../../../model/releases/release-name.ts'
import { runOnBothClusters, type ClusterUnderTest } from '../../../../../tests/conformance/cluster-pair.ts'

const CONFLICT = 'Error from server (Conflict)'
const TIMEOUT = 'TIMED OUT'
/** When a read times out, the API server's response races with its reset of the stream. */
const READ_TIMEOUT = /(?<=get cm\n)(Error from server \(Timeout\)|.*stream error: .*INTERNAL_ERROR).*/

/** The outcomes that each story explains, in the order in which its transcript must contain them. */
const KEY_OUTCOMES: Readonly<Record<string, readonly string[]>> = {
  'kubernetes-apply': ['web created', 'POD', 'POD', 'POD', 'web unchanged'],
  'kubernetes-resource-version': [
    '=alice\nconfigmap/app replaced',
    `=bob\n${CONFLICT}`,
    `wait\n${CONFLICT}`,
    'configmap/app replaced',
  ],
  'kubernetes-too-old': [
    'MODIFIED theme REV\nMODIFIED theme REV',
    'ERROR 410 too old resource version',
    '"color":"red"',
    'Error from server (Expired)',
    'MODIFIED theme REV',
  ],
  'kubernetes-secrets': [btoa('hunter2'), 'secret/db replaced', 'base64 -d\nhunter2'],
  'kubernetes-quorum': [
    'configmap/one created',
    'CREATED ONCE IN TWO ATTEMPTS',
    'HTTP 200: app kube-root-ca.crt one theme two',
    'kube-controller-manager.log:leaderelection lost\nkube-scheduler.log:Leaderelection lost',
    'create cm three\nerror: failed to create configmap',
    `get cm\n${TIMEOUT}\nexit 1`,
    'HTTP 429: storage is (re)initializing',
    '\netcd failed',
    'configmap/four created',
  ],
}

test('a real Kubernetes control plane gives kubectl the same on serve as on etcd', async (context) => {
  await installBinaryOrSkip(context, systemBinary('curl'))
  const programs = await installBinaryOrSkip(context, kubernetesBinaries)
  const build = await installBinaryOrSkip(context, realEtcdBinary(defaultPatchRelease('3.6')))
  const { real, simulated } = await runOnBothClusters(build, (cluster) => runScenarios(programs, cluster))
  context.expect(simulated).toEqual(real)
  context.expect(Object.keys(real)).toEqual(Object.keys(KEY_OUTCOMES))
  for (const [name, outcomes] of Object.entries(KEY_OUTCOMES)) {
    let rest = real[name] ?? ''
    for (const outcome of outcomes) {
      context.expect(rest, name).toContain(outcome)
      rest = rest.slice(rest.indexOf(outcome) + outcome.length)
    }
  }
})

/** Runs all scenarios on one control plane. Returns the transcript of each, with outputs and exit codes. */
async function runScenarios(programs: string, cluster: ClusterUnderTest): Promise<Record<string, string>> {
  const plane = new ControlPlane(programs, cluster.endpoints)
  const transcripts: Record<string, string> = {}
  try {
    await cluster.inject(FIRST_LEADER_LINE)
    await plane.start()
    for (const [name, scenario] of Object.entries(SCENARIOS)) {
      if (name === 'kubernetes-quorum') {
        // On a slow machine, the controllers have exited during a restart of the API server, and the leader may have changed.
        await plane.restartControllers()
        await cluster.inject(FIRST_LEADER_LINE)
      }
      let transcript = ''
      await scenario(
        openTerminal(
          plane,
          (line) => cluster.inject(line),
          async (text, run) => {
            const result = await run()
            const lines = result.output.split('\n').filter((line) => line !== '')
            // Parallel commands print in any order.
            if (text.endsWith('wait')) lines.sort()
            transcript += [`$ ${text}`, ...lines, `exit ${result.exit}\n`].join('\n')
            return result
          },
        ),
      )
      transcripts[name] = maskRaces(maskVolatile(transcript))
    }
    return transcripts
  } finally {
    await plane.close()
  }
}

function maskVolatile(transcript: string): string {
  return transcript
    .replace(/(?<=^|^\$ watch-from |^\$ list-at |^MODIFIED theme )\d+$/gm, 'REV')
    .replace(/(?<=too old resource version: )\d+ \(\d+\)/g, 'REV (REV)')
    .replace(/^web-\w+-\w+( .* )\w+$/gm, 'POD$1AGE')
    .replaceAll(', possibly due to previous leader failure', '')
}

/** Replaces each legal result of a race with one text, and leaves any other result as it is. */
function maskRaces(transcript: string): string {
  const attempt = (output: string, exit: number): string =>
    `$ kubectl create cm two\n${output}\nexit ${exit}\n`
  const failure = (reason: string): string => attempt(`error: failed to create configmap: ${reason}`, 1)
  const created = attempt('configmap/two created', 0)
  const timedOut = failure('etcdserver: request timed out')
  const exists = failure('configmaps "two" already exists')
  // The write after the leader's crash may or may not beat the election, and a write that times out may be stored.
  return [timedOut + created, created + exists, timedOut + exists]
    .reduce((text, attempts) => text.replace(attempts, 'CREATED ONCE IN TWO ATTEMPTS\n'), transcript)
    .replace(/(?<=done; wait\n.*)"(alice|bob)\.yaml"/, 'LOSER')
    .replace(READ_TIMEOUT, TIMEOUT)
    .replace(/^"color":"(pink|gold)"$/m, '"color":WINNER')
}
