import { ok, err, type Result } from '../../base/result.ts'
import type { Name } from '../name.ts'

/**
 * A summary of the state at a link's position when it was created: leader, term and highest commit index. A later
 * version compares it to detect that the recording now plays differently.
 */
export interface ShareLinkFingerprint {
  readonly leader: Name | null
  readonly term: number
  readonly commit: number
  /**
   * Set if the link's exercise had been solved by then. Anyone can write this, so it earns nothing: it only keeps a
   * grader from failing a run that no longer reaches the goal.
   */
  readonly wasSolved?: true
}

interface FingerprintSource {
  readonly cluster: { readonly leader: Name | null; readonly term: number }
  readonly members: readonly { readonly commit: number }[]
}

export function computeLinkFingerprint({ cluster, members }: FingerprintSource): ShareLinkFingerprint {
  const { leader, term } = cluster
  return { leader, term, commit: Math.max(0, ...members.map(({ commit }) => commit)) }
}

/** Compares the clusters' states. Only a grader can verify `wasSolved`. */
export function isSameLinkFingerprint(one: ShareLinkFingerprint, other: ShareLinkFingerprint): boolean {
  return one.leader === other.leader && one.term === other.term && one.commit === other.commit
}

/** Formats a fingerprint for a URL: `n4,2,15`, `-,3,15` if there was no leader, or `n4,2,15,solved`. */
export function formatLinkFingerprint({ leader, term, commit, wasSolved }: ShareLinkFingerprint): string {
  return [leader ?? '-', term, commit, ...(wasSolved ? ['solved'] : [])].join()
}

export function parseLinkFingerprint(text: string): Result<ShareLinkFingerprint> {
  const match = /^([\w.-]{1,64}),(\d{1,15}),(\d{1,15})(,solved)?$/.exec(text)
  if (match === null) return err('expected a name, a term and an index, like n4,2,15')
  const [, leader = '', term, commit, solved] = match
  return ok({
    leader: leader === '-' ? null : leader,
    term: Number(term),
    commit: Number(commit),
    ...(solved !== undefined && { wasSolved: true }),
  })
}

/** Describes a link fingerprint in English. */
export function describeLinkFingerprint({ leader, term, commit }: ShareLinkFingerprint): string {
  return `${leader === null ? 'there was no leader' : `${leader} led`} in term ${term}, with entries up to ${commit} committed`
}
