import type { TraceEvent } from '../../../model/events/trace.ts'
import { termAtIndex } from '../../../model/frames/world.ts'
import { WORKLOAD_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { AppState } from '../../session/store/app-state.ts'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import styles from './CaptionBar.module.css'
import { followWrite } from '../../session/player/followed-write.ts'

/** Offers to follow the selected entry, or else the write that the captioned event is about. Renders nothing if there is none. */
export function FollowWriteLink({ event }: { readonly event: TraceEvent | null }) {
  const t = useT('why')
  const session = useSession()
  const request = useApp((state) => selectWriteRequest(state, event))
  if (request === null) return null
  return (
    <button
      type="button"
      className={`${controls.link} ${styles.why}`}
      onClick={() => void followWrite(session, request)}
    >
      {t('follow')}
    </button>
  )
}

const WRITES: ReadonlySet<string> = new Set(['put', 'del', 'delete', 'txn'])
/** The number of entries up to a captioned one among which the user's write is looked for. */
const MAX_BATCH = 4

/** Returns the number of the request to offer for following, or null. Only the playground lets the user seek freely. */
function selectWriteRequest({ view, run, moment, route }: AppState, event: TraceEvent | null): number | null {
  if (view.embed?.playground !== undefined) return null
  if (route.page !== 'playground' || view.embed?.lock === 'seek' || view.embed?.lock === 'all') return null
  const requestAt = (index: number, term: number) => {
    const entry = run.entries.get(entryIndexTermKey(index, term))
    return entry !== undefined && WRITES.has(entry.kind) ? entry.asked : undefined
  }
  const { selection } = view
  if (selection?.kind === 'entry') return requestAt(selection.index, selection.term)?.request ?? null
  if (event?.kind === 'client-sent' || event?.kind === 'client-done')
    return event.client !== WORKLOAD_CLIENT_NAME && WRITES.has(event.what.verb) ? event.request : null
  const last = event === null ? null : lastEntryOf(event)
  const member = moment?.world.members.find(({ name }) => name === last?.member)
  if (last === null || member === undefined) return null
  for (let index = last.index; index > last.index - (event?.kind === 'applied' ? 1 : MAX_BATCH); index--) {
    const asked = requestAt(index, termAtIndex(member, index))
    if (asked !== undefined && asked.client !== WORKLOAD_CLIENT_NAME) return asked.request
  }
  return null
}

function lastEntryOf(event: TraceEvent): { readonly member: string; readonly index: number } | null {
  switch (event.kind) {
    case 'appended':
    case 'written':
      return { member: event.member, index: event.last }
    case 'synced':
      return { member: event.member, index: event.durable }
    case 'committed':
      return { member: event.member, index: event.to }
    case 'applied':
    case 'db-committed':
      return event
    default:
      return null
  }
}
