import { useState } from 'react'

import type { TraceEvent } from '../../../model/events/trace.ts'
import { termAtIndex } from '../../../model/frames/term-at-index.ts'
import { WORKLOAD_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { WriteStage } from '../../../model/panels/write-stages.ts'
import { selectPlaybackMode } from '../../session/machines/modes.ts'
import { useApp, useSession, useUiModeSelector } from '../../session/session-context.tsx'
import type { AppState } from '../../session/store/app-state.ts'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'

/** A write whose stages the user steps through. */
export interface FollowedWrite {
  readonly stages: readonly WriteStage[]
  readonly current: number
  /** Seeks to the stage with this index in the view that shows it best. Does nothing if there is none. */
  readonly goTo: (index: number) => void
  readonly close: () => void
}

const STORAGE_STAGES: ReadonlySet<WriteStage['stage']> = new Set([
  'appended',
  'synced',
  'applied',
  'stored',
] as const)

/**
 * Returns the write that is being followed, and a function that starts following the selected entry or else the write that
 * the captioned event is about. Either is null if there is none. Playing or changing the run ends the following.
 */
export function useFollowedWrite(captioned: TraceEvent | null): {
  readonly followed: FollowedWrite | null
  readonly follow: (() => void) | null
} {
  const session = useSession()
  const request = useApp((state) => selectWriteRequest(state, captioned))
  const runKey = useApp(({ run }) => `${run.recording?.seed} ${run.recording?.inputs.length}`)
  const isPlaying = useUiModeSelector(selectPlaybackMode) === 'playing'
  const [state, setState] = useState<(Pick<FollowedWrite, 'stages' | 'current'> & { runKey: string }) | null>(
    null,
  )
  if (state !== null && (isPlaying || state.runKey !== runKey)) setState(null)

  const show = async (stages: readonly WriteStage[], current: number): Promise<void> => {
    const step = stages[current]
    if (step === undefined) return
    const { stage, pos, member, entry } = step
    setState({ stages, current, runKey })
    session.lookInside(STORAGE_STAGES.has(stage) ? member : null)
    session.select(entry === null ? null : { kind: 'entry', member, ...entry })
    await session.seek(pos)
  }
  const follow = async (request: number): Promise<void> => {
    session.pause()
    const response = await session.queryPanel({ about: 'write', request })
    if (response.ok) await show(response.value.view.stages, 0)
  }
  return {
    followed: state && {
      ...state,
      goTo: (index) => void show(state.stages, index),
      close: () => setState(null),
    },
    follow: request === null ? null : () => void follow(request),
  }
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
