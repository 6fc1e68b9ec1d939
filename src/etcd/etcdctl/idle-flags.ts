import { gatesIn, present, truthOf } from '../../model/recording/server-settings.ts'
import { factsOf, type Release } from '../../model/releases/releases.ts'
import { serverFlag } from './server-flags.ts'

/**
 * Flags of `etcd` for what a lab does not have. Such a flag may say what is so anyway; whoever wants it otherwise is told that it does
 * nothing here.
 */

/** What is so anyway; of flags that do not stand here: nothing, or `false` for a switch. */
const USUAL: Readonly<Record<string, readonly string[]>> = {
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

/** Why, for the flags that people ask for. */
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

/** Gates that are open by themselves, and those that are not. */
const OPEN_GATES = ['AllBeta', 'TxnModeWriteWithSharedBuffer', 'FastLeaseKeepAlive']
const CLOSED_GATES = [
  ...['AllAlpha', 'CompactHashCheck', 'InitialCorruptCheck', 'LeaseCheckpoint', 'LeaseCheckpointPersist'],
  ...['PriorityRequest', 'SetMemberLocalAddr', 'StopGRPCServiceOnDefrag'],
]

/** What etcd says of a gate that it does not have, or that is neither open nor closed; null when it takes all. */
export function badGate(value: string): string | null {
  for (const pair of value.split(',').filter((one) => one !== '')) {
    const [gate = '', state] = pair.split('=').map((part) => part.trim())
    if (state === undefined) return `missing bool value for ${gate}`
    if (truthOf(state) === null)
      return `invalid value of ${gate}=${state}, err: strconv.ParseBool: parsing "${state}": invalid syntax`
  }
  const unknown = [...gatesIn(value).keys()].find((gate) => ![...OPEN_GATES, ...CLOSED_GATES].includes(gate))
  return unknown === undefined ? null : `unrecognized feature gate: ${unknown}`
}

/** Why `--flag value` does nothing, in one sentence; null when it says what is so anyway. `times`: of the cluster, in ms. */
export function refusesIdle(
  flag: string,
  value: string,
  release: Release,
  times: { readonly heartbeatMs: number; readonly electionMs: number },
): string | null {
  const name = present(flag)
  const isUsual =
    serverFlag(flag, release) === 'truth'
      ? truthOf(value) === (USUAL[name]?.[0] === 'true')
      : value === '' || usual(name, release, times).includes(value)
  if (isUsual) return null
  const reason = REASONS.find(([is]) => is.test(name))?.[1] ?? 'nothing in a lab changes by it'
  return `--${flag} does nothing here: ${reason}`
}

function usual(
  name: string,
  release: Release,
  times: { readonly heartbeatMs: number; readonly electionMs: number },
): readonly string[] {
  if (name === 'heartbeat-interval') return [String(times.heartbeatMs)]
  if (name === 'election-timeout') return [String(times.electionMs)]
  if (name === 'logger') return factsOf(release).logs === 'plain' ? ['capnslog'] : ['zap']
  return USUAL[name] ?? []
}

/** Of `--feature-gates` a lab has one gate. */
export function refusesGates(value: string): string | null {
  for (const [gate, state] of gatesIn(value)) {
    if (gate === 'InitialCorruptCheck' || OPEN_GATES.includes(gate) === state) continue
    return `--feature-gates=${gate}=${String(state)} does nothing here: nothing in a lab changes by it`
  }
  return null
}
