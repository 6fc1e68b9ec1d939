/** What an operator should know of data dirs before the next step. `dir`: a directory's name. */
export type DirWarning =
  /** The processes on these directories die, though their own release runs there. */
  | { readonly kind: 'dies'; readonly dirs: readonly string[] }
  /** The db is ahead of the log: writes up to entry `index` of it change nothing. */
  | { readonly kind: 'db-kept'; readonly index: number }
  /** Members that have lost entries of their log, though the others may have them: with them, the others can lose what was answered, or die. */
  | { readonly kind: 'log-cut'; readonly dirs: readonly string[] }
  /** So many of the voters are here: too few to elect a leader. */
  | { readonly kind: 'no-quorum'; readonly here: number; readonly voters: number }
  /** The directories are of several clusters. */
  | { readonly kind: 'other-cluster'; readonly clusters: readonly DirsOfCluster[] }
  /** Several directories are of one and the same member. */
  | { readonly kind: 'same-member'; readonly dirs: readonly string[] }
  /** The directory's member is none any more. */
  | { readonly kind: 'removed'; readonly dir: string }
  /** Who votes, by the db and by the log. */
  | {
      readonly kind: 'voters-differ'
      readonly dir: string
      readonly db: readonly string[]
      readonly log: readonly string[]
    }
  /**
   * The db has forgotten that these members vote, or that they were removed: known damage of 3.5.1 to 3.5.25. From 3.6 on a start goes by
   * the db.
   */
  | {
      readonly kind: 'old-members'
      readonly dir: string
      readonly learners: readonly string[]
      readonly removed: readonly string[]
    }
  /** Two key spaces of one revision are not the same. */
  | { readonly kind: 'hashes-differ'; readonly dirs: readonly string[] }
  /** The alarm stands that refuses writes. */
  | { readonly kind: 'no-space' }
  /** 3.7 dies of `entry`, which is passed over once 3.6 has written a snapshot. */
  | { readonly kind: 'snapshot-before-3.7'; readonly entry: number }

export interface DirsOfCluster {
  readonly cluster: string
  readonly dirs: readonly string[]
}
