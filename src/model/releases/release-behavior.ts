import type { ETCD_BUGS } from './bugs.ts'
import type { LOW_SEVERITY_BUGS } from './low-severity-bugs.ts'
import type { MinorVersion, EtcdRelease } from './release-name.ts'

export type BugName = keyof typeof ETCD_BUGS | keyof typeof LOW_SEVERITY_BUGS

/** Authentication behavior that differs between etcd releases. */
export interface ReleaseAuthBehavior {
  /**
   * Whether the member that receives a new password hashes it. Otherwise the plaintext goes into the log and each
   * member hashes it.
   */
  readonly hashesBeforeProposal: boolean
  /** Whether MoveLeader requires root, even in patch releases that skip other auth checks. */
  readonly moveLeaderNeedsRoot: boolean
  /** Whether the maintenance API converts auth store errors to the API's own error messages. */
  readonly translatesAuthErrors: boolean
  /** Whether reading the root role reports its permission on all keys. */
  readonly reportsRootPermissions: boolean
  /** Whether any user may query the auth status. */
  readonly authStatusIsPublic: boolean
}

/** The behavior of one etcd release. The engine checks these flags or a specific bug, never the version number. */
export interface ReleaseBehavior extends MinorVersionBehavior {
  readonly release: EtcdRelease
  /** The version string that the server reports. */
  readonly version: string
  /** Returns whether this release has the given bug. */
  has(bug: BugName): boolean
}

/** The behavior shared by all patch releases of one minor version. */
export interface MinorVersionBehavior {
  readonly minor: MinorVersion
  /** The default values of `--pre-vote` and `--snapshot-count`. */
  readonly defaults: { readonly preVote: boolean; readonly snapshotCount: number }
  /**
   * The panic message for each kind of log entry that the release does not support, or null if it supports that kind.
   */
  readonly panicsOn: {
    /** For v2 API requests, other than those that older releases use for membership. */
    readonly otherV2: string | null
    /** For the v3 requests that newer releases use for membership. */
    readonly newerRequests: string | null
  }
  /** Whether the release ignores the v2 requests that older releases use for membership. */
  readonly dropsV2Puts: boolean
  /**
   * Where membership and the cluster version are stored. With `v2-store`, changes are v2 PUT entries, and startup reads
   * the newest `.snap` file plus the log after it. With `backend`, changes are v3 requests, and startup reads the `db`
   * file.
   */
  readonly members: 'v2-store' | 'backend'
  /**
   * The number of applied entries after which the in-memory log is compacted. If null, it is compacted only with an
   * on-disk snapshot.
   */
  readonly memorySnapshotCount: number | null
  /** Whether the backend also stores the term of the last applied entry and the Raft configuration. */
  readonly backendKeepsRaft: boolean
  /** Whether the backend records its storage version, once the whole cluster runs a release that supports this. */
  readonly recordsStorageVersion: boolean
  /**
   * Whether startup uses the snapshot and log to repair promotions that an older release did not write to the backend.
   */
  readonly repairsPromotions: boolean
  /** Whether startup loads the newest `.snap` file. Otherwise it uses the last snapshot record in the WAL. */
  readonly readsSnapFiles: boolean
  /** Whether a server refuses to start during a downgrade unless it runs the target release. */
  readonly checksDowngradeTarget: boolean
  /** Whether WAL snapshot records include the Raft configuration. */
  readonly walKeepsConfState: boolean
  /** Whether a watch on a learner ends with an error. Older clients silently reopen it forever. */
  readonly learnerEndsWatch: boolean
  /** Whether alarm responses have a header, like all other responses. */
  readonly alarmsHaveHeader: boolean
  /** Whether keys-only reads include lease IDs. Otherwise they are served from the index, which has none. */
  readonly keysOnlyHasLeases: boolean
  /** Whether the member list can be read linearizably on request. */
  readonly hasLinearizableMemberList: boolean
  /** Whether responses also report the quota, the downgrade status and the revision of a hash. */
  readonly hasExtendedStatus: boolean
  /** Whether the server keeps and reports the hashes computed during recent compactions. */
  readonly hashesCompactions: boolean
  /** The server's log format: plain text prefixed with the package name, or structured JSON. */
  readonly logs: 'plain' | 'json'
  /** Whether the CORRUPT alarm identifies the member whose data differs. */
  readonly identifiesCorruptMember: boolean
  /**
   * Whether a request that timed out on the server without being proposed fails with `DeadlineExceeded`, which the client
   * library retries, instead of `Unknown`.
   */
  readonly retriesUnproposed: boolean
  /** How etcdctl's gRPC library describes a connection that the server's exit has closed. */
  readonly connectionLostText: string
  readonly auth: ReleaseAuthBehavior
  /** The release whose format Raft's own log lines follow. */
  readonly raftLines: '3.4' | '3.7'
}
