/**
 * Whose log lines a node prints, as whose entries it weighs its own, and how it confirms reads: a server's of etcd 3.4 to 3.6, or those
 * of the raft library 3.7.0, which judges the transcripts. All other rules are the library's in both.
 */
export type RaftRelease = '3.4' | '3.7'
