/** The labels and texts by which tests read the page, both in a browser and in a component test. */
import type { DrawnMark } from '../../src/embed/api.d.ts'

/** The header's links. */
export type PageName = 'Playground' | 'Learn' | 'Teach'

/** `More` is the header's menu, `More actions` the action bar's, and `More views` the tabs'. */
export type MenuName = 'Share' | 'More' | 'More actions' | 'More views'

/** Matches the label of a menu's button, which may go on to name the chosen item. */
export function menuLabelPattern(menu: MenuName): RegExp {
  return new RegExp(`^${menu}($|:)`)
}

/** The status of a member as the page announces it, in the accessible name of its button. */
export interface DisplayedMemberStatus {
  readonly name: string
  readonly role: string
  readonly term: number
  readonly log: number
  readonly commit: number
}

const MEMBER_ROLE_PATTERN = '(leader|follower|candidate|pre-candidate|learner|down|removed|not started)'

/** Matches the English label of a member's button, or without a name that of any member from n1 to n9. */
export function memberLabelPattern(name = 'n\\d'): RegExp {
  return new RegExp(`^${name}, ${MEMBER_ROLE_PATTERN}`)
}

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

/** Returns the members that are in a role and not paused, highest term first. */
export function listMembersInRole(
  members: readonly DisplayedMemberStatus[],
  role: 'leader' | 'follower',
): readonly DisplayedMemberStatus[] {
  return members.filter((member) => member.role === role).toSorted((a, b) => b.term - a.term)
}

/** Returns the texts of the marks of one kind, one per line. */
export function joinMarkTexts(marks: readonly DrawnMark[], kind: string): string {
  return marks.flatMap((mark) => (mark.kind === kind ? (mark.text ?? '') : [])).join('\n')
}
