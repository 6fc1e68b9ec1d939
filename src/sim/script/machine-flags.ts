import { cleanPath } from '../../base/clean-path.ts'
import type { FlagValues } from '../../etcd/etcdctl/pflag.ts'
import {
  parseInitialCluster,
  formatInitialCluster,
  type InitialMember,
} from '../../model/recording/initial-cluster.ts'
import type { SimMember } from '../cluster/member.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** The default cluster flags for a machine's next start, as its service file would hold them. */
export interface MachineBootstrapFlags {
  readonly members: readonly InitialMember[]
  readonly token: string
  readonly joins: boolean
  readonly peerURLs: readonly string[]
}

export function dataDirFlag(flags: FlagValues): string | undefined {
  const dir = flags.get('data-dir')
  return dir === undefined ? dir : cleanPath(dir)
}

/**
 * Finds the machine that an `etcd …` command line refers to. Names are not unique, so it matches the data dir first,
 * then an unstarted member's name or peer URL, then any name.
 */
export function findMachineForFlags(sim: Simulation, flags: FlagValues): SimMember | undefined {
  const { members } = sim
  const [name, dir] = [flags.get('name'), dataDirFlag(flags)]
  const named = members.find((one) => one.name === name)
  const urls = ['initial-advertise-peer-urls', 'listen-peer-urls'].flatMap(
    (flag) => flags.get(flag)?.split(',') ?? [],
  )
  const isAt = (one: SimMember): boolean =>
    one.unstarted && defaultMachineFlags(sim, one, '').peerURLs.some((url) => urls.includes(url))
  return (
    members.find(({ dataDir }) => dataDir === dir) ??
    (named?.unstarted === true ? named : undefined) ??
    members.find(isAt) ??
    named ??
    members.find(({ identity }) => identity.etcdName === name)
  )
}

/**
 * Returns a machine's default cluster flags for the given --name. If another member has that name too, both URLs are
 * listed under it, as `member add` prints them.
 */
export function defaultMachineFlags(sim: Simulation, member: SimMember, name: string): MachineBootstrapFlags {
  const { flags, joins, etcdName } = member.identity
  const source = sim.leader() ?? sim.members.find(({ server }) => server !== null)
  const known = source?.server?.membership
  const members = joins
    ? (known?.members ?? []).map((one) => ({ ...one, name: one.id === member.id ? name : one.name }))
    : (flags?.members ?? sim.config.initialCluster).map((one) =>
        one.name === etcdName ? { ...one, name } : one,
      )
  const own = joins ? known?.member(member.id) : members.find((one) => one.name === name)
  return {
    members: parseInitialCluster(formatInitialCluster(members)),
    token: flags?.token ?? sim.config.token,
    joins,
    peerURLs: (member.hasOwnPeerUrls ? undefined : own?.peerURLs) ?? member.listenPeerUrls,
  }
}
