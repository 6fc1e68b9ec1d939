/** The status of a member as the page announces it, in the accessible name of its button. */
export interface DisplayedMemberStatus {
  readonly name: string
  readonly role: string
  readonly term: number
  readonly log: number
  readonly commit: number
}

export const MEMBER_ROLE_PATTERN =
  '(leader|follower|candidate|pre-candidate|learner|down|removed|not started)'

/** Parses an English label. A number that it lacks is NaN. */
export function parseMemberStatus(label: string): DisplayedMemberStatus {
  return {
    name: label.slice(0, label.indexOf(',')),
    role: new RegExp(`${MEMBER_ROLE_PATTERN}(, paused)?`).exec(label)?.[0] ?? '',
    term: Number(/term (\d+)/.exec(label)?.[1]),
    log: Number(/log to (\d+)/.exec(label)?.[1]),
    commit: Number(/commit (\d+)/.exec(label)?.[1]),
  }
}
