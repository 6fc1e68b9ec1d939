/** A problem in imported data dirs that an operator should know about before recovery. `dir` is a directory name. */
export type DataDirWarning =
  /** etcd exits with a fatal error on these directories, even with the release that wrote them. */
  | { readonly kind: 'dies'; readonly dirs: readonly string[] }
  /** The db is ahead of the log, so writes up to entry `index` have no effect. */
  | { readonly kind: 'db-kept'; readonly index: number }
  /**
   * These members lost log entries that others may still have. Starting them can lose acknowledged writes or crash the
   * others.
   */
  | { readonly kind: 'log-cut'; readonly dirs: readonly string[] }
  /** The last WAL record is torn and longer than the rest of its file, which only 3.5.5 and 3.5.6 cannot repair. */
  | { readonly kind: 'torn-record'; readonly dirs: readonly string[] }
  /** Only `here` of the voters' data dirs are present, too few to elect a leader. */
  | { readonly kind: 'no-quorum'; readonly here: number; readonly voters: number }
  /** The directories belong to different clusters. */
  | { readonly kind: 'other-cluster'; readonly clusters: readonly DataDirsOfCluster[] }
  /** Several directories belong to the same member. */
  | { readonly kind: 'same-member'; readonly dirs: readonly string[] }
  /** The directory belongs to a member that was removed from the cluster. */
  | { readonly kind: 'removed'; readonly dir: string }
  /** The db and the log disagree on the set of voters. */
  | {
      readonly kind: 'voters-differ'
      readonly dir: string
      readonly db: readonly string[]
      readonly log: readonly string[]
    }
  /**
   * The db does not record that these members were promoted or removed, a known corruption in 3.5.1 to 3.5.25. From 3.6
   * on, etcd reads membership from the db at startup.
   */
  | {
      readonly kind: 'old-members'
      readonly dir: string
      readonly learners: readonly string[]
      readonly removed: readonly string[]
    }
  /** Two members have different key-value hashes at the same revision. */
  | { readonly kind: 'hashes-differ'; readonly dirs: readonly string[] }
  /** The NOSPACE alarm is active, so writes are rejected. */
  | { readonly kind: 'no-space' }
  /** etcd 3.7 crashes on `entry`. It skips that entry once 3.6 has written a snapshot. */
  | { readonly kind: 'snapshot-before-3.7'; readonly entry: number }

interface DataDirsOfCluster {
  readonly cluster: string
  readonly dirs: readonly string[]
}
