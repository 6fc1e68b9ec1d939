import type { EntryLookup } from '../../../model/protocol/view/world.ts'
import type { AppState, PlaybackFrame } from '../../session/store/app-state.ts'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'
import { frameIndexAt } from '../../session/store/reducers.ts'
import type { Pos } from '../../../model/position.ts'
import { pickTourStep, type TourClusterState, type TourStep, type TourStepId } from './tour-steps.ts'

/** Builds the tour's view of the displayed moment, or of a future `frame`. Returns null before the first moment. */
export function buildTourClusterState(
  { run, moment }: AppState,
  frame?: PlaybackFrame,
): TourClusterState | null {
  const { world, pos } = frame ?? moment ?? {}
  if (world === undefined || pos === undefined) return null
  const elected = run.marks.findLast(({ kind, at }) => kind === 'elected' && at <= pos.at)?.at ?? 0
  const crash = run.recording?.inputs.findLast((one) => one.input.kind === 'crash' && one.pos.at < elected)
  const entryAt: EntryLookup = (index, term) => run.entries.get(entryIndexTermKey(index, term))
  const failoverMicros = crash === undefined ? null : elected - crash.pos.at
  return { world, flights: run.flights.values(), at: pos.at, failoverMicros, entryAt }
}

/** Returns a key that is equal for tour steps with the same caption and duration. */
export function tourStepKey({ id, captionKey, seconds }: TourStep): string {
  return `${id}:${captionKey}:${seconds}`
}

export interface UpcomingTourStep {
  readonly pos: Pos
  readonly step: TourStep
}

/**
 * Finds the first loaded frame after `pos` at which the tour step differs from the one with the given key, or returns
 * null.
 */
export function findNextTourStep(
  state: AppState,
  pos: Pos,
  seenSteps: readonly TourStepId[],
  stepKey: string,
): UpcomingTourStep | null {
  const { frames } = state.run
  for (let i = frameIndexAt(frames, pos) + 1; i < frames.length; i++) {
    const frame = frames[i]
    const context = frame === undefined ? null : buildTourClusterState(state, frame)
    const step = context === null ? null : pickTourStep(context, seenSteps)
    if (frame !== undefined && step !== null && tourStepKey(step) !== stepKey) return { pos: frame.pos, step }
  }
  return null
}
