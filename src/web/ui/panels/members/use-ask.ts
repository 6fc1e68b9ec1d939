import { useApp, useSession } from '../../../session/session-context.tsx'
import { READER } from '../../../../model/input/client-name.ts'
import type { MemberRequest } from '../../../../model/input/client-request.ts'

/** Lets the reader ask the leader, or whoever runs, for a change of the members. */
export function useAsk(): (request: MemberRequest) => void {
  const session = useSession()
  const to = useApp(({ moment }) => {
    return moment?.world.cluster.asked ?? moment?.world.members[0]?.name ?? null
  })
  return (request) => {
    if (to !== null) void session.act({ kind: 'client', client: READER, request, to: [to] })
  }
}

/** Whether the address keeps the reader from acting. */
export function useLocked(): boolean {
  return useApp(({ view }) => view.embed?.lock === 'act' || view.embed?.lock === 'all')
}

/** A button that goes with what it did hands the focus to its member's row. */
export function focusRow(name: string): void {
  document.getElementById(rowId(name))?.focus()
}

export function rowId(name: string): string {
  return `member-row-${name}`
}
