import type { RaftConfig } from '../../src/etcd/raft/config.ts'

/** Raft options as in etcd-io/raft's own tests, with all optional features off. */
export const BASE_RAFT_OPTIONS: Omit<RaftConfig, 'id' | 'storage' | 'rng' | 'applied'> = {
  electionTick: 10,
  heartbeatTick: 1,
  asyncStorageWrites: false,
  maxSizePerMsg: 1024 * 1024,
  maxCommittedSizePerReady: 0,
  maxUncommittedEntriesSize: 0,
  maxInflightMsgs: 512,
  maxInflightBytes: 0,
  checkQuorum: false,
  preVote: false,
  readOnlyLeaseBased: false,
  disableProposalForwarding: false,
  disableConfChangeValidation: false,
  stepDownOnRemoval: false,
  keepTimerOnHigherTerm: false,
  stayCandidateOnRejection: false,
  removedLeaderSkipsReadQuorum: true,
  manualElections: false,
  rulesOff: [],
  release: '3.7',
  debugLines: false,
  reportsPanics: false,
}
