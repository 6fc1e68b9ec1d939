import { forgetActivitiesBefore } from '../../../model/activities/activity.ts'
import { formatShownView } from './side-view-state.ts'
import { encodeUtf8 } from '../../../base/bytes.ts'
import { crc32c } from '../../../base/crc32c.ts'
import { isNotableEvent } from '../../../model/events/event-display.ts'
import { instantOf } from '../../../model/playhead-time.ts'
import { formatPos, comparePos, type Pos } from '../../../model/position.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type {
  SimFrameBatch,
  RunResetMessage,
  ClientPatch,
  WorldPatch,
} from '../../../model/protocol/messages.ts'
import { trimServerLog } from '../../../model/frames/server-log.ts'
import type { EntryView, Flight, World, ClientView } from '../../../model/frames/world.ts'
import { LogEntryStore } from './entry-store.ts'
import { findRecordingDivergence, type Recording } from '../../../model/recording/recording.ts'
import type { AppState, DisplayedMoment, RunState, AppSelection, PlaybackFrame } from './app-state.ts'
import { frameIndexAt } from '../../../playback/loaded-frames.ts'

/** Maximum number of notable events that a moment carries. */
const MAX_MOMENT_EVENTS = 500
/** Number of frames kept before the displayed moment. Older ones are merged into the first. */
const FRAMES_KEPT = 3000
/** Number of trace events that those frames may span. Frames that batch many steps reach this first. */
const EVENTS_KEPT = 50_000
const FLIGHTS_KEPT = 6000
/** Number of committed entries whose contents are kept even if no log holds them, for captions and messages. */
const RECENT_ENTRIES_KEPT = 2000
/** Maximum number of crossed frames for which a moment's events are updated incrementally. */
const MAX_INCREMENTAL_FRAMES = 50
/** Length above which the server log is trimmed. */
const SERVER_LOG_TRIM_LENGTH = 4000
const MAX_LEFT_RUNS = 16

/** Applies a reset from the worker, resetting the loaded frames and displaying `reset.pos`. */
export function applyRunReset(state: AppState, reset: RunResetMessage): AppState {
  const before = state.run
  const recent = reset.recent.filter(isNotableEvent)
  const frame: PlaybackFrame = {
    pos: reset.pos,
    hash: reset.hash,
    eventCount: reset.eventCount,
    world: reset.world,
    events: recent,
  }
  const seenTo = Math.max(reset.pos.at, playedExtentOf(before, reset))
  const action = reset.reason === 'act' ? reset.undoPoints.at(-1) : undefined
  const run: RunState = {
    isLive: before.isLive,
    epoch: reset.epoch,
    version: reset.reason === 'seek' ? before.version : before.version + 1,
    recording: reset.recording,
    maxMicros: reset.maxMicros,
    undoable: reset.undoable,
    userActions: reset.undoPoints,
    branches: reset.branches ?? before.branches,
    actionViews:
      action === undefined
        ? before.actionViews
        : new Map(before.actionViews).set(formatPos(action.pos), formatShownView(state.view)),
    redoable: reset.redoable,
    hasLeftBranch: reset.hasLeftBranch,
    undone: reset.undone,
    lastAction: lastAction(before, reset),
    frames: [frame],
    flights: new Map(reset.flights.map((flight) => [flight.id, flight])),
    entries: LogEntryStore.EMPTY.with(reset.entries).at(reset.eventCount),
    markers: reset.markers,
    serverLogLines: reset.serverLogLines,
    activities: reset.activities,
    // The close-up keeps its contents while it closes.
    storage: reset.storage.length === 0 && state.view.stage.member === null ? before.storage : reset.storage,
    reportedMember: reset.storage.at(-1)?.view.member ?? null,
    simulatedTo: reset.pos.at,
    earliestAt: reset.earliestAt,
    seenTo,
    leftRuns: updateLeftRuns(before, reset, seenTo),
  }
  const moment = momentOf(frame, recent.slice(-MAX_MOMENT_EVENTS))
  return {
    ...state,
    run,
    moment,
    view: {
      ...withValidSelection(state, reset),
      ...(reset.reason !== 'seek' && { line: null, stretch: null, pointedRow: null }),
    },
    status: { kind: 'ready' },
  }
}

/** Appends frames that the worker has simulated ahead. Frames from another epoch are ignored. */
export function appendSimFrames(state: AppState, report: SimFrameBatch): AppState {
  if (report.epoch !== state.run.epoch) return state
  const frames = report.frames.length === 0 ? state.run.frames : [...state.run.frames]
  if (frames !== state.run.frames) {
    let world = frames.at(-1)?.world
    for (const frame of report.frames) {
      if (world === undefined) break
      world = patchWorld(world, frame.patch)
      ;(frames as PlaybackFrame[]).push({
        pos: frame.pos,
        hash: frame.hash,
        eventCount: frame.eventCount,
        world,
        events: frame.events,
      })
    }
  }
  const run: RunState = {
    ...state.run,
    frames,
    flights: withFlights(state.run.flights, report.flights),
    entries: state.run.entries
      .with(report.entries, isEntryShown(frames[0]?.world))
      .at(state.moment?.eventCount ?? Infinity),
    markers: report.markers.length === 0 ? state.run.markers : [...state.run.markers, ...report.markers],
    serverLogLines: withServerLogLines(state.run.serverLogLines, report.serverLogLines),
    activities: withActivities(state.run, report),
    storage: withStorage(state.run, report.storage),
    simulatedTo: Math.max(state.run.simulatedTo, report.simulatedTo),
    earliestAt: report.earliestAt,
  }
  return { ...state, run }
}

/**
 * Displays the last frame at or before `pos` and extends `seenTo`. The moment is unchanged unless a frame was crossed.
 */
export function applyPlayheadPos(state: AppState, pos: Pos): AppState {
  const { frames, seenTo } = state.run
  const index = frameIndexAt(frames, pos)
  const frame = frames[index]
  if (frame === undefined) return state
  const crossed = state.moment === null || comparePos(state.moment.pos, frame.pos) !== 0
  const seen = Math.max(seenTo, instantOf(pos.at))
  if (!crossed && seen === seenTo) return state
  if (!crossed) return { ...state, run: { ...state.run, seenTo: seen } }
  const moment = momentOf(frame, eventsSinceMoment(state, index) ?? eventsUpTo(frames, index))
  const pruned = dropOldFrames(frames, index)
  const entries = state.run.entries.at(moment.eventCount ?? Infinity)
  return { ...state, run: { ...state.run, frames: pruned, seenTo: seen, entries }, moment }
}

function momentOf(frame: PlaybackFrame, events: DisplayedMoment['events']): DisplayedMoment {
  return { pos: frame.pos, hash: frame.hash, eventCount: frame.eventCount ?? 0, world: frame.world, events }
}

/**
 * Returns the last `MAX_MOMENT_EVENTS` notable events up to the frame at `index`. The first frame also holds those
 * before it.
 */
function eventsUpTo(frames: readonly PlaybackFrame[], index: number): readonly TraceEvent[] {
  const groups: TraceEvent[][] = []
  let count = 0
  for (let i = index; i >= 0 && count < MAX_MOMENT_EVENTS; i--) {
    const logged = (frames[i] as PlaybackFrame).events.filter(isNotableEvent)
    groups.push(logged)
    count += logged.length
  }
  return groups.reverse().flat().slice(-MAX_MOMENT_EVENTS)
}

/**
 * Incremental version of `eventsUpTo` for a moment a few frames earlier, or null if not applicable. Returns the same
 * array if only heartbeats happened.
 */
function eventsSinceMoment({ run, moment }: AppState, index: number): readonly TraceEvent[] | null {
  if (moment === null) return null
  const from = frameIndexAt(run.frames, moment.pos)
  if (
    from < 0 ||
    from > index ||
    index - from > MAX_INCREMENTAL_FRAMES ||
    run.frames[from]?.world !== moment.world
  )
    return null
  const more = run.frames.slice(from + 1, index + 1).flatMap(({ events }) => events.filter(isNotableEvent))
  return more.length === 0 ? moment.events : [...moment.events, ...more].slice(-MAX_MOMENT_EVENTS)
}

/** Drops the frames far behind the one at `index`, once there are twice as many as are kept. */
function dropOldFrames(frames: readonly PlaybackFrame[], index: number): readonly PlaybackFrame[] {
  const eventsBehind = (i: number): number => (frames[index]?.eventCount ?? 0) - (frames[i]?.eventCount ?? 0)
  if (index <= 2 * FRAMES_KEPT && eventsBehind(0) <= 2 * EVENTS_KEPT) return frames
  let from = Math.max(0, index - FRAMES_KEPT)
  while (eventsBehind(from) > EVENTS_KEPT) from++
  const first = frames[from] as PlaybackFrame
  return [{ ...first, events: eventsUpTo(frames, from) }, ...frames.slice(from + 1)]
}

/** Returns a test for the entries that frames from the world `oldest` on can show: those in its logs, and later ones. */
function isEntryShown(oldest: World | undefined): (entry: EntryView) => boolean {
  const logs = oldest?.members ?? []
  const newest = Math.max(0, ...logs.map(({ commit }) => commit))
  return ({ index }) =>
    index > newest - RECENT_ENTRIES_KEPT ||
    logs.some(({ firstIndex, last }) => firstIndex <= index && index <= last.index)
}

function withFlights(flights: RunState['flights'], more: readonly Flight[]): RunState['flights'] {
  if (more.length === 0) return flights
  const out = new Map(flights)
  for (const flight of more) {
    // Updating a flight keeps its position in the map. Pruning relies on the oldest being first.
    out.set(flight.id, flight)
  }
  const surplus = out.size - FLIGHTS_KEPT
  if (surplus > FLIGHTS_KEPT / 4) {
    for (const id of [...out.keys()].slice(0, surplus)) out.delete(id)
  }
  return out
}

/** Appends storage steps, and drops those that are well before the first frame. */
function withStorage({ storage, frames }: RunState, more: RunState['storage']): RunState['storage'] {
  if (more.length === 0) return storage
  const since = (frames[0]?.pos.at ?? 0) - 1_000_000
  return [
    ...storage.slice(
      Math.max(
        0,
        storage.findLastIndex(({ pos }) => pos.at < since),
      ),
    ),
    ...more,
  ]
}

function withServerLogLines(
  serverLogLines: RunState['serverLogLines'],
  more: SimFrameBatch['serverLogLines'],
): RunState['serverLogLines'] {
  if (more.length === 0) return serverLogLines
  const all = [...serverLogLines, ...more]
  return all.length > SERVER_LOG_TRIM_LENGTH ? trimServerLog(all) : all
}

function withActivities(
  run: RunState,
  { activities: more, earliestAt }: SimFrameBatch,
): RunState['activities'] {
  const kept =
    earliestAt > run.earliestAt ? forgetActivitiesBefore(run.activities, earliestAt) : run.activities
  const { tallies = [] } = more
  if (more.milestones.length + more.pulses.length + tallies.length === 0) return kept
  return {
    milestones: [...kept.milestones, ...more.milestones],
    pulses: [...kept.pulses, ...more.pulses],
    tallies: [...(kept.tallies ?? []), ...tallies],
  }
}

/** Returns the user's latest action, as long as it is still part of the run. */
function lastAction(before: RunState, reset: RunResetMessage): RunState['lastAction'] {
  if (reset.reason === 'load' || reset.reason === 'undo') return null
  if (reset.reason === 'seek') return before.lastAction
  // The first input of a planned action may still be ahead of the playhead.
  const index = Math.max(reset.done - 1, reset.reason === 'act' ? (reset.undoPoints.at(-1)?.inputs ?? 0) : 0)
  return reset.recording.inputs[index] ?? null
}

/**
 * Returns how far a reset's run has been played: up to its divergence from the previous run or, if Undo or Redo
 * has returned to it, as far as before.
 */
function playedExtentOf({ recording, seenTo, leftRuns }: RunState, reset: RunResetMessage): number {
  if (reset.reason === 'seek') return seenTo
  if (reset.reason === 'load') return reset.playedTo ?? 0
  const checksum = reset.reason === 'act' ? null : checksumInputs(reset.recording)
  const known = leftRuns.findLast((left) => left.checksum === checksum)
  const fork = recording === null ? null : findRecordingDivergence(recording, reset.recording)
  return known?.seenTo ?? Math.min(seenTo, fork?.at ?? reset.pos.at)
}

/** Remembers the previous run, unless an action merely continues it. `seenTo` is the played extent of the new run. */
function updateLeftRuns(before: RunState, { reason }: RunResetMessage, seenTo: number): RunState['leftRuns'] {
  const { recording, leftRuns } = before
  if (reason === 'load' || recording === null) return []
  if (reason === 'seek' || (reason === 'act' && before.seenTo <= seenTo)) return leftRuns
  return [...leftRuns, { checksum: checksumInputs(recording), seenTo: before.seenTo }].slice(-MAX_LEFT_RUNS)
}

/** Ignores the order of an input's keys, which parsing a stored recording changes. */
function checksumInputs({ inputs }: Recording): number {
  const sortKeys = (_key: string, value: unknown): unknown =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.entries(value)
          .filter(([, field]) => field !== undefined)
          .sort(([a], [b]) => (a < b ? -1 : 1))
      : value
  return crc32c(encodeUtf8(JSON.stringify(inputs, sortKeys)))
}

/** Clears a selection that does not exist in the new run, and fills in a selected entry's missing term. */
function withValidSelection(state: AppState, reset: RunResetMessage): AppState['view'] {
  const { view } = state
  const selection = resolveSelection(view.selection, reset.world)
  return selection === view.selection ? view : { ...view, selection }
}

function resolveSelection(selection: AppSelection | null, world: World): AppSelection | null {
  if (selection === null) return null
  const named = (name: string) => world.members.find((member) => member.name === name)
  if (selection.kind === 'member') return named(selection.member) === undefined ? null : selection
  if (selection.kind !== 'entry') return selection
  const member = named(selection.member)
  if (member === undefined) return null
  if (selection.term !== 0) return selection
  const run = member.runs.findLast(({ index }) => index <= selection.index)
  return run === undefined ? selection : { ...selection, term: run.term }
}

/** Applies a frame's patch to the world. Unchanged parts keep their object identity. */
export function patchWorld(world: World, patch: WorldPatch): World {
  return {
    members:
      patch.members === undefined ? world.members : mergeByName(world.members, patch.members, patchFields),
    links: patch.links ?? world.links,
    clients:
      patch.clients === undefined ? world.clients : mergeByName(world.clients, patch.clients, patchClient),
    cluster: patch.cluster === undefined ? world.cluster : patchFields(world.cluster, patch.cluster),
    violations: patch.violations ?? world.violations,
  }
}

function mergeByName<T extends { readonly name: string }, Patch extends { readonly name: string }>(
  all: readonly T[],
  patches: readonly Patch[],
  apply: (before: T | undefined, patch: Patch) => T,
): readonly T[] {
  const out = [...all]
  for (const patch of patches) {
    const index = out.findIndex(({ name }) => name === patch.name)
    out[index < 0 ? out.length : index] = apply(out[index], patch)
  }
  return out
}

/** The patch for something new has all its fields. */
function patchFields<T>(before: T | undefined, patch: Partial<T>): T {
  return { ...before, ...patch } as T
}

function patchClient(before: ClientView | undefined, patch: ClientPatch): ClientView {
  const known = new Map(before?.requests.map((one) => [one.request, one]))
  const requests = patch.requests.map((one) => {
    const old = known.get(one.request)
    return old !== undefined && Object.keys(one).length === 1 ? old : patchFields(old, one)
  })
  return { ...patch, requests }
}
