import { encodeInternalRaftRequest } from '../../../model/pb/etcdserverpb-codec.ts'
import { internalRaftRequest } from '../../../model/pb/etcdserverpb.ts'
import { goDuration } from '../../../base/go-duration.ts'
import { autoCompactionOf, type AutoCompaction } from '../../../model/recording/auto-compaction.ts'
import type { SimMicros } from '../../../model/position.ts'
import { NO_COMPACTOR } from './compactor-state.ts'
import { submit } from '../propose.ts'
import { ERRORS } from '../rpc/errors.ts'
import { compactorLines, logLines } from '../server-log.ts'
import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

const HOUR_MICROS: SimMicros = 3_600_000_000
const TURNS_A_PERIOD = 10
const REVISION_TURN_MICROS: SimMicros = 300_000_000
/** etcd's ReqTimeout: five seconds and two elections. */
const TIMEOUT_MICROS: SimMicros = 5_000_000

/** etcd's v3compactor: every process looks, the leader alone compacts. */
export function startCompactor(server: ServerState, host: ServerHost): void {
  const plan = planOf(server)
  if (plan === null) return
  server.compactor = { ...NO_COMPACTOR, lastSuccess: host.now, revisions: [server.kv.rev] }
  host.wake(host.now + turnOf(plan), 'auto-compact')
}

export function compactorTurn(server: ServerState, host: ServerHost): void {
  const plan = planOf(server)
  if (plan === null) return
  const { asked } = server.compactor
  if (asked !== null) {
    server.pending.delete(asked.id)
    return compactorAnswered(server, 'etcdserver: request timed out', host)
  }
  const revision = dueRevision(server, plan, host.now)
  if (revision === null) return nextTurn(server, plan, host)
  host.log(linesOf(plan, revision).begun())
  const id = server.nextId()
  server.compactor = { ...server.compactor, asked: { id, revision } }
  host.wake(host.now + TIMEOUT_MICROS + 2000 * server.options.config.electionMs, 'auto-compact')
  const data = encodeInternalRaftRequest(
    internalRaftRequest(id, { compaction: { revision, physical: false } }),
  )
  submit(server, { id, data }, { kind: 'auto-compaction' }, host)
}

/** The compaction that was asked for is applied, or refused. */
export function compactorAnswered(server: ServerState, error: string | null, host: ServerHost): void {
  const plan = planOf(server)
  const { asked } = server.compactor
  if (plan === null || asked === null) return
  const { revision } = asked
  if (error === null || error === ERRORS.compacted) {
    host.log(linesOf(plan, revision).done())
    server.compactor = { ...server.compactor, asked: null, lastSuccess: host.now, previous: revision }
  } else {
    logLines(host, linesOf(plan, revision).failed(error, goDuration(turnOf(plan))))
    server.compactor = { ...server.compactor, asked: null }
  }
  nextTurn(server, plan, host)
}

/** What is due now; null: nothing, or not by this process. */
function dueRevision(
  server: ServerState,
  plan: Exclude<AutoCompaction, null>,
  now: SimMicros,
): number | null {
  if (!server.isLeader) return null
  const { revisions, lastSuccess, begun, previous } = server.compactor
  if (plan.mode === 'revision') {
    const revision = server.kv.rev - plan.keep
    return revision <= 0 || revision === previous ? null : revision
  }
  const interval = begun ? Math.min(plan.period, HOUR_MICROS) : plan.period
  if (now - lastSuccess < interval) return null
  server.compactor = { ...server.compactor, begun: true }
  return revisions[0] ?? null
}

function nextTurn(server: ServerState, plan: Exclude<AutoCompaction, null>, host: ServerHost): void {
  host.unwake('auto-compact')
  host.wake(host.now + turnOf(plan), 'auto-compact')
  if (plan.mode !== 'periodic') return
  const kept = Math.floor(plan.period / turnOf(plan)) + 1
  const revisions = [...server.compactor.revisions, server.kv.rev].slice(-kept)
  server.compactor = { ...server.compactor, revisions }
}

function linesOf(plan: Exclude<AutoCompaction, null>, revision: number): ReturnType<typeof compactorLines> {
  const kept = plan.mode === 'periodic' ? goDuration(plan.period) : `${plan.keep} revisions`
  return compactorLines(plan.mode, revision, kept)
}

function turnOf(plan: Exclude<AutoCompaction, null>): SimMicros {
  if (plan.mode === 'revision') return REVISION_TURN_MICROS
  return Math.floor(Math.min(plan.period, HOUR_MICROS) / TURNS_A_PERIOD)
}

function planOf({ options }: ServerState): AutoCompaction {
  const { autoCompactionMode, autoCompactionRetention } = options.config
  const plan = autoCompactionOf(autoCompactionMode, autoCompactionRetention)
  return plan.ok ? plan.value : null
}
