import { etcdutlOf } from '../../etcd/etcdctl/etcdutl.ts'
import { parseServerLine, type ServerEnd } from '../../etcd/etcdctl/server-command.ts'
import { type Flags, isTrue } from '../../etcd/etcdctl/pflag.ts'
import { badPeerUrls, missesLocalName } from '../../etcd/etcdctl/peer-urls.ts'
import { USUAL_QUOTA_BYTES } from '../../model/recording/config.ts'
import {
  differentUrls,
  parseInitialCluster,
  initialClusterText,
  type InitialMember,
} from '../../model/recording/initial-cluster.ts'
import type { Input, Name } from '../../model/input/input.ts'
import { dyingLine } from '../../model/releases/dying-line.ts'
import type { Release } from '../../model/releases/releases.ts'
import { hasWal } from '../../etcd/server/start/recover.ts'
import type { SimMember } from '../cluster/member.ts'
import { newestRelease } from '../cluster/newest-release.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { dirOf, machineFlags, machineOf } from './machine-of.ts'
import { ownFlagsOf } from './own-flags.ts'

/** What the line `etcd --name n4 …` does: it starts a process, the process dies at once, or it makes no sense in a lab. */
export type ServerStart =
  | { readonly does: 'starts'; readonly input: Input }
  | ({ readonly does: 'dies' } & ServerEnd)
  | { readonly does: 'refused'; readonly why: string }

/**
 * What a line leaves out its machine knows, as a service's own file would have it: the addresses, and, when there is no
 * `--initial-cluster`, the cluster that it was made for.
 */
export function serverStart(
  sim: Simulation,
  client: Name,
  argv: readonly string[],
  variables: ReadonlyMap<string, string>,
): ServerStart {
  // Its machine may run another release than the cluster began with, and know other flags.
  const releases = new Set([sim.config.release, ...sim.members.flatMap(({ release }) => release ?? [])])
  const readings = [...releases].map((release) => parseServerLine(argv, variables, release))
  const asked = readings.find(({ ok }) => ok) ?? parseServerLine(argv, variables, sim.config.release)
  if (!asked.ok) return { ...asked, does: 'dies' }
  const member = machineOf(sim, asked.flags)
  if (member === undefined) return noMachine(asked.flags, sim.config.release)
  const release = member.release ?? sim.config.release
  const line = parseServerLine(argv, variables, release)
  if (!line.ok) return { ...line, does: 'dies' }
  const { flags } = line
  const name = flags.get('name') ?? DEFAULT_NAME
  const own = machineFlags(sim, member, name)
  const told = ownFlagsOf(sim, member, flags, own.peerURLs)
  if (told.does === 'refused') return told
  if (told.does === 'dies') return { ...told, text: dyingLine(told.text, release) }
  const given = flags.get('initial-cluster')
  const members = given === undefined ? own.members : parseInitialCluster(given)
  const listed = members.find((one) => one.name === name)?.peerURLs
  const advertised = flags.get('initial-advertise-peer-urls')?.split(',') ?? own.peerURLs
  const dies = (text: string): ServerStart => ({
    does: 'dies',
    text: `${member.name}: ${dyingLine(text, release)}`,
    exit: 1,
  })
  if (member.status !== 'down') {
    const [address = ''] = (member.listens[0] ?? '').split('//').slice(1)
    return dies(`discovery failed: listen tcp ${address}: bind: address already in use`)
  }
  const bad = badPeerUrls(members.flatMap(({ peerURLs }) => peerURLs))
  if (bad !== null) return dies(`discovery failed: error setting up initial cluster: ${bad}`)
  const state = flags.get('initial-cluster-state')
  const joins = state === undefined ? given === undefined && own.joins : state === 'existing'
  const dir = dirOf(flags)
  const quota = flags.get('quota-backend-bytes')
  const clientURLs = flags.get('advertise-client-urls')
  return {
    does: 'starts',
    input: {
      kind: 'launch',
      member: member.name,
      ...(name !== member.name && { name }),
      ...(differentUrls(advertised, listed ?? []) !== null && { peerURLs: advertised.join(',') }),
      cluster: initialClusterText(members),
      token: flags.get('initial-cluster-token') ?? own.token,
      ...(joins && { joins }),
      ...(clientURLs !== undefined && { clientURLs }),
      ...(dir !== undefined && dir !== member.dataDir && { dir, client }),
      ...(Object.keys(told.flags).length > 0 && { flags: told.flags }),
      ...(quota !== undefined && { quotaBytes: Math.max(0, Number(quota) || USUAL_QUOTA_BYTES) }),
      ...(isTrue(flags, 'force-new-cluster') && hasWal(member.disk) && { forceNewCluster: true }),
    },
  }
}

const DEFAULT_NAME = 'default'

/** Nobody's: etcd dies by its own name before it looks for others, or the lab has no such machine. */
function noMachine(flags: Flags, release: Release): ServerStart {
  const [name, cluster] = [flags.get('name') ?? DEFAULT_NAME, flags.get('initial-cluster')]
  if (cluster !== undefined && !parseInitialCluster(cluster).some((one) => one.name === name))
    return { does: 'dies', text: dyingLine(`discovery failed: ${missesLocalName(name)}`, release), exit: 1 }
  if (!flags.has('name')) return { does: 'refused', why: 'say which machine it runs on: etcd --name n1 …' }
  const why = `there is no machine "${name}": etcdctl member add ${name} --peer-urls=… makes one`
  return { does: 'refused', why }
}

/** The command that a machine's first start stands for. */
export function startCommand(sim: Simulation, name: Name): string {
  const member = sim.member(name)
  const { etcdName, clientURLs } = member.identity
  const { members, token, joins, peerURLs } = machineFlags(sim, member, etcdName)
  const [peer, client] = [peerURLs.join(','), clientURLs.join(',')]
  return [
    `etcd --name ${etcdName} --data-dir ${member.dataDir}`,
    `--initial-cluster ${initialClusterText(members)}`,
    joins ? '--initial-cluster-state existing' : `--initial-cluster-token ${token}`,
    `--initial-advertise-peer-urls ${peer} --listen-peer-urls ${peer}`,
    `--advertise-client-urls ${client} --listen-client-urls ${client}`,
  ].join(' ')
}

/** `etcdutl snapshot restore …`, or etcdctl's where there is no etcdutl: all who vote now begin the new cluster together. */
export function restoreCommand(
  sim: Simulation,
  member: SimMember,
  path: string,
  bump: number,
): readonly string[] {
  const { config, members } = sim
  const own = (one: SimMember): InitialMember => {
    const first = config.initialCluster.find(({ name }) => name === one.name)
    return { name: one.name, peerURLs: one.listens.length > 0 ? one.listens : (first?.peerURLs ?? []) }
  }
  const told = members.filter((one) => one === member || one.standing === 'voter').map(own)
  return [
    etcdutlOf(newestRelease(sim)) === null ? 'etcdctl' : 'etcdutl',
    'snapshot',
    'restore',
    path,
    `--name=${member.name}`,
    `--data-dir=${member.dataDir}`,
    `--initial-cluster=${initialClusterText(told)}`,
    `--initial-cluster-token=${config.token}`,
    `--initial-advertise-peer-urls=${own(member).peerURLs.join(',')}`,
    ...(bump > 0 ? [`--bump-revision=${bump}`, '--mark-compacted'] : []),
  ]
}
