import { ok, err, type Result } from '../../../src/base/result.ts'
import {
  defaultClusterConfig,
  type ClusterConfig,
  type ConfiguredMember,
} from '../../../src/model/recording/config.ts'
import {
  integerSchema,
  listSchema,
  objectSchema,
  stringSchema,
  validateWithSchema,
  refineSchema,
} from '../../../src/model/input/schema.ts'
import { RELEASE_SCHEMA } from '../../../src/model/input/input-fields.ts'
import type { EtcdRelease } from '../../../src/model/releases/releases.ts'
import type { EtcdctlTestCase } from './etcdctl-case.ts'

/** The cluster that a captured session describes. */
interface ClusterDescription {
  readonly release: EtcdRelease
  readonly token: string
  readonly members: readonly { readonly name: string; readonly client: number; readonly peer: number }[]
}

/**
 * Builds the cluster config for a case: its release, members, ports and token. Latency is minimal, because sessions
 * were recorded on loopback.
 */
export function clusterConfigForEtcdctlCase(first: EtcdctlTestCase): Result<ClusterConfig> {
  const description = first.cluster.startsWith('{')
    ? parseJsonDescription(first.cluster)
    : parseProseDescription(first)
  if (!description.ok) return err(`${first.case}: ${description.error}`)
  const { release, token, members } = description.value
  const initialCluster = members.map(({ name, client, peer }): ConfiguredMember => {
    return { name, peerURLs: [`http://127.0.0.1:${peer}`], clientURLs: [`http://127.0.0.1:${client}`] }
  })
  return ok({
    ...defaultClusterConfig(members.length, release),
    initialCluster,
    token,
    latencyMs: 1,
    jitterMs: 0,
    fsyncMs: 1,
  })
}

const MAX_MEMBERS = 16
const MAX_PORT = 65_535

/**
 * Parses a JSON cluster description: `{release, token, members:[{name, client, peer}]}`, where `client` and `peer` are
 * ports.
 */
function parseJsonDescription(text: string): Result<ClusterDescription> {
  const port = integerSchema(1, MAX_PORT)
  const members = refineSchema(
    listSchema(objectSchema({ name: stringSchema(), client: port, peer: port }), MAX_MEMBERS),
    (all) => all.length > 0,
    'is empty',
  )
  return validateWithSchema(
    objectSchema({ release: RELEASE_SCHEMA, token: stringSchema(), members }),
    JSON.parse(text),
    'cluster',
  )
}

/**
 * Parses a prose description of a 3.4 cluster, such as `three members infra1 infra2 infra3` or `single member s1`. The
 * `before` lines may give the ports and the token.
 */
function parseProseDescription({ cluster, before }: EtcdctlTestCase): Result<ClusterDescription> {
  const names = cluster.split(/[\s,]+/).filter((word) => /^[A-Za-z_-]+\d+$/.test(word))
  if (names.length === 0) return err(`"${cluster}" names no members`)
  const text = [cluster, ...before].join(' ')
  const token = /token (\S+?)[;,. ]|token (\S+)$/.exec(text)
  const ports = { client: /client (\d+)/.exec(text)?.[1], peer: /peer (\d+)/.exec(text)?.[1] }
  const members = names.map((name, i) => {
    const client = Number(ports.client ?? (i === 0 ? 2379 : (i + 1) * 10_000 + 2379))
    return { name, client, peer: Number(ports.peer ?? client + 1) }
  })
  const defaultToken = names.length === 1 ? 'etcd-cluster' : 'etcd-cluster-1'
  return ok({ release: '3.4.23', token: token?.[1] ?? token?.[2] ?? defaultToken, members })
}
