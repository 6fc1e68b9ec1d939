import type { BUGS } from './bugs.ts'
import type { LESSER_BUGS } from './lesser-bugs.ts'
import type { Minor, Release } from './release-name.ts'

export type BugName = keyof typeof BUGS | keyof typeof LESSER_BUGS

/** Where users are asked who they are. */
export interface AuthFacts {
  /** The member that is asked hashes a new password; else the password itself is in the log, and every member hashes it for itself. */
  readonly hashesWhereAsked: boolean
  /** Only root may move the leadership, also in the patches that answer everybody otherwise. */
  readonly guardsHandOver: boolean
  /** What maintenance refuses is said in the API's words, not in those of the users' store. */
  readonly translatesRefusals: boolean
  /** Of the role root it is told that it may do everything. */
  readonly tellsRootsKeys: boolean
  /** Everybody may ask whether it is on. */
  readonly tellsStatusToAll: boolean
}

/** What one release does otherwise than another. The engine asks for one of these facts or for a bug, never for a release's number. */
export interface ReleaseFacts extends MinorFacts {
  readonly release: Release
  /** What a server says of itself. */
  readonly version: string
  /** What it does wrong that other patches do right. */
  has(bug: BugName): boolean
}

/** What all patches of one minor have in common. */
export interface MinorFacts {
  readonly minor: Minor
  /** `--pre-vote` and `--snapshot-count` when nobody sets them. */
  readonly defaults: { readonly preVote: boolean; readonly snapshotCount: number }
  /** How a server dies of an entry that it does not know. null: it knows such entries. */
  readonly diesOf: {
    /** Requests of API v2, but for those by which older releases change the members. */
    readonly otherV2: string | null
    /** By which newer releases change the members. */
    readonly newerRequests: string | null
  }
  /** It passes over the requests of API v2 by which older releases change the members. */
  readonly dropsV2Puts: boolean
  /**
   * Where the members and the cluster's version are kept. In the v2 store: an entry that changes them is a PUT of API v2, and a
   * start reads them from the newest `.snap` and the log behind it. In the backend: the entry is a request of v3, and a start reads
   * them from the file `db`.
   */
  readonly members: 'v2-store' | 'backend'
  /** The log in memory is cut whenever so many entries were applied since the last time; null: only at a snapshot on disk. */
  readonly memorySnapshotCount: number | null
  /** The backend also keeps the term of the last applied entry and raft's configuration. */
  readonly backendKeepsRaft: boolean
  /** The backend says which release its layout is of, once the whole cluster runs one that does so. */
  readonly marksStorage: boolean
  /** A start makes up for promotions that an older release did not write into the backend, by the snapshot and the log. */
  readonly mendsPromotions: boolean
  /** A start loads the newest `.snap` file; without, it goes by the last record of a snapshot in the WAL. */
  readonly readsSnapFiles: boolean
  /** While a downgrade is enabled, a server of another release than its target does not start. */
  readonly checksDowngradeTarget: boolean
  /** The WAL's record of a snapshot has raft's configuration with it. */
  readonly walKeepsConfState: boolean
  /** A learner ends a watch with its reason; an older client opens it again and again, and says nothing. */
  readonly learnerEndsWatch: boolean
  /** What it answers about alarms has a header, as all other answers have. */
  readonly alarmsHaveHeader: boolean
  /** Keys that are read without their values come with their leases; else from the index, which knows none. */
  readonly keysOnlyHasLeases: boolean
  /** It asks a quorum for the list of members when the client wants it so. */
  readonly listsByQuorum: boolean
  /** It also tells its quota, whether a downgrade is under way, and of which revision a hash is. */
  readonly tellsMore: boolean
  /** It remembers the hashes of what the last compactions read, and tells them. */
  readonly hashesCompactions: boolean
  /** Its server's log: texts with the package in front of them, or messages with fields, as JSON. */
  readonly logs: 'plain' | 'json'
  /** The alarm CORRUPT says whose keys differ. */
  readonly namesCorrupt: boolean
  /** Its client's library asks again when a request ran out of the server's time without having been proposed. */
  readonly asksUnproposedAgain: boolean
  /** Its metrics call a request whose time ran out before a leader had it `DeadlineExceeded`; older ones say `Unknown`. */
  readonly countsDeadlines: boolean
  readonly auth: AuthFacts
  /** Whose form raft's own log lines have. */
  readonly raftLines: '3.4' | '3.7'
}
