import { hexOf, ID_NONE } from '../../base/id64.ts'
import { callOne, type Effect, type Resumed } from '../../etcd/etcdctl/program.ts'
import { expose } from '../../model/metrics/expose.ts'
import type { FamilyName } from '../../model/metrics/families.ts'
import { Meter } from '../../model/metrics/meter.ts'
import { requestTimeoutOf } from '../../model/recording/request-timeout.ts'
import { compareReleases, minorNameOf } from '../../model/releases/release-name.ts'
import { ofRelease, type Release } from '../../model/releases/releases.ts'
import { toldLayout } from '../../etcd/server/storage/layout.ts'
import type { SimMember } from '../cluster/member.ts'
import { reaches } from '../cluster/members.ts'
import type { Simulation } from '../cluster/simulation.ts'

type Asking<T> = Generator<Effect, T, Resumed>

/** The patches that brought `/livez` and `/readyz`. */
const PROBES_SINCE: Partial<Record<string, Release>> = { '3.4': '3.4.29', '3.5': '3.5.11' }

/** The body of what a running member answers to a GET outside of its API. */
export function* probe(
  sim: Simulation,
  member: SimMember,
  address: string,
  path: string,
  query: string,
): Asking<string> {
  const release = member.release ?? sim.config.release
  const { server } = member
  const excluded = [...query.matchAll(/exclude=(\w+)/g)].map(([, name]) => name)
  const alarms = server?.api.alarms.map(({ alarm }) => alarm) ?? []
  const isLearner = server?.membership.member(member.id)?.isLearner === true
  /** null: it can. That the asker is nobody does not count against a member. */
  function* cannotRead(serializable: boolean): Asking<string | null> {
    // DIFF(etcd): it reads inside the server, where a learner may read linearizably too. Here the leader that it reaches reads for it.
    const reader = isLearner && !serializable ? leaderReached(sim, member) : address
    if (reader === null) return 'context deadline exceeded'
    const reply = yield* callOne({
      request: { verb: 'get', key: 'health', serializable },
      endpoints: [reader],
      timeoutMicros: member.clock.lasts(requestTimeoutOf(sim.config)),
    })
    return reply.ok || /user name is empty|permission denied/.test(reply.error) ? null : reply.error
  }
  if (path === '/metrics') return metricsOf(sim, member)
  if (path === '/version') {
    const storage = ofRelease({ '3.4': false, '3.6': true }, release) && {
      storage: (server && toldLayout(server)) || 'unknown',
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
    const error = reason === '' ? yield* cannotRead(serializable) : null
    if (error !== null) reason = `RANGE ERROR:${error}`
    const body = JSON.stringify({
      health: String(reason === ''),
      ...(minorNameOf(release) !== '3.4' && { reason }),
    })
    return reason === '' ? body : `${body}\n`
  }
  const [, kind, only] = /^\/(livez|readyz)(?:\/(\w+))?$/.exec(path) ?? []
  const names =
    kind === 'livez' ? ['serializable_read'] : ['data_corruption', 'serializable_read', 'linearizable_read']
  if (kind === 'readyz' && ofRelease({ '3.4': false, '3.5': true }, release)) names.push('non_learner')
  const isThere =
    kind !== undefined && compareReleases(release, PROBES_SINCE[minorNameOf(release)] ?? release) >= 0
  if (!isThere || (only !== undefined && !names.includes(only))) return '404 page not found\n'
  let lines = ''
  for (const name of names.filter((one) => (only ?? one) === one && !excluded.includes(one))) {
    let error: string | null
    if (name === 'data_corruption') error = alarms.includes('CORRUPT') ? 'alarm activated: CORRUPT' : null
    else if (name === 'non_learner') error = isLearner ? 'not supported for learner' : null
    else error = yield* cannotRead(name === 'serializable_read')
    lines += error === null ? `[+]${name} ok\n` : `[-]${name} failed: ${error}\n`
  }
  return lines.includes('[-]') ? `${lines}\n` : `${/\bverbose\b/.test(query) ? lines : ''}ok\n`
}

/** The address of whom a member believes to lead; null when there is none, or no way there and back. */
function leaderReached(sim: Simulation, member: SimMember): string | null {
  const leader = sim.memberById(member.server?.lead ?? ID_NONE)
  if (leader === undefined || !reaches(sim.cluster, member, leader)) return null
  return leader.identity.clientURLs[0]?.replace(/^\w+:\/\//, '') ?? null
}

/** DIFF(etcd): only the series that the simulation counts. */
function metricsOf(sim: Simulation, member: SimMember): string {
  const meter = new Meter(sim.config)
  for (const event of sim.trace.since(0)) meter.observe(event)
  const process = meter.read(sim.pos.at).get(member.name)
  return process == null ? '' : expose(process, (name) => hexOf(sim.member(name).id), {}, HELP)
}

const HELP: Readonly<Record<FamilyName, string>> = {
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
