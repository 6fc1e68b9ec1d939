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
}

interface FingerprintSource {
  readonly cluster: { readonly leader: Name | null; readonly term: number }
  readonly members: readonly { readonly commit: number }[]
}

export function computeLinkFingerprint({ cluster, members }: FingerprintSource): ShareLinkFingerprint {
  const { leader, term } = cluster
  return { leader, term, commit: Math.max(0, ...members.map(({ commit }) => commit)) }
}

export function isSameLinkFingerprint(one: ShareLinkFingerprint, other: ShareLinkFingerprint): boolean {
  return one.leader === other.leader && one.term === other.term && one.commit === other.commit
}

/** Formats a fingerprint for a URL: `n4,2,15`, or `-,3,15` if there was no leader. */
export function formatLinkFingerprint({ leader, term, commit }: ShareLinkFingerprint): string {
  return [leader ?? '-', term, commit].join()
}

export function parseLinkFingerprint(text: string): Result<ShareLinkFingerprint> {
  const match = /^([\w.-]{1,64}),(\d{1,15}),(\d{1,15})$/.exec(text)
  if (match === null) return err('expected a name, a term and an index, like n4,2,15')
  const [, leader = '', term, commit] = match
  return ok({ leader: leader === '-' ? null : leader, term: Number(term), commit: Number(commit) })
}

/** Describes a link fingerprint in English. */
export function describeLinkFingerprint({ leader, term, commit }: ShareLinkFingerprint): string {
  return `${leader === null ? 'there was no leader' : `${leader} led`} in term ${term}, with entries up to ${commit} committed`
}
