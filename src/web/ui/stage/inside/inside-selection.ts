import { useMemo } from 'react'

import { toBinaryString, encodeUtf8 } from '../../../../base/bytes.ts'
import { isKeyComplete } from '../../../../model/frames/storage.ts'
import { distance, nearestPointInBox, type Point } from '../../../../renderer/graphics/geometry.ts'
import type { InsideOptions } from '../../../../renderer/shared/input.ts'
import type { DrawnItem, WalRecordPlace } from '../../../../renderer/graphics/mark.ts'
import { getStoryInsideView } from '../../../../story/page/side-view.ts'
import { selectedKeyText } from '../../../session/chosen-key.ts'
import { selectDrawnView } from '../../../session/inside-member.ts'
import { useApp, useStorySelector } from '../../../session/session-context.tsx'
import type { AppSelection, AppState } from '../../../session/store/app-state.ts'
import { getStoryCaptionAt } from '../../../session/story/story-position.ts'
import { useCanDragLines } from '../controls/use-stage-controls.ts'
import { useApplicationPicture } from '../../shared/use-application-picture.ts'

const WAL_DIR = 'member/wal/'

/** Returns the renderer's options for the inside view, or undefined in the cluster view. */
export function useInsideOptions(): InsideOptions | undefined {
  const drawn = useApp(selectDrawnView)
  const [line, selection] = useApp(({ view }) => [view.line, view.selection] as const)
  const canAct = useCanDragLines()
  const entry = selection?.kind === 'entry' ? selection.index : null
  const sub = selection?.kind === 'entry' ? selection.sub : undefined
  const step = useStorySelector((now) =>
    now.phase === 'takenOver' ? undefined : getStoryCaptionAt(now.context.story, now.context)?.sideView,
  )
  const storyKey = (step && getStoryInsideView(step))?.key ?? null
  const commands = useStorySelector(({ context }) => context.story?.session?.commands)
  const excerpt = step?.excerpt
  const key = selectedKeyText(selection) ?? storyKey
  const record = useMemo(() => selectedWalRecord(selection), [selection])
  const file = selection?.kind === 'file' && selection.offset === null ? selection : undefined
  const picture = useApplicationPicture(useApp(selectApplication))
  return useMemo(
    () =>
      drawn.member === null
        ? undefined
        : { ...drawn, line, canAct, entry, sub, key, file, record, commands, excerpt },
    // The stage must be drawn again once the picture has loaded.
    [drawn, line, canAct, entry, sub, key, file, record, commands, excerpt, picture],
  )
}

/** Returns the name of the application that uses the opened member's store, or undefined. */
function selectApplication({ run }: AppState): string | undefined {
  return run.storage.at(-1)?.view.revisions?.application?.name
}

/** Returns the place of the selected WAL record, or undefined if none is selected. */
function selectedWalRecord(selection: AppSelection | null): WalRecordPlace | undefined {
  if (selection?.kind !== 'file' || selection.offset === null || !selection.path.startsWith(WAL_DIR))
    return undefined
  return { segment: selection.path.slice(WAL_DIR.length), offset: selection.offset }
}

/** Returns what a click on a drawn item selects, or null if it selects nothing. */
export function selectionOf({
  kind,
  member = '',
  entry,
  revision,
  sub,
  record,
  path,
  text = '',
}: DrawnItem): AppSelection | null {
  if (record !== undefined)
    return { kind: 'file', member, path: WAL_DIR + record.segment, offset: record.offset }
  if (entry !== undefined)
    return { kind: 'entry', member, ...entry, ...(revision !== undefined && { revision, sub }) }
  if (path !== undefined) return { kind: 'file', member, path, offset: null }
  return kind === 'key' && isKeyComplete(text) ? { kind: 'key', key: toBinaryString(encodeUtf8(text)) } : null
}

/** Finds the topmost entry, record, revision, key or file at a point of the inside view. */
export function hitTestInside(point: Point, items: readonly DrawnItem[]): AppSelection | null {
  const hits = items.filter(({ box }) => distance(point, nearestPointInBox(box, point)) < 3)
  return hits.map(selectionOf).findLast((selection) => selection !== null) ?? null
}
