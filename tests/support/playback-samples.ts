import type { Lang } from '../../src/base/lang.ts'
import { PACING_HORIZON_MICROS } from '../../src/model/activities/activity.ts'
import type { TraceEvent } from '../../src/model/events/trace.ts'
import { comparePos, posAtEndOfInstant, type SimMicros } from '../../src/model/position.ts'
import type { Flight, World } from '../../src/model/frames/world.ts'
import type { UndoPoint } from '../../src/model/protocol/messages.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { Playhead, type PlaybackSpeed } from '../../src/playback/playhead.ts'
import { ActionList } from '../../src/playback/action-list.ts'
import type { LogEntryStore } from '../../src/web/session/store/entry-store.ts'
import { createInitialAppState } from '../../src/web/session/store/initial-state.ts'
import { appendSimFrames, applyPlayheadPos, applyRunReset } from '../../src/web/session/store/reducers.ts'
import { describeFrame, type FrameCaption } from '../../src/web/ui/captions/frame-caption.ts'
import { SimFrameBuilder } from '../../src/worker/frames/frame-builder.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { UndoHistory } from '../../src/worker/actions/undo-history.ts'
import { buildRunResetMessage } from '../../src/worker/frames/reset-message.ts'
import { StorageRecorder } from '../../src/worker/frames/storage-steps.ts'
import type { StageMoment } from '../../src/renderer/shared/input.ts'
import { type CloseUp, CLUSTER_VIEW } from '../../src/model/view.ts'

/** The page's state in one frame of playback. */
export interface PlaybackSample extends Required<Pick<StageMoment, 'storage'>> {
  readonly world: World
  /** Messages by number, including ones that have not been sent yet or have already arrived. */
  readonly flights: ReadonlyMap<number, Flight>
  /** The latest events up to the playhead, oldest first. */
  readonly events: readonly TraceEvent[]
  readonly entries: LogEntryStore
  /** The playhead in simulated microseconds, including the phase. */
  readonly at: number
  /** Converts simulated time to playback ms, including holds. */
  readonly viewMs: (at: number) => number
  /** Computed on first use, because it costs more than the rest of a sample. Spreading a sample counts as a use. */
  readonly caption: FrameCaption
  /** Returns the caption that a pause in this frame would show. */
  readonly captionIfPaused: () => FrameCaption
}

/**
 * Plays a recording from `from` to `to` by default at the Auto speed with holds, and yields a sample every `stepMs` of playback.
 * It uses the worker's frames and the page's reducers and playhead, without a session or any timers. `inside` is the opened member, and `focus` its close-up.
 */
export function* samplePlayback(
  recording: Recording,
  {
    from = 0,
    to,
    stepMs,
    inside = null,
    focus = 'inside',
    lang = 'en',
    speed = 'auto',
    hidesHints = false,
    userActions = [],
  }: {
    readonly from?: SimMicros
    readonly to: SimMicros
    readonly stepMs: number
    readonly inside?: string | null
    readonly focus?: CloseUp
    readonly lang?: Lang
    readonly speed?: PlaybackSpeed
    readonly hidesHints?: boolean
    readonly userActions?: readonly UndoPoint[]
  },
): Generator<PlaybackSample> {
  const run = new SeekableRun(recording, [])
  run.moveTo(posAtEndOfInstant(from))
  const opened = inside === null ? null : { member: inside, kind: focus }
  const recorder = opened && new StorageRecorder(run, opened)
  const reset = buildRunResetMessage(0, 'load', run, new UndoHistory(), recorder)
  const writer = new SimFrameBuilder(0, run, reset.world, recorder)
  run.advance(posAtEndOfInstant(to), (sim) => writer.writeChanges(sim, 0))
  let state = appendSimFrames(
    applyRunReset(createInitialAppState(), { ...reset, undoPoints: userActions }),
    writer.flush(to),
  )
  run.advance(posAtEndOfInstant(to + PACING_HORIZON_MICROS))
  const head = new Playhead()
  head.jump(reset.pos)
  const actions = new ActionList(userActions)
  head.updatePacing(run.listActivities(), { opened, actions, hasHolds: speed === 'auto', cueTimeFactor: 1 })
  const viewMs = (at: number): number => head.viewMs(at)
  for (; head.exact() < to; head.advance(stepMs, speed, to)) {
    state = applyPlayheadPos(state, head.pos())
    const runState = state.run
    const { flights, entries } = runState
    const [moment, at] = [state.moment!, head.exact()]
    const describe = (isPaused: boolean): FrameCaption =>
      describeFrame(
        {
          moment,
          run: runState,
          at,
          stage: opened ?? CLUSTER_VIEW,
          pacing: head,
          speed,
          isPaused,
          hidesHints,
        },
        lang,
      )
    let caption: FrameCaption | undefined
    const end = state.run.storage.findLastIndex(({ pos }) => comparePos(pos, moment.pos) <= 0) + 1
    const storage = state.run.storage.slice(Math.max(0, end - 40), end)
    yield {
      storage,
      world: moment.world,
      flights,
      events: moment.events,
      entries,
      at,
      viewMs,
      get caption() {
        return (caption ??= describe(false))
      },
      captionIfPaused: () => describe(true),
    }
  }
}
