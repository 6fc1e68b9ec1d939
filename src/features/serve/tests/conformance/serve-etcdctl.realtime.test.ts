import { once } from 'node:events'
import { test } from 'vitest'

import { spawnTracked } from '../../../../../tests/conformance/child-processes.mjs'
import { installBinaryOrSkip } from '../../../../../tests/conformance/install.ts'
import {
  CONFORMANCE_ETCD_RELEASES,
  realEtcdBinary,
  systemBinary,
  type InstalledEtcdBuild,
} from '../../../../../tests/conformance/programs.ts'
import { createEtcdEnv } from '../../../../../tests/conformance/real-server.mjs'
import { scratchDir } from '../../../../../tests/conformance/scratch.ts'
import { runOnBothClusters, type ClusterUnderTest } from '../../../../../tests/conformance/cluster-pair.ts'
import { ETCDCTL_SCRIPT, ETCDCTL_SCRIPT_PRELUDE } from './etcdctl-script.ts'

const LINES = ETCDCTL_SCRIPT.split('\n').filter((line) => line !== '')
/** These requests last until the client's own deadline, and etcd 3.4 sometimes reports it before the client notices. */
const LINES_WITH_DEADLINE_RACE = ['result get', 'result lease-grant']
const LOG_LINE = /^(\{"level"|\d{4}-\d\d-\d\d[T ])/

test.concurrent.for(CONFORMANCE_ETCD_RELEASES)(
  'real etcdctl %s prints the same against serve as against etcd',
  async (release, context) => {
    await installBinaryOrSkip(context, systemBinary('bash'))
    const build = await installBinaryOrSkip(context, realEtcdBinary(release))
    const { real, simulated } = await runOnBothClusters(build, (cluster) =>
      runScript(build, cluster, scratchDir(context)),
    )
    context.expect(real).toContain('n1 put recovered yes\nOK\nexit 0')
    context.expect(simulated).toBe(real)
  },
)

/** Returns a transcript of the script, with each line's output and exit code. */
async function runScript(build: InstalledEtcdBuild, cluster: ClusterUnderTest, cwd: string): Promise<string> {
  const [N1, N2, N3] = cluster.endpoints
  const env = { ...createEtcdEnv(build), N1, N2, N3 }
  let transcript = ''
  for (const line of LINES) {
    if (line.startsWith('!')) {
      await cluster.inject(line.slice(1).trim())
      continue
    }
    const child = spawnTracked('bash', ['--norc', '-c', `${ETCDCTL_SCRIPT_PRELUDE}${line}`], {
      cwd,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let [stdout, stderr] = ['', '']
    child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text))
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text))
    const [exit] = (await once(child, 'close')) as [number]
    if (LINES_WITH_DEADLINE_RACE.includes(line))
      stderr = stderr.replace(/rpc error: code = Unknown desc = (?=context deadline exceeded)/g, '')
    transcript += `$ ${line}\n${maskVolatile(stdout + keepStatusOfLogs(stderr))}exit ${exit}\n`
  }
  return transcript
}

/** Replaces the client's log lines with the distinct gRPC statuses that the server sent. */
function keepStatusOfLogs(stderr: string): string {
  const lines = stderr.split('\n').flatMap((line) => {
    if (!LOG_LINE.test(line)) return [line]
    return /code = \w+ desc = (etcdserver|grpc|auth): [^"]*/.exec(line)?.[0] ?? []
  })
  return [...new Set(lines)].join('\n')
}

function maskVolatile(text: string): string {
  return text
    .replace(/\b127(\.\d+){3}:\d+/g, 'ADDRESS')
    .replace(/\b[0-9a-f]{12,20}\b/g, 'ID')
    .replace(/(?<="raft_term":|remaining\()\d+/g, 'N')
}
