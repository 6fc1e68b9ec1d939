import { refusesGates, refusesIdle } from '../../etcd/etcdctl/idle-flags.ts'
import type { Flags } from '../../etcd/etcdctl/pflag.ts'
import type { ServerEnd } from '../../etcd/etcdctl/server-command.ts'
import { isSetting, type ServerFlags, settingOf } from '../../model/recording/server-settings.ts'
import { ofRelease, type ByRelease, type Release } from '../../model/releases/releases.ts'
import type { SimMember } from '../cluster/member.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** What a line `etcd …` tells the server itself; or why it does not start. */
export type OwnFlags =
  | { readonly does: 'tells'; readonly flags: ServerFlags }
  | ({ readonly does: 'dies' } & ServerEnd)
  | { readonly does: 'refused'; readonly why: string }

/** Flags that say where a server runs, and in which cluster. */
const PLACE = [
  ...['name', 'data-dir', 'force-new-cluster', 'quota-backend-bytes'],
  ...['initial-cluster', 'initial-cluster-state', 'initial-cluster-token', 'initial-advertise-peer-urls'],
  ...['advertise-client-urls', 'listen-client-urls', 'listen-peer-urls'],
]

/** What the server itself is told. Refuses a flag that does nothing in a lab. `peerURLs`: what its machine advertises unless it is told. */
export function ownFlagsOf(
  { config }: Simulation,
  { release }: SimMember,
  flags: Flags,
  peerURLs: readonly string[],
): OwnFlags {
  const own: Record<string, string> = {}
  for (const [flag, value] of flags) {
    if (PLACE.includes(flag)) continue
    const why =
      flag === 'feature-gates'
        ? refusesGates(value)
        : isSetting(flag)
          ? null
          : refusesIdle(flag, value, release ?? config.release, config)
    if (why !== null) return { does: 'refused', why }
    if (!isSetting(flag)) continue
    const setting = settingOf(flag, value)
    if (!setting.ok) return { does: 'dies', text: setting.error, exit: 1 }
    own[flag] = value
  }
  return (
    refusesListening(
      new Map([['initial-advertise-peer-urls', peerURLs.join(',')], ...flags]),
      release ?? config.release,
    ) ?? { does: 'tells', flags: own }
  )
}

const UNTOLD: ByRelease<string> = {
  '3.4':
    'When listening on specific address(es), this etcd process must advertise accessible url(s) to each connected client.',
  '3.5': '--advertise-client-urls is required when --listen-client-urls is set explicitly',
}

/** A member of a lab listens where it says that it does. null when the flags agree. */
function refusesListening(flags: Flags, release: Release): OwnFlags | null {
  const ports = (flag: string): readonly string[] | undefined =>
    flags
      .get(flag)
      ?.split(',')
      .filter((url) => url !== '')
      .map((url) => /:(\d+)\/?$/.exec(url)?.[1] ?? url)
  if (flags.has('listen-client-urls') && !flags.has('advertise-client-urls'))
    return { does: 'dies', text: ofRelease(UNTOLD, release), exit: 1 }
  for (const [listens, tells] of [
    ['listen-client-urls', 'advertise-client-urls'],
    ['listen-peer-urls', 'initial-advertise-peer-urls'],
  ] as const) {
    const [own, told] = [ports(listens), ports(tells)]
    if (own === undefined || told === undefined || told.every((port) => own.includes(port))) continue
    return {
      does: 'refused',
      why: `--${listens} needs the ports of --${tells}: nobody finds the member at others`,
    }
  }
  return null
}
