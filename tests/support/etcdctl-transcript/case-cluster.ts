import { ok, refuse, type Result } from '../../../src/base/result.ts'
import {
  defaultConfig,
  type ClusterConfig,
  type ConfiguredMember,
} from '../../../src/model/recording/config.ts'
import { integer, list, object, string, validate, where } from '../../../src/model/input/schema.ts'
import { RELEASE_SCHEMA } from '../../../src/model/input/input-fields.ts'
import type { Release } from '../../../src/model/releases/releases.ts'
import type { EtcdctlCase } from './etcdctl-case.ts'

/** What a session tells of its cluster. */
interface ClusterShape {
  readonly release: Release
  readonly token: string
  readonly members: readonly { readonly name: string; readonly client: number; readonly peer: number }[]
}

/** The cluster that a case names: its release, members, ports and token. On loopback, as it was recorded: hardly any latency. */
export function clusterOf(first: EtcdctlCase): Result<ClusterConfig> {
  const shape = first.cluster.startsWith('{') ? shapeOfData(first.cluster) : shapeOfWords(first)
  if (!shape.ok) return refuse(`${first.case}: ${shape.error}`)
  const { release, token, members } = shape.value
  const initialCluster = members.map(({ name, client, peer }): ConfiguredMember => {
    return { name, peerURLs: [`http://127.0.0.1:${peer}`], clientURLs: [`http://127.0.0.1:${client}`] }
  })
  return ok({
    ...defaultConfig(members.length, release),
    initialCluster,
    token,
    latencyMs: 1,
    jitterMs: 0,
    fsyncMs: 1,
  })
}

const MEMBERS_MOST = 16
const PORT_MOST = 65_535

/** `{release, token, members:[{name, client, peer}]}`, with their ports. */
function shapeOfData(text: string): Result<ClusterShape> {
  const port = integer(1, PORT_MOST)
  const members = where(
    list(object({ name: string(), client: port, peer: port }), MEMBERS_MOST),
    (all) => all.length > 0,
    'is empty',
  )
  return validate(object({ release: RELEASE_SCHEMA, token: string(), members }), JSON.parse(text), 'cluster')
}

/** `three members infra1 infra2 infra3`, `single member s1`, of 3.4; the first `before` may tell the ports and the token. */
function shapeOfWords({ cluster, before }: EtcdctlCase): Result<ClusterShape> {
  const names = cluster.split(/[\s,]+/).filter((word) => /^[A-Za-z_-]+\d+$/.test(word))
  if (names.length === 0) return refuse(`"${cluster}" names no members`)
  const told = [cluster, ...before].join(' ')
  const token = /token (\S+?)[;,. ]|token (\S+)$/.exec(told)
  const ports = { client: /client (\d+)/.exec(told)?.[1], peer: /peer (\d+)/.exec(told)?.[1] }
  const members = names.map((name, i) => {
    const client = Number(ports.client ?? (i === 0 ? 2379 : (i + 1) * 10_000 + 2379))
    return { name, client, peer: Number(ports.peer ?? client + 1) }
  })
  const otherwise = names.length === 1 ? 'etcd-cluster' : 'etcd-cluster-1'
  return ok({ release: '3.4.23', token: token?.[1] ?? token?.[2] ?? otherwise, members })
}
