import { quorumSize } from '../../base/quorum.ts'
import type { KnownErrorId } from './known-errors.ts'

/** The state of one member according to the pasted text. A null field means that the text does not say. */
export interface DiagnosedMember {
  /** The member ID in hex, as etcd prints it. */
  readonly id: string | null
  /** The ID of the member's cluster, in decimal. */
  readonly cluster: string | null
  readonly name: string | null
  /** The endpoint that was queried, such as `10.0.0.1:2379`. */
  readonly endpoint: string | null
  readonly peerUrls: readonly string[]
  readonly clientUrls: readonly string[]
  /** False if the member did not respond or has not started. */
  readonly responds: boolean | null
  readonly version: string | null
  readonly leads: boolean | null
  readonly learner: boolean
  readonly term: number | null
  /** The member's Raft index. */
  readonly index: number | null
  /** The db size in bytes; `quota` is its limit. */
  readonly dbSize: number | null
  readonly quota: number | null
}

/** A known error found in the pasted text, with its number of occurrences. */
export interface KnownErrorMatch {
  readonly id: KnownErrorId
  /** The first line that matched. */
  readonly line: string
  readonly times: number
}

/** The members and known errors recognized in text that the user pasted. */
export interface PastedTextDiagnosis {
  readonly members: readonly DiagnosedMember[]
  /** The known errors found, most urgent first. */
  readonly knownErrors: readonly KnownErrorMatch[]
  /** The patch releases that server logs name. */
  readonly loggedVersions: readonly string[]
}

/** The cluster's health, derived from the reported members alone. */
export interface DiagnosedClusterHealth {
  readonly voters: number
  readonly quorum: number
  /** The number of voters that respond. */
  readonly up: number
  readonly leader: DiagnosedMember | null
  /** Stale leaders: members that report being leader in an older term and have not heard of the newer one. */
  readonly deposed: readonly DiagnosedMember[]
  /** Whether the text shows which member is leader, or that there is none. */
  readonly knowsLeader: boolean
  /** Whether the text covers a single member and does not show the cluster size. */
  readonly isSingleMemberReport: boolean
  /** For each member, how many entries it lags behind the most advanced one. Null if its index is unknown. */
  readonly behind: readonly (number | null)[]
  /** The minor releases in use, oldest first, such as `3.5`. */
  readonly releases: readonly string[]
}

export function summarizeDiagnosedCluster({ members }: PastedTextDiagnosis): DiagnosedClusterHealth {
  const voters = members.filter(({ learner }) => !learner)
  const furthest = Math.max(...members.map(({ index }) => index ?? 0))
  const leading = members.filter(({ leads }) => leads === true)
  // A member reports the term of its last applied entry, which proves that this term had a leader.
  const deposed = leading.filter(({ term, cluster }) =>
    members.some(
      (one) =>
        (one.cluster ?? cluster) === (cluster ?? one.cluster) && term !== null && term < (one.term ?? 0),
    ),
  )
  const releases = members.flatMap(({ version }) => /^\d+\.\d+/.exec(version ?? '')?.[0] ?? [])
  return {
    voters: voters.length,
    quorum: quorumSize(voters.length),
    up: voters.filter((one) => one.responds !== false && !deposed.includes(one)).length,
    leader: leading.find((one) => !deposed.includes(one)) ?? null,
    deposed,
    knowsLeader:
      leading.length > 0
        ? leading.length > deposed.length
        : members.every(({ responds, leads }) => responds === false || leads !== null),
    isSingleMemberReport: members.length === 1 && members.every(({ peerUrls }) => peerUrls.length === 0),
    behind: members.map(({ index }) => (index === null ? null : furthest - index)),
    releases: [...new Set(releases)].toSorted((a, b) => minor(a) - minor(b)),
  }
}

/** Returns a display name for a member: its name, or else its endpoint, peer URL or ID. */
export function diagnosedMemberName({ name, endpoint, id, peerUrls }: DiagnosedMember): string {
  return name ?? endpoint ?? peerUrls[0] ?? id ?? '?'
}

function minor(release: string): number {
  return Number(release.split('.')[1])
}
