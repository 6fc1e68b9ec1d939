import type { Name } from '../../input/input.ts'

/** Of all members. */
export interface MembersQuestion {
  readonly about: 'members'
}

/** In member order. */
export interface MembersView {
  readonly members: readonly MemberStatusView[]
}

export interface MemberStatusView {
  readonly name: Name
  /** As it published them; none before its first process. */
  readonly clientURLs: readonly string[]
  /** What it answers to `endpoint status`; null when nobody answers. Sizes are bytes. */
  readonly status: {
    readonly version: string
    readonly dbSize: number
    readonly raftTerm: number
    readonly errors: readonly string[]
  } | null
}
