/** Plain-language description of each invariant, keyed by the name of its checker. */
export const INVARIANT_DESCRIPTIONS: Readonly<Record<string, string>> = {
  'election-safety': 'a term has at most one leader',
  'leader-append-only': 'a leader never truncates its own log',
  'log-matching': 'if two logs share an entry, all earlier entries match',
  'leader-completeness': 'every committed entry is in the log of every later leader',
  'state-machine-safety': 'all members apply the same entry at the same index',
  'durability-of-acknowledged-writes': 'an acknowledged write is never lost',
  linearizability: 'no response is older than one returned before the request was sent',
  'revision-monotonicity': 'revisions only increase',
  'members-agree': 'members at the same revision hold the same data',
  'watch-delivery': 'a watch delivers every change once, in order, and nothing older',
  'lease-ttl': 'a lease that is renewed in time does not expire',
  'prompt-commit': 'an entry stored on a majority is committed promptly',
  'check-quorum': 'a leader without a majority steps down',
  'pre-vote': 'no member starts a term while a majority hears a leader',
  'strict-reconfig-check': 'no membership change costs the cluster its majority',
  'no-fatal-exit': 'no process exits as long as its disk keeps what was written',
}
