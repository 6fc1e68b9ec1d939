import { onTestFinished } from 'vitest'

import { defined } from '../../../base/assert.ts'
import { defaultClusterConfig } from '../../../model/recording/config.ts'
import type { RecordedInput } from '../../../model/recording/recording.ts'
import { parseLabLine } from '../../../story/script/lab-script.ts'
import { openMemberPorts } from '../node/grpc/member-ports.ts'
import { LiveCluster } from '../node/live-cluster.ts'
import { LOOPBACK_HOST } from '../../../node/loopback.ts'
import { GrpcTestClient } from './grpc-client.ts'
import { reserveTestPorts } from '../../../../tests/support/ports.ts'
import { until } from '../../../../tests/support/until.ts'

/** Simulated seconds per real second. */
const SPEED = 10

/** Starts three members with gRPC ports on a fast clock, for the length of a test. `client` is connected to n1. */
export async function startServedCluster() {
  const ports = await reserveTestPorts(3)
  const config = defaultClusterConfig(3, '3.7')
  const initialCluster = config.initialCluster.map((member, i) => ({
    ...member,
    clientURLs: [`http://${LOOPBACK_HOST}:${ports[i]}`],
  }))
  const cluster = new LiveCluster(1, { ...config, initialCluster }, () => performance.now() * SPEED)
  const notices: string[] = []
  const inputs: RecordedInput[] = []
  cluster.subscribe({ onInput: (input) => inputs.push(input) })
  const memberPorts = openMemberPorts(cluster, (sentence) => notices.push(sentence))
  onTestFinished(() => {
    cluster.stop()
    return memberPorts.close()
  })
  const port = defined(ports[0], 'n1 has a port')
  const connect = (to = port, options = {}): GrpcTestClient => {
    const client = new GrpcTestClient(`${LOOPBACK_HOST}:${to}`, options)
    onTestFinished(() => client.close())
    return client
  }
  const run = async (...lines: string[]): Promise<void> => {
    for (const text of lines) {
      const line = parseLabLine(text, 1)
      if (!line.ok) throw new Error(line.error)
      const { stderr } = await cluster.startLine(line.value).ended
      if (stderr !== '') throw new Error(stderr)
    }
  }
  await run('wait until leader')
  await until(() => cluster.portState('n1') === 'open')
  return { cluster, port, notices, inputs, connect, run, client: connect() }
}
