import {
  parseFeatureGates,
  stripExperimentalPrefix,
  parseGoBool,
} from '../../model/recording/server-settings.ts'
import { getReleaseBehavior, type EtcdRelease } from '../../model/releases/releases.ts'
import { serverFlagType } from './server-flags.ts'

/**
 * Validates `etcd` server flags for features that are not simulated. Such a flag may be set to its default; any other
 * value is rejected with a message that it has no effect.
 */

/** Accepted values for each unsimulated flag. A flag that is not listed must be empty, or `false` if it is boolean. */
const DEFAULT_VALUES: Readonly<Record<string, readonly string[]>> = {
  'auth-token': ['simple'],
  'auth-token-ttl': ['300'],
  'backend-batch-interval': ['100ms'],
  'backend-batch-limit': ['0', '10000'],
  'backend-bbolt-freelist-type': ['map', 'array'],
  'bcrypt-cost': ['10'],
  'compact-hash-check-time': ['1m'],
  'compaction-batch-limit': ['1000'],
  'compaction-sleep-interval': ['10ms'],
  cors: ['*'],
  'discovery-dial-timeout': ['2s'],
  'discovery-fallback': ['exit', 'proxy'],
  'discovery-insecure-transport': ['true'],
  'discovery-keepalive-time': ['2s'],
  'discovery-keepalive-timeout': ['6s'],
  'discovery-request-timeout': ['5s'],
  'distributed-tracing-address': ['localhost:4317'],
  'distributed-tracing-sampling-rate': ['0'],
  'distributed-tracing-service-name': ['etcd'],
  'downgrade-check-time': ['5s'],
  'enable-grpc-gateway': ['true'],
  'grpc-keepalive-interval': ['2h'],
  'grpc-keepalive-min-time': ['5s'],
  'grpc-keepalive-timeout': ['20s'],
  'host-whitelist': ['*'],
  'initial-election-tick-advance': ['true'],
  'log-format': ['json'],
  'log-level': ['info'],
  'log-outputs': ['default', 'stderr', 'stdout'],
  'max-concurrent-streams': ['4294967295'],
  'max-learners': ['1'],
  metrics: ['basic'],
  proxy: ['off'],
  'proxy-dial-timeout': ['1000'],
  'proxy-failure-wait': ['5000'],
  'proxy-read-timeout': ['0'],
  'proxy-refresh-interval': ['30000'],
  'proxy-write-timeout': ['5000'],
  'raft-read-timeout': ['5s'],
  'raft-write-timeout': ['5s'],
  'self-signed-cert-validity': ['1'],
  'tls-min-version': ['TLS1.2'],
  'txn-mode-write-with-shared-buffer': ['true'],
  'v2-deprecation': ['not-yet', 'write-only'],
  'warning-apply-duration': ['100ms'],
  'warning-unary-request-duration': ['300ms'],
  'watch-progress-notify-interval': ['10m'],
}

/** Explanations of why commonly requested flags have no effect, by flag name pattern. */
const REASONS: readonly (readonly [is: RegExp, reason: string])[] = [
  [/^discovery/, 'a lab has no discovery service, and --initial-cluster names the members'],
  [/tls|cert|key-file|crl|trusted-ca|cipher/, 'connections in a lab are not encrypted'],
  [/^config-file$/, 'a lab has no such file, and takes its lines as flags'],
  [/^wal-dir$/, 'in a lab the log lies in the data dir'],
  [/^max-learners$/, 'in a lab one learner is the most'],
  [
    /^(heartbeat-interval|election-timeout)$/,
    'all members of a lab have one, which a line like `set electionMs=1000` says at its start',
  ],
  [/^compact-hash-check/, 'in a lab --corrupt-check-time compares the members'],
  [/log|^debug$|metrics|pprof|tracing/, 'a lab shows each member’s log and numbers by itself'],
]

/** Feature gates that are enabled by default. The next list has those that are disabled by default. */
const ENABLED_GATES = ['AllBeta', 'TxnModeWriteWithSharedBuffer', 'FastLeaseKeepAlive']
const DISABLED_GATES = [
  ...['AllAlpha', 'CompactHashCheck', 'InitialCorruptCheck', 'LeaseCheckpoint', 'LeaseCheckpointPersist'],
  ...['PriorityRequest', 'SetMemberLocalAddr', 'StopGRPCServiceOnDefrag'],
]

/**
 * Validates `--feature-gates`. Returns etcd's error for an unknown gate or a non-boolean value, or null if all are
 * valid.
 */
export function validateFeatureGates(value: string): string | null {
  for (const pair of value.split(',').filter((one) => one !== '')) {
    const [gate = '', state] = pair.split('=').map((part) => part.trim())
    if (state === undefined) return `missing bool value for ${gate}`
    if (parseGoBool(state) === null)
      return `invalid value of ${gate}=${state}, err: strconv.ParseBool: parsing "${state}": invalid syntax`
  }
  const unknown = [...parseFeatureGates(value).keys()].find(
    (gate) => ![...ENABLED_GATES, ...DISABLED_GATES].includes(gate),
  )
  return unknown === undefined ? null : `unrecognized feature gate: ${unknown}`
}

/**
 * Returns a one-sentence error if `--flag value` would change something that is not simulated, or null if the value is
 * the default. `times` are the cluster's settings in ms.
 */
export function unsupportedFlagError(
  flag: string,
  value: string,
  release: EtcdRelease,
  times: { readonly heartbeatMs: number; readonly electionMs: number },
): string | null {
  const name = stripExperimentalPrefix(flag)
  const isDefault =
    serverFlagType(flag, release) === 'truth'
      ? parseGoBool(value) === (DEFAULT_VALUES[name]?.[0] === 'true')
      : value === '' || defaultValuesOf(name, release, times).includes(value)
  if (isDefault) return null
  const reason = REASONS.find(([pattern]) => pattern.test(name))?.[1] ?? 'nothing in a lab changes by it'
  return `--${flag} does nothing here: ${reason}`
}

function defaultValuesOf(
  name: string,
  release: EtcdRelease,
  times: { readonly heartbeatMs: number; readonly electionMs: number },
): readonly string[] {
  if (name === 'heartbeat-interval') return [String(times.heartbeatMs)]
  if (name === 'election-timeout') return [String(times.electionMs)]
  if (name === 'logger') return getReleaseBehavior(release).logs === 'plain' ? ['capnslog'] : ['zap']
  return DEFAULT_VALUES[name] ?? []
}

/**
 * Returns an error if `--feature-gates` changes a gate that is not simulated, or null. Only `InitialCorruptCheck` is
 * simulated.
 */
export function unsupportedFeatureGateError(value: string): string | null {
  for (const [gate, state] of parseFeatureGates(value)) {
    if (gate === 'InitialCorruptCheck' || ENABLED_GATES.includes(gate) === state) continue
    return `--feature-gates=${gate}=${String(state)} does nothing here: nothing in a lab changes by it`
  }
  return null
}
