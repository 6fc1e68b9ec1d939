import { defined } from '../../base/assert.ts'
import type { Entry } from '../../model/pb/raftpb.ts'
import type { Ready } from '../raft/raw-node.ts'
import { applyEntry } from './apply.ts'
import { endDefrag } from './storage/defrag.ts'
import { believe, tellRaftEvents } from './leadership.ts'
import { noSpace } from './storage/no-space.ts'
import { watchHeartbeats } from './late-heartbeats.ts'
import { idOfBytes } from './payload.ts'
import { processMessages } from './process-messages.ts'
import { answerReads, readConfirmed } from './rpc/read-index.ts'
import { retryLeases } from './rpc/relay.ts'
import { stillLeads } from './rpc/still-leads.ts'
import { persisted, ruleOff } from './rules-off.ts'
import type { ServerHost } from './server-host.ts'
import type { ServerState } from './server-state.ts'
import { maybeTakeSnapshot, restoreSnapshot, saveSnapshot, sendSnapshots } from './storage/snapshots.ts'

const SAVE_FAILED = 'failed to save Raft hard state and entries'

/**
 * What raft wants done is taken as a Ready, written, sent and applied, one after the other (etcdserver's raft.go), until an fsync
 * must be waited for or nothing is left to do.
 */
export function runLoop(server: ServerState, host: ServerHost): void {
  tellRaftEvents(server, host)
  while (server.saving === null && !server.dead) {
    // DIFF(etcd): Go's select takes either when both are there. A tick goes first here, so that a busy disk never silences raft.
    if (server.tickWaits) {
      server.tickWaits = false
      // What it was asked about leases while it was late can be answered now.
      if (server.api.lessor.isPrimary && !stillLeads(server, host.now)) retryLeases(server, host)
      server.tickedAt = host.now
      server.node.tick()
    } else if (server.node.hasReady()) begin(server, server.node.ready(), host)
    else break
    tellRaftEvents(server, host)
  }
}

/** The fsync under way has ended: its Ready is dealt with to the end. */
export function endSync(server: ServerState, host: ServerHost): void {
  const ready = defined(server.saving, 'an fsync was under way')
  server.saving = null
  server.wal.sync()
  host.event({ kind: 'synced', durable: ready.entries.at(-1)?.index ?? server.durable })
  finish(server, ready, host)
}

/** Committed entries are applied, unless the backend is locked. */
export function applyHeld(server: ServerState, host: ServerHost): void {
  if (server.api.defrag !== null) return
  const { held } = server
  server.held = []
  for (const entry of held) {
    // It may have been applied before it was saved.
    if (entry.index > server.applied) applyEntry(server, entry, host)
    if (server.dead) return
  }
  if (held.length > 0) maybeTakeSnapshot(server, host)
  answerReads(server, host)
}

/** Up to the fsync: a leader's messages leave, then everything is written. */
function begin(server: ServerState, ready: Ready, host: ServerHost): void {
  const { wal, options } = server
  believe(server, ready, host)
  for (const { requestCtx, index } of ready.readStates)
    readConfirmed(server, idOfBytes(requestCtx), index, host)
  // DIFF(etcd): entries are applied after the save, not beside it, so shouldWaitWALSync holds for every Ready.
  if (sendsFirst(server)) send(server, ready, host)
  const { entries, hardState, snapshot } = ready
  if (entries.length === 0 && hardState === null && snapshot === null) return finish(server, ready, host)
  if (wal.lacksRoom) return server.die(noSpace(SAVE_FAILED, wal.tailPath()), host)
  const recorded = snapshot === null ? 0 : saveSnapshot(server, snapshot)
  const state = hardState === null ? null : persisted(options.config, hardState)
  const saved = wal.save(state, entries)
  const mustSync = ready.mustSync || saved.mustSync || snapshot !== null
  host.event({
    kind: 'written',
    first: entries[0]?.index ?? 0,
    last: entries.at(-1)?.index ?? 0,
    bytes: recorded + saved.bytes,
    crc: wal.runningCrc,
    mustSync,
    hardState: hardState !== null,
  })
  if (saved.cut) host.event({ kind: 'wal-cut', path: wal.tailPath() })
  if (!mustSync) return finish(server, ready, host)
  server.saving = ready
  host.beginSync()
  if (options.etcd.has('applies-before-save')) applyUnsaved(server, entries, host)
}

/** What the only voter proposes is committed at once; a release that has this bug does not wait until its own disk has it. */
function applyUnsaved(server: ServerState, entries: readonly Entry[], host: ServerHost): void {
  if (!server.isLeader || server.membership.voters.length > 1 || server.api.defrag !== null) return
  for (const entry of entries) {
    if (
      server.dead ||
      entry.type !== 'EntryNormal' ||
      entry.data === null ||
      entry.index !== server.applied + 1
    )
      return
    applyEntry(server, entry, host)
  }
}

/** Behind the fsync: what is durable is raft's to read, what is committed is applied, a follower's messages leave. */
function finish(server: ServerState, ready: Ready, host: ServerHost): void {
  const { storage } = server.node
  const { hardState, snapshot, entries, committedEntries } = ready
  if (hardState !== null) storage.setHardState(hardState)
  if (snapshot !== null) {
    endDefrag(server, host)
    applyHeld(server, host)
    restoreSnapshot(server, snapshot, host)
  }
  if (server.dead) return
  storage.append(entries)
  server.held = [...server.held, ...committedEntries]
  applyHeld(server, host)
  if (!sendsFirst(server)) send(server, ready, host)
  server.node.advance(ready)
  sendSnapshots(server, host)
  tellRaftEvents(server, host)
}

/** A leader need not wait for its own disk: a majority of others does. */
function sendsFirst({ isLeader, options }: ServerState): boolean {
  return isLeader || ruleOff(options.config, 'fsync-before-answer')
}

function send(server: ServerState, ready: Ready, host: ServerHost): void {
  const { snapshots, others } = processMessages(ready.messages)
  if (snapshots.length > 0) {
    const { toMerge } = server.snapshots
    server.snapshots = { ...server.snapshots, toMerge: [...toMerge, ...snapshots] }
  }
  if (others.length === 0) return
  host.send(others)
  watchHeartbeats(server, others, host)
}
