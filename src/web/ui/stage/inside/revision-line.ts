import { samplePair } from '../../../../model/input/example-words.ts'
import { USER_CLIENT_NAME } from '../../../../model/input/client-name.ts'
import { isPastRead } from '../../../../model/input/client-request.ts'
import type { RevisionsView } from '../../../../model/frames/revisions.ts'
import { isKeyComplete } from '../../../../model/frames/storage.ts'
import { clamp } from '../../../../renderer/graphics/geometry.ts'
import type { RevisionLine } from '../../../../renderer/shared/input.ts'
import { selectChosenKey } from '../../../session/chosen-key.ts'
import { selectStorage } from '../../../session/inside-member.ts'
import { listRequests } from '../../../session/sample-requests.ts'
import type { Session } from '../../../session/session.ts'
import type { AppState } from '../../../session/store/app-state.ts'
import { playAction } from '../../shared/session-actions.ts'

type LineKind = RevisionLine['kind']

/** The number of the newest rows among which the most written key is read by default. */
const RECENT_ROWS = 6

/** Returns the revisions that a line can take. The read line can take compacted ones too, where the read fails. */
export function getLineRange(kind: LineKind, { compacted, revision }: RevisionsView) {
  const min = kind === 'read' ? 1 : compacted + 1
  return { min, max: Math.max(min, revision) }
}

/** Returns the latest read of the past if its revision has been compacted, so that it would fail now. */
function selectCompactedRead(
  state: AppState,
): { readonly key: string; readonly revision: number } | undefined {
  const read = listRequests(state).findLast(isPastRead)
  return read && read.revision < (selectStorage(state)?.revisions?.compacted ?? 0) ? read : undefined
}

/** Returns the key to read: the selected one, the line's, a compacted read's, or else the one with the most recent history. */
export function selectKeyToRead(state: AppState): string {
  const { line } = state.view
  const rows = selectStorage(state)?.revisions?.rows ?? []
  const recent = rows.filter(({ key }) => isKeyComplete(key)).slice(-RECENT_ROWS)
  const count = (key: string): number => recent.filter((row) => row.key === key).length
  const busiest = recent.toSorted((a, b) => count(b.key) - count(a.key))[0]?.key
  const earlier = line?.kind === 'read' ? line : selectCompactedRead(state)
  return selectChosenKey(state) ?? earlier?.key ?? busiest ?? samplePair(0).key
}

/** Puts a line at a revision, or as near to it as it can go. This only previews the read or the compaction. */
export function moveRevisionLine(session: Session, kind: LineKind, wanted: number): void {
  const state = session.store.getState()
  const { line } = state.view
  const history = selectStorage(state)?.revisions
  if (history == null) return
  const { min, max } = getLineRange(kind, history)
  const revision = clamp(wanted, min, max)
  if (line?.kind === kind && line.revision === revision) return
  const place = { revision, cursor: line?.cursor }
  session.setView({
    line: kind === 'read' ? { kind, key: selectKeyToRead(state), ...place } : { kind, ...place },
  })
}

/** Puts a line where it shows something: on a read that a compaction has broken, or else at or just before a key's last change. */
export function startRevisionLine(session: Session, kind: LineKind): void {
  const state = session.store.getState()
  const { rows = [], compacted = 0 } = selectStorage(state)?.revisions ?? {}
  const last = rows.findLast(({ key }) => key === selectKeyToRead(state)) ?? rows.at(-1)
  const read = kind === 'read' ? selectCompactedRead(state) : undefined
  const revision = read?.revision ?? (last && Math.max(compacted, last.main - Number(kind === 'read')))
  if (revision !== undefined) moveRevisionLine(session, kind, revision)
}

/** Sends the read or the compaction that a line stands for, and plays it. */
export function sendRevisionLine(session: Session, line: RevisionLine): void {
  const state = session.store.getState()
  const { view, moment } = state
  const member = moment?.world.members.find(({ name }) => name === view.stage.member)
  if (member === undefined) return
  const request =
    line.kind === 'read'
      ? ({ verb: 'get', key: selectKeyToRead(state), revision: line.revision, serializable: true } as const)
      : ({ verb: 'compaction', revision: line.revision, physical: false } as const)
  // A learner serves reads, but rejects a compaction.
  const to =
    (line.kind === 'compact' && member.isLearner ? moment?.world.cluster.leader : null) ?? member.name
  playAction(session, async () => {
    await session.act({ kind: 'client', client: USER_CLIENT_NAME, request, to: [to] })
    session.setView({ line: null })
  })
}
