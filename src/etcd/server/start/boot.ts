import { hexOf, ID_NONE, type Id64 } from '../../../base/id64.ts'
import { ok, refuse, type Result } from '../../../base/result.ts'
import type { HardState } from '../../../model/pb/raftpb.ts'
import { encodeMetadata } from '../../../model/pb/walpb.ts'
import type { Disk } from '../../disk/disk.ts'
import type { RaftConfig } from '../../raft/config.ts'
import { RawNode } from '../../raft/raw-node.ts'
import { MemoryStorage } from '../../raft/storage.ts'
import { Wal } from '../../wal/wal.ts'
import { memberEntries } from '../initial-members.ts'
import { hasWal, recover, type Recovered } from './recover.ts'
import type { ServerOptions } from '../server-state.ts'
import { standAlone } from './stand-alone.ts'

/** A process's raft node, and what it found on its disk. Refuses with the line that it dies with. */
export function bootOrReopen(
  options: ServerOptions,
  disk: Disk,
): Result<{ readonly node: RawNode; readonly found: Recovered }> {
  if (!hasWal(disk)) {
    if (options.joins) join(options, disk)
    else if (options.bootstrapped) {
      return refuse(`discovery failed: member ${hexOf(options.id)} has already been bootstrapped`)
    } else bootstrap(options, disk)
  }
  const read = recover(disk, options.etcd, options.config.walSegmentBytes)
  const begun = read.ok && options.forceNewCluster ? standAlone(read.value, options) : read
  if (!begun.ok) return begun
  const found = begun.value
  const { hardState, snapshot, entries } = found
  const storage = new MemoryStorage()
  if (snapshot !== null) storage.applySnapshot(snapshot)
  storage.setHardState(hardState)
  storage.append(entries)
  // DIFF(etcd): it makes the configuration of the members alone; one that is joint is only kept as such. That of a backup is another cluster's.
  if (options.etcd.members === 'backend') {
    const [{ confState }, { membership }] = [found.backend, found.known]
    const isOwn = confState?.voters.every((id) => membership.member(id) !== undefined) === true
    // A restore gives some members their old ids again, and others new ones.
    const knows = (id: Id64): boolean =>
      Object.values(confState ?? {})
        .flat()
        .includes(id)
    const isJoint =
      isOwn && confState.votersOutgoing.length > 0 && membership.voters.every(({ id }) => knows(id))
    storage.setConfState(isJoint ? confState : membership.confState)
  }
  return ok({ node: new RawNode(raftConfig(options, storage)), found })
}

// DIFF(etcd): the first save takes no time; in etcd the bootstrap entries come with the first Ready.
function bootstrap({ config, id, clusterId, founders }: ServerOptions, disk: Disk): void {
  const entries = memberEntries(founders)
  const metadata = encodeMetadata({ nodeId: id, clusterId })
  const wal = Wal.create(disk, metadata, config.walSegmentBytes)
  const state: HardState = { term: 1, vote: ID_NONE, commit: entries.length }
  wal.save(state, entries)
  wal.sync()
}

/** `--initial-cluster-state=existing`: an empty log, which the leader will fill. */
function join({ config, id, clusterId }: ServerOptions, disk: Disk): void {
  const metadata = encodeMetadata({ nodeId: id, clusterId })
  Wal.create(disk, metadata, config.walSegmentBytes).sync()
}

function raftConfig({ id, config, etcd, rng }: ServerOptions, storage: MemoryStorage): RaftConfig {
  return {
    id,
    electionTick: Math.max(2, Math.floor(config.electionMs / config.heartbeatMs)),
    heartbeatTick: 1,
    storage,
    applied: 0,
    asyncStorageWrites: false,
    maxSizePerMsg: config.maxSizePerMsg,
    maxCommittedSizePerReady: 0,
    maxUncommittedEntriesSize: 0,
    maxInflightMsgs: config.maxInflightMsgs,
    maxInflightBytes: 0,
    checkQuorum: config.checkQuorum && !config.rulesOff.includes('check-quorum'),
    preVote: config.preVote && !config.rulesOff.includes('pre-vote'),
    readOnlyLeaseBased: false,
    disableProposalForwarding: false,
    disableConfChangeValidation: false,
    stepDownOnRemoval: false,
    rulesOff: config.rulesOff,
    rng: rng.clone(),
    release: etcd.raftLines,
    debugLines: false,
    reportsPanics: true,
  }
}
