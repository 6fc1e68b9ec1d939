import { useMemo } from 'react'

import { fromBinaryString, toBinaryString } from '../../../base/binary-string.ts'
import { decodeUtf8, encodeUtf8 } from '../../../base/bytes.ts'
import type { StorageView } from '../../../model/protocol/view/storage.ts'
import { comparePos } from '../../../model/position.ts'
import { distance, nearestPointInBox, type Point } from '../../renderer/geometry.ts'
import type { InsideOptions, RevisionLine } from '../../renderer/input.ts'
import type { DrawnItem, WalRecordPlace } from '../../renderer/mark.ts'
import { getStoryInsideView } from '../../../model/story/side-view.ts'
import { selectInsideMember } from '../../session/inside-member.ts'
import { getStoryCaptionAt } from '../../session/machines/story-state.ts'
import { useApp, useStorySelector } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import type { AppSelection, AppState } from '../../session/store/app-state.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { playAction } from './use-tool.ts'

const WAL_DIR = 'member/wal/'

/** Returns the renderer's options for the inside view, or undefined in the cluster view. */
export function useInsideOptions(): InsideOptions | undefined {
  // While a story moves to a step, the member that it opens may not exist yet.
  const member = useApp((state) => (state.view.inside === null ? null : selectInsideMember(state)))
  const [focus, half, line, selection] = useApp(
    ({ view }) => [view.focus, view.half, view.line, view.selection] as const,
  )
  const entry = selection?.kind === 'entry' ? selection.index : null
  const step = useStorySelector((now) =>
    now.matches('diverged') ? undefined : getStoryCaptionAt(now.context.story, now.context)?.sideView,
  )
  const storyKey = (step && getStoryInsideView(step))?.key ?? null
  const key = line?.kind === 'read' ? line.key : (selectedKeyText(selection) ?? storyKey)
  const record = useMemo(() => selectedWalRecord(selection), [selection])
  return useMemo(
    () => (member === null ? undefined : { member, half, focus, line, entry, key, record }),
    [member, half, focus, line, entry, key, record],
  )
}

/** Returns the place of the selected WAL record, or undefined if none is selected. */
export function selectedWalRecord(selection: AppSelection | null): WalRecordPlace | undefined {
  if (selection?.kind !== 'file' || selection.offset === null || !selection.path.startsWith(WAL_DIR))
    return undefined
  return { segment: selection.path.slice(WAL_DIR.length), offset: selection.offset }
}

/** Returns the selected key as the inside view writes it. The selection holds its bytes. */
export function selectedKeyText(selection: AppSelection | null): string | null {
  return selection?.kind === 'key' ? decodeUtf8(fromBinaryString(selection.key)) : null
}

/** Returns the opened member's storage at the displayed moment, or null if it has not arrived yet. */
export function selectStorage({ run, moment, view }: AppState): StorageView | null {
  const storage = moment && run.storage.findLast(({ pos }) => comparePos(pos, moment.pos) <= 0)?.view
  return storage?.member === view.inside ? storage : null
}

/** Returns what a click on a drawn item selects, or null if it selects nothing. */
export function selectionOf({
  kind,
  member = '',
  entry,
  revision,
  record,
  text = '',
}: DrawnItem): AppSelection | null {
  if (record !== undefined)
    return { kind: 'file', member, path: WAL_DIR + record.segment, offset: record.offset }
  if (entry !== undefined)
    return { kind: 'entry', member, ...entry, ...(revision !== undefined && { revision }) }
  if (kind === 'wal-segment') return { kind: 'file', member, path: WAL_DIR + text, offset: null }
  return kind === 'key' ? { kind: 'key', key: toBinaryString(encodeUtf8(text)) } : null
}

/** Finds the topmost entry, record, revision, key or segment at a point of the inside view. */
export function hitTestInside(point: Point, items: readonly DrawnItem[]): AppSelection | null {
  const hits = items.filter(({ box }) => distance(point, nearestPointInBox(box, point)) < 3)
  return hits.map(selectionOf).findLast((selection) => selection !== null) ?? null
}

/**
 * Lets the user place the read line or the compaction line. A read is of the selected key, or else of the one with the most
 * recent history. The line starts where it shows something: before that key's last change. Does nothing without revisions.
 */
export function startRevisionLine(session: Session, kind: RevisionLine['kind']): void {
  const state = session.store.getState()
  const { rows = [], compacted = 0 } = selectStorage(state)?.db ?? {}
  const recent = rows.slice(-6)
  const { selection } = state.view
  const count = (key: string): number => recent.filter((row) => row.key === key).length
  const key = selectedKeyText(selection) ?? recent.toSorted((a, b) => count(b.key) - count(a.key))[0]?.key
  const last = recent.findLast((row) => row.key === key) ?? recent.at(-1)
  if (key === undefined || last === undefined) return
  const revision = Math.max(compacted + Number(kind === 'compact'), last.main - Number(kind === 'read'), 1)
  session.lookInside(state.view.inside, 'revisions')
  session.setView({ line: kind === 'read' ? { kind, key, revision } : { kind, revision } })
}

/** Sends the read or the compaction that a line stands for, and plays it. */
export function sendRevisionLine(session: Session, line: RevisionLine): void {
  const { view, moment } = session.store.getState()
  const member = moment?.world.members.find(({ name }) => name === view.inside)
  if (member === undefined) return
  const request =
    line.kind === 'read'
      ? ({ verb: 'get', key: line.key, revision: line.revision, serializable: true } as const)
      : ({ verb: 'compaction', revision: line.revision, physical: false } as const)
  // A learner serves reads, but rejects a compaction.
  const to =
    (line.kind === 'compact' && member.isLearner ? moment?.world.cluster.leader : null) ?? member.name
  const sending = session.act({ kind: 'client', client: USER_CLIENT_NAME, request, to: [to] })
  playAction(
    session,
    sending.then(() => session.setView({ line: null })),
  )
}
