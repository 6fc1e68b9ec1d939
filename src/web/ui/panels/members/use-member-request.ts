import { useApp, useSession } from '../../../session/session-context.tsx'
import { USER_CLIENT_NAME } from '../../../../model/input/client-name.ts'
import type { MembershipRequest } from '../../../../model/input/client-request.ts'

/**
 * Returns a function that sends a membership request from the user to the leader, or else to another running member.
 */
export function useSendMembershipRequest(): (request: MembershipRequest) => void {
  const session = useSession()
  const to = useApp(({ moment }) => {
    return moment?.world.cluster.contactMember ?? moment?.world.members[0]?.name ?? null
  })
  return (request) => {
    if (to !== null) void session.act({ kind: 'client', client: USER_CLIENT_NAME, request, to: [to] })
  }
}

/** Moves the focus to a member's row. Used by buttons that disappear once they are clicked. */
export function focusMemberRow(name: string): void {
  document.getElementById(memberRowId(name))?.focus()
}

export function memberRowId(name: string): string {
  return `member-row-${name}`
}
