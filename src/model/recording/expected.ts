import { ok, refuse, type Result } from '../../base/result.ts'
import type { Name } from '../input/input.ts'

/** The page and the engine behind it; a link says which one wrote it. */
export const ETCDSCOPE_VERSION = '0.1.0'

/**
 * What a link's moment showed when it was made: who led, in which term, and the last index that anybody knew to be committed. A later
 * version may play the same recording otherwise, and then notices.
 */
export interface Expected {
  readonly leader: Name | null
  readonly term: number
  readonly commit: number
}

interface Seen {
  readonly cluster: { readonly leader: Name | null; readonly term: number }
  readonly members: readonly { readonly commit: number }[]
}

export function expectedOf({ cluster, members }: Seen): Expected {
  const { leader, term } = cluster
  return { leader, term, commit: Math.max(0, ...members.map(({ commit }) => commit)) }
}

export function isAsExpected(one: Expected, other: Expected): boolean {
  return one.leader === other.leader && one.term === other.term && one.commit === other.commit
}

/** `n4,2,15`; `-,3,15` while nobody led. */
export function printExpected({ leader, term, commit }: Expected): string {
  return [leader ?? '-', term, commit].join()
}

export function parseExpected(text: string): Result<Expected> {
  const match = /^([\w.-]{1,64}),(\d{1,15}),(\d{1,15})$/.exec(text)
  if (match === null) return refuse('it is a name, a term and an index, like n4,2,15')
  const [, leader = '', term, commit] = match
  return ok({ leader: leader === '-' ? null : leader, term: Number(term), commit: Number(commit) })
}

/** In English. */
export function expectedText({ leader, term, commit }: Expected): string {
  return `${leader === null ? 'nobody led' : `${leader} led`} in term ${term}, with entries up to ${commit} committed`
}
