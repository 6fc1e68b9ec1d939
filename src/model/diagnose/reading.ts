import { quorumOf } from '../../base/quorum.ts'
import type { SayingId } from './sayings.ts'

/** A member, as far as text tells of it. null: it does not say. */
export interface PastedMember {
  /** Hex, as etcd prints it. */
  readonly id: string | null
  /** The id of its cluster, in decimals. */
  readonly cluster: string | null
  readonly name: string | null
  /** As it was asked: `10.0.0.1:2379`. */
  readonly endpoint: string | null
  readonly peerUrls: readonly string[]
  readonly clientUrls: readonly string[]
  /** false: it did not answer, or is not started. */
  readonly answers: boolean | null
  readonly version: string | null
  readonly leads: boolean | null
  readonly learner: boolean
  readonly term: number | null
  /** The last entry of its log. */
  readonly index: number | null
  /** Bytes of its db, and the most that it may have. */
  readonly dbSize: number | null
  readonly quota: number | null
}

/** A line that is known, and how often it stands there. */
export interface PastedSaying {
  readonly id: SayingId
  /** As it was written, the first time. */
  readonly line: string
  readonly times: number
}

/** What somebody pasted, understood as far as it can be. */
export interface Pasted {
  readonly members: readonly PastedMember[]
  /** The most urgent first. */
  readonly sayings: readonly PastedSaying[]
}

/** What follows from the members alone. */
export interface PastedCluster {
  readonly voters: number
  readonly quorum: number
  /** Voters that answer. */
  readonly up: number
  readonly leader: PastedMember | null
  /** Those that still say so in an older term: a newer leader was elected, and they have not heard of it. */
  readonly deposed: readonly PastedMember[]
  /** The text says who leads, or that nobody does. */
  readonly knowsLeader: boolean
  /** It tells of one member alone, not how many there are. */
  readonly isOne: boolean
  /** How many entries a member is behind the one that is furthest; null where its log is not told. */
  readonly behind: readonly (number | null)[]
  /** Minor releases that run, oldest first: `3.5`. */
  readonly releases: readonly string[]
}

export function clusterOf({ members }: Pasted): PastedCluster {
  const voters = members.filter(({ learner }) => !learner)
  const furthest = Math.max(...members.map(({ index }) => index ?? 0))
  const leading = members.filter(({ leads }) => leads === true)
  // A member tells the term of the last entry that it applied: in that one somebody has led.
  const deposed = leading.filter(({ term, cluster }) =>
    members.some(
      (one) =>
        (one.cluster ?? cluster) === (cluster ?? one.cluster) && term !== null && term < (one.term ?? 0),
    ),
  )
  const releases = members.flatMap(({ version }) => /^\d+\.\d+/.exec(version ?? '')?.[0] ?? [])
  return {
    voters: voters.length,
    quorum: quorumOf(voters.length),
    up: voters.filter((one) => one.answers !== false && !deposed.includes(one)).length,
    leader: leading.find((one) => !deposed.includes(one)) ?? null,
    deposed,
    knowsLeader:
      leading.length > 0
        ? leading.length > deposed.length
        : members.every(({ answers, leads }) => answers === false || leads !== null),
    isOne: members.length === 1 && members.every(({ peerUrls }) => peerUrls.length === 0),
    behind: members.map(({ index }) => (index === null ? null : furthest - index)),
    releases: [...new Set(releases)].toSorted((a, b) => minor(a) - minor(b)),
  }
}

/** What a member is called: its name, else where it was asked, else its id. */
export function calledOf({ name, endpoint, id, peerUrls }: PastedMember): string {
  return name ?? endpoint ?? peerUrls[0] ?? id ?? '?'
}

function minor(release: string): number {
  return Number(release.split('.')[1])
}
