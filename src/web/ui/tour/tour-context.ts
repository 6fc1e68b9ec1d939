import type { EntryLookup } from '../../../model/protocol/view/world.ts'
import type { AppState, PlaybackFrame } from '../../session/store/app-state.ts'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'
import { frameIndexAt } from '../../session/store/reducers.ts'
import type { Pos } from '../../../model/position.ts'
import { pickTourStep, type TourClusterState, type TourStep, type TourStepId } from './tour-steps.ts'

/** Builds the tour's view of the displayed moment, or of a future `frame`. Returns null before the first moment. */
function buildTourClusterState({ run, moment }: AppState, frame?: PlaybackFrame): TourClusterState | null {
  const { world, pos } = frame ?? moment ?? {}
  if (world === undefined || pos === undefined) return null
  const elected = run.markers.findLast(({ kind, at }) => kind === 'elected' && at <= pos.at)?.at ?? 0
  const crash = run.recording?.inputs.findLast((one) => one.input.kind === 'crash' && one.pos.at < elected)
  const entryAt: EntryLookup = (index, term) => run.entries.get(entryIndexTermKey(index, term))
  const failoverMicros = crash === undefined ? null : elected - crash.pos.at
  return { world, flights: () => run.flights.values(), at: pos.at, failoverMicros, entryAt }
}

export function selectSeenTourSteps({ view }: AppState): readonly TourStepId[] {
  return (view.tour?.seenSteps ?? []) as readonly TourStepId[]
}

let cached: { readonly inputs: readonly unknown[]; readonly step: TourStep | null } | undefined

/**
 * Returns the step for the displayed moment, or null before the first moment. Memoized: the result keeps its identity
 * until its content changes.
 */
export function selectTourStep(state: AppState): TourStep | null {
  const inputs = [state.moment, state.run, state.view.tour]
  if (cached?.inputs.every((input, i) => input === inputs[i]) === true) return cached.step
  const context = buildTourClusterState(state)
  const step = context === null ? null : pickTourStep(context, selectSeenTourSteps(state))
  const isSame = JSON.stringify(step) === JSON.stringify(cached?.step)
  cached = { inputs, step: isSame ? (cached?.step ?? null) : step }
  return cached.step
}

/** Returns a key that is equal for tour steps with the same caption and duration. */
export function tourStepKey({ id, captionKey, seconds }: TourStep): string {
  return `${id}:${captionKey}:${seconds}`
}

export interface UpcomingTourStep {
  readonly pos: Pos
  readonly step: TourStep
}

/** Finds where the tour step changes next. Remembers how far it has searched, so that each frame is examined once. */
export class NextStepFinder {
  private searched: {
    readonly key: string
    readonly from: Pos
    /** The last frame examined. The search is valid as long as the run still has this frame. */
    readonly last: PlaybackFrame
    readonly found: UpcomingTourStep | null
  } | null = null

  /** Returns the first loaded frame after `pos` whose step differs from the one with the given key, or null. */
  find(state: AppState, pos: Pos, stepKey: string): UpcomingTourStep | null {
    const { frames } = state.run
    const seenSteps = selectSeenTourSteps(state)
    const key = `${stepKey} ${seenSteps.join(' ')}`
    let index = frameIndexAt(frames, pos)
    const { searched } = this
    if (searched?.key === key && searched.from.at <= pos.at) {
      const lastIndex = frameIndexAt(frames, searched.last.pos)
      if (lastIndex > index && frames[lastIndex] === searched.last) {
        if (searched.found !== null) return searched.found
        index = lastIndex
      }
    }
    for (const frame of frames.slice(index + 1)) {
      const context = buildTourClusterState(state, frame)
      const step = context === null ? null : pickTourStep(context, seenSteps)
      const found = step !== null && tourStepKey(step) !== stepKey ? { pos: frame.pos, step } : null
      this.searched = { key, from: pos, last: frame, found }
      if (found !== null) return found
    }
    return null
  }
}
