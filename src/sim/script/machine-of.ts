import { cleanPath } from '../../base/clean-path.ts'
import type { Flags } from '../../etcd/etcdctl/pflag.ts'
import {
  parseInitialCluster,
  initialClusterText,
  type InitialMember,
} from '../../model/recording/initial-cluster.ts'
import type { SimMember } from '../cluster/member.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** What the next process of a machine is told when nobody says otherwise, as a service's own file would have it. */
export interface MachineFlags {
  readonly members: readonly InitialMember[]
  readonly token: string
  readonly joins: boolean
  readonly peerURLs: readonly string[]
}

export function dirOf(flags: Flags): string | undefined {
  const dir = flags.get('data-dir')
  return dir === undefined ? dir : cleanPath(dir)
}

/**
 * The machine that a line `etcd …` is typed on. Two members may have one name, so its data dir says which, then the address of one that
 * waits for its first start.
 */
export function machineOf(sim: Simulation, flags: Flags): SimMember | undefined {
  const { members } = sim
  const [name, dir] = [flags.get('name'), dirOf(flags)]
  const named = members.find((one) => one.name === name)
  const urls = ['initial-advertise-peer-urls', 'listen-peer-urls'].flatMap(
    (flag) => flags.get(flag)?.split(',') ?? [],
  )
  const isAt = (one: SimMember): boolean =>
    one.unstarted && machineFlags(sim, one, '').peerURLs.some((url) => urls.includes(url))
  return (
    members.find(({ dataDir }) => dataDir === dir) ??
    (named?.unstarted === true ? named : undefined) ??
    members.find(isAt) ??
    named ??
    members.find(({ identity }) => identity.etcdName === name)
  )
}

/** `name`: its --name. When another member has it too, both addresses stand under it, as `member add` prints them. */
export function machineFlags(sim: Simulation, member: SimMember, name: string): MachineFlags {
  const { flags, joins, etcdName } = member.identity
  const asked = sim.leader() ?? sim.members.find(({ server }) => server !== null)
  const known = asked?.server?.membership
  const told = joins
    ? (known?.members ?? []).map((one) => ({ ...one, name: one.id === member.id ? name : one.name }))
    : (flags?.members ?? sim.config.initialCluster).map((one) =>
        one.name === etcdName ? { ...one, name } : one,
      )
  const own = joins ? known?.member(member.id) : told.find((one) => one.name === name)
  return {
    members: parseInitialCluster(initialClusterText(told)),
    token: flags?.token ?? sim.config.token,
    joins,
    peerURLs: own?.peerURLs ?? member.listens,
  }
}
