import type { TraceEvent } from '../../model/events/trace.ts'
import { START_POS, type SimMicros } from '../../model/position.ts'
import type { RevisionsCursor } from '../../model/frames/revisions.ts'
import type { OpenedMember, StorageStep, StorageView } from '../../model/frames/storage.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { RevisionToEntryLookup } from '../panels/revision-origins.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import type { RunHistory } from './history.ts'
import { findKnownCommit } from './member.ts'
import { reuseIfEqual } from './reuse-if-equal.ts'
import { findRevisionRequest, listWatches } from './revision-requests.ts'
import { buildDbView } from './storage-db.ts'
import { buildMemoryView, describeRestart, findServedRead } from './storage-memory.ts'
import { findLatestWrite } from './storage-quota.ts'
import { buildRevisionsView } from './storage-revisions.ts'
import { listSnapFiles, WalViewBuilder } from './storage-wal.ts'

const RECENT_MICROS: SimMicros = 1_000_000

/**
 * Follows one member's storage through a run, and yields a `StorageStep` for each change. A view depends only on the
 * position, and not on where recording began.
 */
export class StorageRecorder {
  private readonly run: SeekableRun
  readonly opened: OpenedMember
  /**
   * The steps of the last simulated second up to the run's position at construction, oldest first, so that transitions
   * under way can be drawn after a seek. The first is the state at the start of that second. Empty if there is no such member.
   */
  readonly recent: readonly StorageStep[]
  private readonly wal = new WalViewBuilder()
  private view: StorageView | undefined
  private fingerprint: readonly unknown[] = []

  constructor(run: SeekableRun, opened: OpenedMember) {
    this.run = run
    this.opened = opened
    const { pos } = run.sim
    const player = run.player.clone()
    player.seek(pos.at > RECENT_MICROS ? { at: pos.at - RECENT_MICROS, seq: 0 } : START_POS)
    const steps = [this.observe(player.sim, [])]
    let traced = player.sim.trace.length
    player.runTo(pos, (sim) => {
      steps.push(this.observe(sim, sim.trace.since(traced)))
      traced = sim.trace.length
    })
    this.recent = steps.filter((step) => step !== null)
  }

  /** Returns the step after the events `happened`, or null if the storage has not changed. */
  observe(sim: Simulation, happened: readonly TraceEvent[]): StorageStep | null {
    const member = sim.findMember(this.opened.member)
    if (member === undefined) return null
    const picked = this.run.pickedAt(sim.pos)?.view.request
    const exchanges = this.run.history.exchanges.countBefore(sim.trace.length)
    const fingerprint = [
      exchanges,
      describeRestart(sim, member),
      ...requestsFingerprintOf(sim, member, picked),
      ...fingerprintOf(sim, member),
    ]
    if (fingerprint.every((part, i) => part === this.fingerprint[i])) return null
    this.fingerprint = fingerprint
    const before = this.view
    const view = buildStorageView(sim, member, this.run.history, this.opened.cursor, this.wal, picked)
    this.view = reuseIfEqual(before, {
      ...view,
      memory: reuseIfEqual(before?.memory, view.memory),
      wal: reuseIfEqual(before?.wal, view.wal),
      db: reuseIfEqual(before?.db, view.db),
      revisions: reuseIfEqual(before?.revisions, view.revisions),
      snapshot: reuseIfEqual(before?.snapshot, view.snapshot),
    })
    if (this.view === before) return null
    const own = happened.filter((event) => 'member' in event && event.member === member.name)
    return { pos: sim.pos, causes: [...new Set(own.map(({ kind }) => kind))], view: this.view }
  }
}

/** Builds the view of a member's storage at the simulation's position. `history` must cover the run up to there. */
export function buildStorageView(
  sim: Simulation,
  member: SimMember,
  history: RunHistory,
  cursor: RevisionsCursor = {},
  wal = new WalViewBuilder(),
  picked?: number,
): StorageView {
  const served = findServedRead(sim, member, picked)
  const origins = new RevisionToEntryLookup(history.revisions)
  const db = buildDbView(sim, member, served, origins)
  return {
    member: member.name,
    restart: describeRestart(sim, member),
    commit: findKnownCommit(member),
    ignoresFsync: member.disk.ignoresFsync,
    memory: buildMemoryView(sim, member, served),
    wal: wal.build(sim, member),
    db,
    revisions: buildRevisionsView(sim, member, history, cursor, picked),
    snapshot: listSnapFiles(member.disk).at(-1) ?? null,
  }
}

function requestsFingerprintOf(sim: Simulation, member: SimMember, picked?: number): readonly unknown[] {
  return [
    findServedRead(sim, member, picked)?.request,
    findRevisionRequest(sim, member, picked)?.request,
    findLatestWrite(sim)?.request,
    listWatches(sim, member)
      .map(({ events }) => events.map(({ main }) => main))
      .join(' '),
  ]
}

/** Returns values of which at least one changes whenever the view does. Events would not do: some timers emit none. */
function fingerprintOf(sim: Simulation, { name, disk, server, flags, clock }: SimMember): readonly unknown[] {
  const files = [disk, disk.version, disk.ignoresFsync, flags, server]
  if (server === null) return files
  const { node, kv, api } = server
  const { lastIndex, lastTerm, committed } = node.status()
  const log = [node.firstIndex, lastIndex, lastTerm, committed, server.durableIndex, server.applied]
  const store = [kv, kv.rev, kv.compactRev, kv.isCompacting && sim.steps]
  const due = [server.snapshots.last, sim.timerDueAt(name, 'purge')]
  return [
    ...files,
    ...log,
    ...store,
    ...due,
    api.alarms,
    api.lessor.leases,
    api.watches.watchers,
    clock,
    server.options,
  ]
}
