/**
 * The raft library variant that determines log wording, entry sizes and ReadIndex confirmation: '3.4' for etcd 3.4 to
 * 3.6, or '3.7' for raft 3.7.0, the reference for the transcript tests. All other behavior is the same.
 */
export type RaftRelease = '3.4' | '3.7'
