/** Plain-language description of each invariant, keyed by the name of its checker. */
export const INVARIANT_DESCRIPTIONS: Readonly<Record<string, string>> = {
  'election-safety': 'a term has one leader at most',
  'leader-append-only': 'a leader strikes nothing from its own log',
  'log-matching': 'where two logs have the same entry, all before it is the same',
  'leader-completeness': 'what was committed is in the log of every later leader',
  'state-machine-safety': 'all members apply the same entry at the same place',
  'durability-of-acknowledged-writes': 'a write that was answered is never lost',
  linearizability: 'no client is told something older than what was told before it asked',
  'revision-monotonicity': 'revisions only rise',
  'members-agree': 'members at the same revision hold the same data',
  'watch-delivery': 'a watch tells every change once, in order, and nothing older',
  'lease-ttl': 'a lease that is renewed in time stays',
  'prompt-commit': 'what a majority has stored is committed soon',
  'check-quorum': 'a leader that too few answer stops leading',
  'pre-vote': 'nobody begins a term while a majority hears a leader',
  'strict-reconfig-check': 'no change of members takes the majority from a cluster',
  'no-fatal-exit': 'no process dies as long as its disk keeps what it was told',
}
