import { ok, type Result } from '../../../base/result.ts'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import { openMemberPorts } from './grpc/member-ports.ts'
import { LiveCluster } from './live-cluster.ts'
import { findFreePorts, LOOPBACK_HOST } from './loopback.ts'
import { startPageServer } from './page/page-server.ts'
import { INPUT_LOG_LIMITS, type InputLogLimits } from './page/input-log.ts'

export interface ServeOptions {
  readonly seed: number
  /** The cluster. Its members' client URLs are replaced by the ports that they get. */
  readonly config: ClusterConfig
  /** The first member's port, which those of the others and of the page follow, or 0 for any free ports. */
  readonly port: number
  /** Receives a sentence for the user, such as the port of an added member. */
  readonly notify: (sentence: string) => void
  /** Replaces the limits of a session that can be reloaded, for tests. */
  readonly logLimits?: InputLogLimits
}

/** A live cluster with its client ports and its page. */
export interface ServeSession {
  readonly cluster: LiveCluster
  /** `host:port` of each initial member. */
  readonly endpoints: readonly string[]
  /** The page's URL, which includes its secret token. */
  readonly url: string
  close(): Promise<void>
}

/** Starts a live cluster and its servers. Does not wait for a leader. Fails with a sentence if a port is not available. */
export async function startServeSession({
  seed,
  config,
  port,
  notify,
  logLimits = INPUT_LOG_LIMITS,
}: ServeOptions): Promise<Result<ServeSession>> {
  const { initialCluster: members } = config
  const ports = await findFreePorts(port, members.length + 1)
  if (!ports.ok) return ports
  const endpoints = ports.value.slice(0, -1).map((one) => `${LOOPBACK_HOST}:${one}`)
  const initialCluster = members.map((member, i) => ({ ...member, clientURLs: [`http://${endpoints[i]}`] }))
  const cluster = new LiveCluster(seed, { ...config, initialCluster })
  const page = await startPageServer(cluster, { port: ports.value.at(-1) ?? 0, notify, logLimits })
  if (!page.ok) {
    cluster.stop()
    return page
  }
  const memberPorts = openMemberPorts(cluster, notify)
  const close = async (): Promise<void> => {
    cluster.stop()
    await Promise.all([memberPorts.close(), page.value.close()])
  }
  return ok({ cluster, endpoints, url: page.value.url, close })
}
