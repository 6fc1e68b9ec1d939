import { unsupportedFeatureGateError, unsupportedFlagError } from '../../etcd/etcdctl/unsupported-flags.ts'
import type { FlagValues } from '../../etcd/etcdctl/pflag.ts'
import type { ServerFlagParseExit } from '../../etcd/etcdctl/server-command.ts'
import { isServerFlag, type ServerFlags, parseServerFlag } from '../../model/recording/server-settings.ts'
import { valueForRelease, type ByRelease, type EtcdRelease } from '../../model/releases/releases.ts'
import type { SimMember } from '../cluster/member.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** The server settings from an `etcd …` command line, or the reason it does not start. */
export type ServerFlagsResult =
  | { readonly does: 'tells'; readonly flags: ServerFlags }
  | ({ readonly does: 'dies' } & ServerFlagParseExit)
  | { readonly does: 'refused'; readonly why: string }

/** Flags that identify a server's machine and cluster, which are handled separately. */
const IDENTITY_FLAGS = [
  ...['name', 'data-dir', 'force-new-cluster', 'quota-backend-bytes'],
  ...['initial-cluster', 'initial-cluster-state', 'initial-cluster-token', 'initial-advertise-peer-urls'],
  ...['advertise-client-urls', 'listen-client-urls', 'listen-peer-urls'],
]

/**
 * Extracts the server settings from etcd's flags, rejecting flags that have no effect in the simulator. `peerURLs` are
 * the machine's default advertised URLs.
 */
export function extractServerFlags(
  { config }: Simulation,
  { release }: SimMember,
  flags: FlagValues,
  peerURLs: readonly string[],
): ServerFlagsResult {
  const own: Record<string, string> = {}
  for (const [flag, value] of flags) {
    if (IDENTITY_FLAGS.includes(flag)) continue
    const why =
      flag === 'feature-gates'
        ? unsupportedFeatureGateError(value)
        : isServerFlag(flag)
          ? null
          : unsupportedFlagError(flag, value, release ?? config.release, config)
    if (why !== null) return { does: 'refused', why }
    if (!isServerFlag(flag)) continue
    const setting = parseServerFlag(flag, value)
    if (!setting.ok) return { does: 'dies', text: setting.error, exit: 1 }
    own[flag] = value
  }
  return (
    validateListenUrls(
      new Map([['initial-advertise-peer-urls', peerURLs.join(',')], ...flags]),
      release ?? config.release,
    ) ?? { does: 'tells', flags: own }
  )
}

const MISSING_ADVERTISE_URLS: ByRelease<string> = {
  '3.4':
    'When listening on specific address(es), this etcd process must advertise accessible url(s) to each connected client.',
  '3.5': '--advertise-client-urls is required when --listen-client-urls is set explicitly',
}

/** Checks that a member listens on the ports it advertises, which the simulator requires. Returns null if so. */
function validateListenUrls(flags: FlagValues, release: EtcdRelease): ServerFlagsResult | null {
  const ports = (flag: string): readonly string[] | undefined =>
    flags
      .get(flag)
      ?.split(',')
      .filter((url) => url !== '')
      .map((url) => /:(\d+)\/?$/.exec(url)?.[1] ?? url)
  if (flags.has('listen-client-urls') && !flags.has('advertise-client-urls'))
    return { does: 'dies', text: valueForRelease(MISSING_ADVERTISE_URLS, release), exit: 1 }
  for (const [listenFlag, advertiseFlag] of [
    ['listen-client-urls', 'advertise-client-urls'],
    ['listen-peer-urls', 'initial-advertise-peer-urls'],
  ] as const) {
    const [own, advertised] = [ports(listenFlag), ports(advertiseFlag)]
    if (own === undefined || advertised === undefined || advertised.every((port) => own.includes(port)))
      continue
    return {
      does: 'refused',
      why: `--${listenFlag} needs the ports of --${advertiseFlag}: the member is unreachable on other ports`,
    }
  }
  return null
}
