import { setTimeout as sleep } from 'node:timers/promises'

import type { ServerResponse } from '../../../etcd/server/server-host.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import { defaultClusterConfig } from '../../../model/recording/config.ts'
import { INPUT_LOG_LIMITS, type InputLogLimits } from '../node/page/input-log.ts'
import { startServeSession, type ServeSession } from '../node/serve-command.ts'

/** A serve session in this process, for tests of its page. */
export interface PageTestSession extends ServeSession {
  /** The sentences for the terminal so far. */
  readonly notices: readonly string[]
  leader(): string
  /** Sends a request to the leader as the remote client `@test`, and resolves to its first response. */
  send(request: ClientRequest): Promise<ServerResponse>
  put(key: string, value: string): Promise<ServerResponse>
}

/** Starts three members on free ports, and resolves once they serve clients. */
export async function startPageTestSession(limits: Partial<InputLogLimits> = {}): Promise<PageTestSession> {
  const notices: string[] = []
  const started = await startServeSession({
    seed: 1,
    config: defaultClusterConfig(3, '3.6'),
    port: 0,
    notify: (sentence) => notices.push(sentence),
    logLimits: { ...INPUT_LOG_LIMITS, ...limits },
  })
  if (!started.ok) throw new Error(started.error)
  const { cluster } = started.value
  while (!started.value.isServing()) await sleep(20)
  const leader = (): string => cluster.sim.leader()?.name ?? ''
  const send = (request: ClientRequest): Promise<ServerResponse> =>
    new Promise(
      (resolve) => void cluster.call({ client: '@test', member: leader(), request, token: null }, resolve),
    )
  return { ...started.value, notices, leader, send, put: (key, value) => send({ verb: 'put', key, value }) }
}
