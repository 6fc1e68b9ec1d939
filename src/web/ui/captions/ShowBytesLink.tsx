import type { TraceEvent } from '../../../model/events/trace.ts'
import { useT } from '../kit/use-t.ts'
import { listRecentSubjects } from '../../../renderer/inside/subject.ts'
import { selectStorage } from '../../session/inside-member.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import type { AppState } from '../../session/store/app-state.ts'
import controls from '../kit/controls.module.css'
import { useStageControls } from '../stage/use-stage-controls.ts'
import styles from './CaptionBar.module.css'

/** In the inside view, opens Details at the bytes of the selection, or else of the caption's `event`. */
export function ShowBytesLink({ event }: { readonly event: TraceEvent | undefined }) {
  const t = useT('stage')
  const session = useSession()
  // The storage arrives after the view has opened. Until then, a click could not select a record.
  const hasStorage = useApp((state) => selectStorage(state) !== null)
  if (!useStageControls().hasDetails || !hasStorage) return null
  return (
    <button
      type="button"
      className={`${controls.link} ${styles.why}`}
      onClick={() => session.setView(findBytes(session.store.getState(), event))}
    >
      {t('showBytes')}
    </button>
  )
}

/** Returns the view that shows the bytes. Without a selection or a caption, they are those of the newest WAL record. */
function findBytes(state: AppState, event: TraceEvent | undefined): Parameters<Session['setView']>[0] {
  const { selection } = state.view
  const kind = selection?.kind
  const storage = selectStorage(state)
  if (storage === null) return { panel: 'disk' }
  const { member, wal, snapshot } = storage
  const openFile = (path: string, offset: number | null) =>
    ({ panel: 'disk', selection: { kind: 'file', member, path: `member/${path}`, offset } }) as const
  if (kind === 'key' || (selection?.kind === 'entry' && selection.revision !== undefined))
    return openFile('snap/db', null)
  if (kind === 'entry' || kind === 'file') return { panel: 'disk' }
  if (event?.kind.startsWith('snapshot-') === true && snapshot !== null)
    return openFile(`snap/${snapshot.name}`, null)
  const subject = event && listRecentSubjects(state.run.segments, event.at).find(({ at }) => at === event.at)
  const part = subject?.parts.at(-1)
  if (part === 'index' || part === 'db') return openFile('snap/db', null)
  if (event?.kind === 'wal-cut') return openFile(`wal/${wal.segments.at(-1)?.name}`, null)
  const records = wal.segments.flatMap(({ name, records: own }) => own.map((record) => ({ name, ...record })))
  const named = event !== undefined && 'index' in event ? event.index : null
  const record = records.findLast(({ index }) => index === named) ?? records.at(-1)
  if (record === undefined) return { panel: 'disk' }
  const { type, name, offset, index, term } = record
  return type === 'entry'
    ? { panel: 'disk', selection: { kind: 'entry', member, index, term } }
    : openFile(`wal/${name}`, offset)
}
