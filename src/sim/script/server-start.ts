import { join } from 'shlex'

import { getEtcdutl } from '../../etcd/etcdctl/etcdutl.ts'
import { parseServerFlags, type ServerFlagParseExit } from '../../etcd/etcdctl/server-command.ts'
import { type FlagValues, isFlagTrue } from '../../etcd/etcdctl/pflag.ts'
import { nameNotInInitialClusterError } from '../../etcd/etcdctl/peer-urls.ts'
import { validateMemberUrls } from '../../model/input/member-url.ts'
import { DEFAULT_QUOTA_BYTES } from '../../model/recording/config.ts'
import {
  describeUrlMismatch,
  parseInitialCluster,
  formatInitialCluster,
  type InitialMember,
} from '../../model/recording/initial-cluster.ts'
import type { Name } from '../../model/name.ts'
import type { Input, SimInputOfKind } from '../../model/input/input.ts'
import { formatFatalLogLine } from '../../etcd/etcdctl/fatal-log-line.ts'
import type { EtcdRelease } from '../../model/releases/releases.ts'
import { hasWal } from '../../etcd/server/start/recover.ts'
import type { SimMember } from '../cluster/member.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { extractServerFlags } from './extract-server-flags.ts'
import { cleanPath } from '../../base/go-format.ts'

/**
 * The outcome of an `etcd --name n4 …` line: it starts a process, exits immediately, or is not supported by the
 * simulator.
 */
export type ServerStartOutcome =
  | { readonly kind: 'starts'; readonly input: Input }
  | ({ readonly kind: 'dies' } & ServerFlagParseExit)
  | { readonly kind: 'rejected'; readonly why: string }

/**
 * Interprets an `etcd` command line. Omitted flags default to the machine's own, as in a service file: its URLs and,
 * without `--initial-cluster`, the cluster it was created for.
 */
export function planServerStart(
  sim: Simulation,
  client: Name,
  argv: readonly string[],
  variables: ReadonlyMap<string, string>,
): ServerStartOutcome {
  const unsupported = unsupportedInvocationError(argv, variables)
  if (unsupported !== null) return { kind: 'rejected', why: unsupported }
  const { release } = sim.config
  const line = parseServerFlags(argv, variables, release)
  if (!line.ok) return { ...line, kind: 'dies' }
  const { flags } = line
  const member = findMachineForFlags(sim, flags)
  if (member === undefined) return noMachineOutcome(flags, release)
  const name = flags.get('name') ?? DEFAULT_NAME
  const own = defaultMachineFlags(sim, member, name)
  const settings = extractServerFlags(sim, flags, own.peerURLs)
  if (settings.kind === 'rejected') return settings
  if (settings.kind === 'dies') return { ...settings, text: formatFatalLogLine(settings.text, release) }
  const given = flags.get('initial-cluster')
  const members = given === undefined ? own.members : parseInitialCluster(given)
  const listed = members.find((one) => one.name === name)?.peerURLs
  const advertised = flags.get('initial-advertise-peer-urls')?.split(',') ?? own.peerURLs
  const exitWith = (text: string): ServerStartOutcome => ({
    kind: 'dies',
    text: `${member.name}: ${formatFatalLogLine(text, release)}`,
    exit: 1,
  })
  if (member.status !== 'down') {
    const [address = ''] = (member.listenPeerUrls[0] ?? '').split('//').slice(1)
    return exitWith(`discovery failed: listen tcp ${address}: bind: address already in use`)
  }
  const clientURLs = flags.get('advertise-client-urls')
  const taken = sim.members.flatMap((one) => (one.status === 'down' ? [] : one.identity.clientURLs))
  const inUse = clientURLs?.split(',').find((url) => taken.includes(url))
  if (inUse !== undefined)
    return exitWith(
      `discovery failed: listen tcp ${inUse.replace(/^\w+:\/\//, '')}: bind: address already in use`,
    )
  const dir = dataDirFlag(flags)
  // etcd reads --initial-cluster only if it has no WAL.
  const keepsWal = hasWal(member.disk) && (dir === undefined || dir === member.dataDir)
  const bad = keepsWal ? null : validateMemberUrls(members.flatMap(({ peerURLs }) => peerURLs))
  if (bad !== null) return exitWith(`discovery failed: error setting up initial cluster: ${bad}`)
  const state = flags.get('initial-cluster-state')
  const joins = state === undefined ? given === undefined && own.joins : state === 'existing'
  const quota = flags.get('quota-backend-bytes')
  const setsPeerUrls =
    flags.has('listen-peer-urls') ||
    flags.has('initial-advertise-peer-urls') ||
    describeUrlMismatch(advertised, listed ?? []) !== null
  return {
    kind: 'starts',
    input: {
      kind: 'launch',
      member: member.name,
      ...(name !== member.name && { name }),
      ...(setsPeerUrls && { peerURLs: advertised.join(',') }),
      cluster: formatInitialCluster(members),
      token: flags.get('initial-cluster-token') ?? own.token,
      ...(joins && { joins }),
      ...(clientURLs !== undefined && { clientURLs }),
      ...(dir !== undefined && dir !== member.dataDir && { dir, client }),
      ...(Object.keys(settings.flags).length > 0 && { flags: settings.flags }),
      ...(quota !== undefined && { quotaBytes: Math.max(0, Number(quota) || DEFAULT_QUOTA_BYTES) }),
      ...(isFlagTrue(flags, 'force-new-cluster') && { forceNewCluster: true }),
    },
  }
}

/** Checks the flags of a line such as `restart n1 --snapshot-count 5` like those of an `etcd` line. */
export function planRestart(sim: Simulation, input: SimInputOfKind<'restart'>): ServerStartOutcome {
  if (input.flags === undefined) return { kind: 'starts', input }
  const argv = Object.entries(input.flags).map(([flag, value]) => `--${flag}=${value}`)
  const line = parseServerFlags(argv, new Map(), sim.config.release)
  if (!line.ok) return { ...line, kind: 'dies' }
  const settings = extractServerFlags(sim, line.flags, [])
  return settings.kind === 'parsed'
    ? { kind: 'starts', input: { ...input, flags: settings.flags } }
    : settings
}

/** Returns an error if the line runs something other than a plain server, or null. */
function unsupportedInvocationError(
  argv: readonly string[],
  variables: ReadonlyMap<string, string>,
): string | null {
  if (argv[0] === 'gateway' || argv[0] === 'grpc-proxy')
    return `etcd ${argv[0]} is not simulated: clients connect directly to the members`
  if (argv.some((word) => /^--?h(elp)?$/.test(word)))
    return 'etcd --help is not simulated: docs/flags-and-procedures.md lists the flags'
  if ((variables.get('VERIFY') ?? '') !== '')
    return 'ETCD_VERIFY is not simulated: members do not run etcd’s internal assertions'
  return null
}

const DEFAULT_NAME = 'default'

/**
 * Handles flags that match no machine: etcd exits if its name is not in --initial-cluster; otherwise the line is
 * rejected.
 */
function noMachineOutcome(flags: FlagValues, release: EtcdRelease): ServerStartOutcome {
  const [name, cluster] = [flags.get('name') ?? DEFAULT_NAME, flags.get('initial-cluster')]
  if (cluster !== undefined && !parseInitialCluster(cluster).some((one) => one.name === name))
    return {
      kind: 'dies',
      text: formatFatalLogLine(`discovery failed: ${nameNotInInitialClusterError(name)}`, release),
      exit: 1,
    }
  if (!flags.has('name'))
    return { kind: 'rejected', why: 'name the machine that it runs on: etcd --name n1 …' }
  const why = `there is no machine "${name}": etcdctl member add ${name} --peer-urls=… makes one`
  return { kind: 'rejected', why }
}

/** Returns the `etcd` command line equivalent to a member's first start, quoted for a POSIX shell. */
export function firstStartCommandLine(sim: Simulation, name: Name): string {
  const member = sim.member(name)
  const { etcdName, clientURLs } = member.identity
  const { members, token, joins, peerURLs } = defaultMachineFlags(sim, member, etcdName)
  const [peer, client] = [peerURLs.join(','), clientURLs.join(',')]
  return join([
    ...['etcd', '--name', etcdName, '--data-dir', member.dataDir],
    ...['--initial-cluster', formatInitialCluster(members)],
    ...(joins ? ['--initial-cluster-state', 'existing'] : ['--initial-cluster-token', token]),
    ...['--initial-advertise-peer-urls', peer, '--listen-peer-urls', peer],
    ...['--advertise-client-urls', client, '--listen-client-urls', client],
  ])
}

/**
 * Returns the argv for `etcdutl snapshot restore …` (etcdctl in releases without etcdutl). All current voters form the
 * new cluster.
 */
export function snapshotRestoreArgv(
  sim: Simulation,
  member: SimMember,
  path: string,
  bump: number,
): readonly string[] {
  const { config, members } = sim
  const own = (one: SimMember): InitialMember => {
    const first = config.initialCluster.find(({ name }) => name === one.name)
    return {
      name: one.name,
      peerURLs: one.listenPeerUrls.length > 0 ? one.listenPeerUrls : (first?.peerURLs ?? []),
    }
  }
  const initialMembers = members.filter((one) => one === member || one.membershipStatus === 'voter').map(own)
  return [
    getEtcdutl(sim.config.release) === null ? 'etcdctl' : 'etcdutl',
    'snapshot',
    'restore',
    path,
    `--name=${member.name}`,
    `--data-dir=${member.dataDir}`,
    `--initial-cluster=${formatInitialCluster(initialMembers)}`,
    `--initial-cluster-token=${config.token}`,
    `--initial-advertise-peer-urls=${own(member).peerURLs.join(',')}`,
    ...(bump > 0 ? [`--bump-revision=${bump}`, '--mark-compacted'] : []),
  ]
}

/** The default cluster flags for a machine's next start, as its service file would hold them. */
interface MachineBootstrapFlags {
  readonly members: readonly InitialMember[]
  readonly token: string
  readonly joins: boolean
  readonly peerURLs: readonly string[]
}

function dataDirFlag(flags: FlagValues): string | undefined {
  const dir = flags.get('data-dir')
  return dir === undefined ? dir : cleanPath(dir)
}

/**
 * Finds the machine that an `etcd …` command line refers to. Names are not unique, so it matches the data dir first,
 * then an unstarted member's name or peer URL, then any name.
 */
function findMachineForFlags(sim: Simulation, flags: FlagValues): SimMember | undefined {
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
function defaultMachineFlags(sim: Simulation, member: SimMember, name: string): MachineBootstrapFlags {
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
