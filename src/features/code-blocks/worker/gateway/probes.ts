import { idToHex, ID_NONE } from '../../../../base/id64.ts'
import { callRpc, type CommandIoRequest, type CommandIoResult } from '../../../../etcd/etcdctl/program.ts'
import { formatMetrics } from '../../../../model/metrics/format-metrics.ts'
import type { MetricFamilyName } from '../../../../model/metrics/families.ts'
import { MetricsCollector } from '../../../../model/metrics/metrics-collector.ts'
import { serverRequestTimeout } from '../../../../model/recording/request-timeout.ts'
import { compareReleases, minorVersionOf } from '../../../../model/releases/release-name.ts'
import { valueForRelease, type EtcdRelease } from '../../../../model/releases/releases.ts'
import { reportedStorageVersion } from '../../../../etcd/server/storage/storage-version.ts'
import type { SimMember } from '../../../../sim/cluster/member.ts'
import { canReach } from '../../../../sim/cluster/members.ts'
import type { Simulation } from '../../../../sim/cluster/simulation.ts'

type RpcGenerator<T> = Generator<CommandIoRequest, T, CommandIoResult>

/** The patch releases that introduced `/livez` and `/readyz`. */
const PROBES_SINCE: Partial<Record<string, EtcdRelease>> = { '3.4': '3.4.29', '3.5': '3.5.11' }

/**
 * Handles a GET for /health, /livez, /readyz, /version or /metrics on a running member, and returns the response body.
 */
export function* handleHttpProbe(
  sim: Simulation,
  member: SimMember,
  address: string,
  path: string,
  query: string,
): RpcGenerator<string> {
  const release = member.release ?? sim.config.release
  const { server } = member
  const excluded = [...query.matchAll(/exclude=(\w+)/g)].map(([, name]) => name)
  const alarms = server?.api.alarms.map(({ alarm }) => alarm) ?? []
  const isLearner = server?.membership.member(member.id)?.isLearner === true
  /**
   * Attempts a read and returns its error, or null on success. Authentication errors do not make a member unhealthy.
   */
  function* readError(serializable: boolean): RpcGenerator<string | null> {
    // DIFF(etcd): the probe reads inside the server, where a learner can also read linearizably. Here its leader reads
    // for it.
    const endpoint = isLearner && !serializable ? reachableLeaderAddress(sim, member) : address
    if (endpoint === null) return 'context deadline exceeded'
    const reply = yield* callRpc({
      request: { verb: 'get', key: 'health', serializable },
      endpoints: [endpoint],
      timeoutMicros: member.clock.toSimDuration(serverRequestTimeout(sim.config)),
    })
    return reply.ok || /user name is empty|permission denied/.test(reply.error) ? null : reply.error
  }
  if (path === '/metrics') return renderMetrics(sim, member)
  if (path === '/version') {
    const storage = valueForRelease({ '3.4': false, '3.6': true }, release) && {
      storage: (server && reportedStorageVersion(server)) || 'unknown',
    }
    return JSON.stringify({
      etcdserver: release,
      etcdcluster: server?.clusterVersion ?? 'not_decided',
      ...storage,
    })
  }
  if (path === '/health') {
    const alarm = alarms.find((one) => !excluded.includes(one))
    const serializable = query.includes('serializable=true')
    let reason = alarm === undefined ? '' : `ALARM ${alarm}`
    if (reason === '' && !serializable && server?.lead === ID_NONE) reason = 'RAFT NO LEADER'
    const error = reason === '' ? yield* readError(serializable) : null
    if (error !== null) reason = `RANGE ERROR:${error}`
    const body = JSON.stringify({
      health: String(reason === ''),
      ...(minorVersionOf(release) !== '3.4' && { reason }),
    })
    return reason === '' ? body : `${body}\n`
  }
  const [, kind, only] = /^\/(livez|readyz)(?:\/(\w+))?$/.exec(path) ?? []
  const names =
    kind === 'livez' ? ['serializable_read'] : ['data_corruption', 'serializable_read', 'linearizable_read']
  if (kind === 'readyz' && valueForRelease({ '3.4': false, '3.5': true }, release)) names.push('non_learner')
  const isSupported =
    kind !== undefined && compareReleases(release, PROBES_SINCE[minorVersionOf(release)] ?? release) >= 0
  if (!isSupported || (only !== undefined && !names.includes(only))) return '404 page not found\n'
  let lines = ''
  for (const name of names.filter((one) => (only ?? one) === one && !excluded.includes(one))) {
    let error: string | null
    if (name === 'data_corruption') error = alarms.includes('CORRUPT') ? 'alarm activated: CORRUPT' : null
    else if (name === 'non_learner') error = isLearner ? 'not supported for learner' : null
    else error = yield* readError(name === 'serializable_read')
    lines += error === null ? `[+]${name} ok\n` : `[-]${name} failed: ${error}\n`
  }
  return lines.includes('[-]') ? `${lines}\n` : `${/\bverbose\b/.test(query) ? lines : ''}ok\n`
}

/** Returns the client address of the member's leader, or null if it has none or cannot reach it. */
function reachableLeaderAddress(sim: Simulation, member: SimMember): string | null {
  const leader = sim.memberById(member.server?.lead ?? ID_NONE)
  if (leader === undefined || !canReach(sim.cluster, member, leader)) return null
  return leader.identity.clientURLs[0]?.replace(/^\w+:\/\//, '') ?? null
}

/** Renders a member's Prometheus metrics. DIFF(etcd): only the series that the simulation tracks. */
function renderMetrics(sim: Simulation, member: SimMember): string {
  const meter = new MetricsCollector(sim.config)
  for (const event of sim.trace.since(0)) meter.observe(event)
  const process = meter.read(sim.pos.at).get(member.name)
  return process == null ? '' : formatMetrics(process, (name) => idToHex(sim.member(name).id), {}, HELP)
}

const HELP: Readonly<Record<MetricFamilyName, string>> = {
  etcd_debugging_mvcc_watcher_total: 'Total number of watchers.',
  etcd_disk_backend_commit_duration_seconds: 'The latency distributions of commit called by backend.',
  etcd_disk_wal_fsync_duration_seconds: 'The latency distributions of fsync called by WAL.',
  etcd_mvcc_db_total_size_in_bytes: 'Total size of the underlying database physically allocated in bytes.',
  etcd_mvcc_db_total_size_in_use_in_bytes: 'Total size of the underlying database logically in use in bytes.',
  etcd_network_peer_round_trip_time_seconds: 'Round-Trip-Time histogram between peers',
  etcd_network_peer_sent_failures_total: 'The total number of send failures from peers.',
  etcd_server_has_leader: 'Whether or not a leader exists. 1 is existence, 0 is not.',
  etcd_server_heartbeat_send_failures_total:
    'The total number of leader heartbeat send failures (likely overloaded from slow disk).',
  etcd_server_is_leader: 'Whether or not this member is a leader. 1 if is, 0 otherwise.',
  etcd_server_leader_changes_seen_total: 'The number of leader changes seen.',
  etcd_server_proposals_applied_total: 'The total number of consensus proposals applied.',
  etcd_server_proposals_committed_total: 'The total number of consensus proposals committed.',
  etcd_server_proposals_failed_total: 'The total number of failed proposals seen.',
  etcd_server_proposals_pending: 'The current number of pending proposals to commit.',
  etcd_server_quota_backend_bytes: 'Current backend storage quota size in bytes.',
  etcd_server_slow_apply_total: 'The total number of slow apply requests (likely overloaded from slow disk).',
  etcd_server_version: "Which version is running. 1 for 'server_version' label with current version.",
  grpc_server_handled_total:
    'Total number of RPCs completed on the server, regardless of success or failure.',
  grpc_server_handling_seconds:
    'Histogram of response latency (seconds) of gRPC that had been application-level handled by the server.',
}
