import type { Name } from '../name.ts'

/** A query for the status of all members. */
export interface MemberStatusQuery {
  readonly about: 'members'
}

/** The status of every member, in member order. */
export interface MemberStatusList {
  readonly members: readonly MemberStatusView[]
}

export interface MemberStatusView {
  readonly name: Name
  /** The client URLs that the member published. Empty before its first start. */
  readonly clientURLs: readonly string[]
  /** The member's response to `endpoint status`, with sizes in bytes. Null if it does not respond. */
  readonly status: {
    readonly version: string
    readonly dbSize: number
    readonly raftTerm: number
    readonly errors: readonly string[]
  } | null
}
