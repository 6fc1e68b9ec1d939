import { encodeInternalRaftRequest } from '../../pb/etcdserverpb-codec.ts'
import { createInternalRaftRequest } from '../../pb/etcdserverpb.ts'
import { formatGoDuration } from '../../../base/go-format.ts'
import { parseAutoCompaction, type AutoCompaction } from '../../../model/recording/auto-compaction.ts'
import type { SimMicros } from '../../../model/position.ts'
import { INITIAL_COMPACTOR_STATE } from './snapshot-state.ts'
import { submitProposal } from '../propose.ts'
import { RPC_ERRORS } from '../rpc/errors.ts'
import { autoCompactorLogLines, writeServerLogLines } from '../server-log.ts'
import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

const HOUR_MICROS: SimMicros = 3_600_000_000
const CHECKS_PER_PERIOD = 10
const REVISION_CHECK_INTERVAL_MICROS: SimMicros = 300_000_000
/** The fixed part of etcd's `ReqTimeout`, which is five seconds plus two election timeouts. */
const TIMEOUT_MICROS: SimMicros = 5_000_000

/** Starts the auto-compactor (etcd's `v3compactor`). Its timer runs on every member, but only the leader compacts. */
export function startAutoCompactor(server: ServerState, host: ServerHost): void {
  const plan = autoCompactionPlan(server)
  if (plan === null) return
  server.compactor = { ...INITIAL_COMPACTOR_STATE, lastSuccess: host.now, revisions: [server.kv.rev] }
  host.setTimer(host.now + checkIntervalOf(plan), 'auto-compact')
}

export function runAutoCompactor(server: ServerState, host: ServerHost): void {
  const plan = autoCompactionPlan(server)
  if (plan === null) return
  const { inFlight } = server.compactor
  if (inFlight !== null) {
    server.pending.delete(inFlight.id)
    return finishAutoCompaction(server, 'etcdserver: request timed out', host)
  }
  const revision = dueRevision(server, plan, host.now)
  if (revision === null) return scheduleNextCheck(server, plan, host)
  host.log(linesOf(plan, revision).begun())
  const id = server.nextId()
  server.compactor = { ...server.compactor, inFlight: { id, revision } }
  host.setTimer(host.now + TIMEOUT_MICROS + 2000 * server.options.config.electionMs, 'auto-compact')
  const data = encodeInternalRaftRequest(
    createInternalRaftRequest(id, { compaction: { revision, physical: false } }),
  )
  submitProposal(server, { id, data }, { kind: 'auto-compaction' }, host)
}

/** Records the result of the proposed auto-compaction and schedules the next check. */
export function finishAutoCompaction(server: ServerState, error: string | null, host: ServerHost): void {
  const plan = autoCompactionPlan(server)
  const { inFlight } = server.compactor
  if (plan === null || inFlight === null) return
  const { revision } = inFlight
  if (error === null || error === RPC_ERRORS.compacted) {
    host.log(linesOf(plan, revision).done())
    server.compactor = {
      ...server.compactor,
      inFlight: null,
      lastSuccess: host.now,
      lastCompactedRevision: revision,
    }
  } else {
    writeServerLogLines(host, linesOf(plan, revision).failed(error, formatGoDuration(checkIntervalOf(plan))))
    server.compactor = { ...server.compactor, inFlight: null }
  }
  scheduleNextCheck(server, plan, host)
}

/** Returns the revision to compact now, or null if none is due or this member is not the leader. */
function dueRevision(
  server: ServerState,
  plan: Exclude<AutoCompaction, null>,
  now: SimMicros,
): number | null {
  if (!server.isLeader) return null
  const { revisions, lastSuccess, firstPeriodElapsed, lastCompactedRevision } = server.compactor
  if (plan.mode === 'revision') {
    const revision = server.kv.rev - plan.keep
    return revision <= 0 || revision === lastCompactedRevision ? null : revision
  }
  const interval = firstPeriodElapsed ? Math.min(plan.period, HOUR_MICROS) : plan.period
  if (now - lastSuccess < interval) return null
  server.compactor = { ...server.compactor, firstPeriodElapsed: true }
  return revisions[0] ?? null
}

function scheduleNextCheck(server: ServerState, plan: Exclude<AutoCompaction, null>, host: ServerHost): void {
  host.clearTimer('auto-compact')
  host.setTimer(host.now + checkIntervalOf(plan), 'auto-compact')
  if (plan.mode !== 'periodic') return
  const kept = Math.floor(plan.period / checkIntervalOf(plan)) + 1
  const revisions = [...server.compactor.revisions, server.kv.rev].slice(-kept)
  server.compactor = { ...server.compactor, revisions }
}

function linesOf(
  plan: Exclude<AutoCompaction, null>,
  revision: number,
): ReturnType<typeof autoCompactorLogLines> {
  const kept = plan.mode === 'periodic' ? formatGoDuration(plan.period) : `${plan.keep} revisions`
  return autoCompactorLogLines(plan.mode, revision, kept)
}

function checkIntervalOf(plan: Exclude<AutoCompaction, null>): SimMicros {
  if (plan.mode === 'revision') return REVISION_CHECK_INTERVAL_MICROS
  return Math.floor(Math.min(plan.period, HOUR_MICROS) / CHECKS_PER_PERIOD)
}

function autoCompactionPlan({ options }: ServerState): AutoCompaction {
  const { autoCompactionMode, autoCompactionRetention } = options.config
  const plan = parseAutoCompaction(autoCompactionMode, autoCompactionRetention)
  return plan.ok ? plan.value : null
}
