import type { RunResetMessage } from '../../model/protocol/messages.ts'
import { comparePos } from '../../model/position.ts'
import { isNotableEvent } from '../../model/events/event-display.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { UndoHistory } from '../actions/undo-history.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import { violationsToTraceEvents } from '../run/run-analyzer.ts'
import { isServerLogLine, trimServerLog } from '../../model/frames/server-log.ts'
import { abridgeEvent } from '../../model/events/abridge.ts'
import { buildRecentFlightViews } from './flight.ts'
import { buildWorldFromSim } from './world.ts'
import type { StorageRecorder } from './storage-steps.ts'

const RECENT = 200

/** Builds the `reset` report: everything the page needs to render the run's current position. */
export function buildRunResetMessage(
  epoch: number,
  reason: RunResetMessage['reason'],
  run: SeekableRun,
  undoHistory: UndoHistory,
  storage: StorageRecorder | null = null,
): RunResetMessage {
  const { sim, history } = run
  return {
    kind: 'reset',
    epoch,
    reason,
    ...(run.live?.outlineAt(sim.pos) ?? { recording: run.recording, done: run.player.inputsDone }),
    earliestAt: run.earliestAt,
    maxMicros: run.live === null ? run.endsAt : Infinity,
    undoable: undoHistory.isUndoable,
    undoPoints: undoHistory.undoPoints,
    ...(reason !== 'seek' && { branches: undoHistory.packBranches(run.recording) }),
    redoable: undoHistory.isRedoable,
    hasLeftBranch: undoHistory.hasLeftBranch,
    undone: undoHistory.undoneInput,
    pos: sim.pos,
    hash: sim.hash(),
    eventCount: sim.trace.length,
    world: buildWorldFromSim(sim, run.analysisAt(sim.pos)),
    flights: buildRecentFlightViews(sim),
    entries: history.entries.listFor(sim),
    recent: recentOf(run).map(abridgeEvent),
    markers: [...history.markers],
    serverLogLines: trimServerLog(sim.trace.filter(isServerLogLine)),
    activities: run.listActivities(),
    storage: storage?.recent ?? [],
  }
}

function recentOf({ sim, violations }: SeekableRun): readonly TraceEvent[] {
  const out: TraceEvent[] = []
  for (let id = sim.trace.length - 1; id >= sim.trace.firstRetainedId && out.length < RECENT; id--) {
    const event = sim.trace.at(id)
    if (isNotableEvent(event)) out.push(event)
  }
  const from = out.at(-1)?.id ?? 0
  const violationList = violationsToTraceEvents(violations.filter(({ pos }) => comparePos(pos, sim.pos) <= 0))
  return [...out, ...violationList.filter(({ id }) => id >= from)].sort((a, b) => a.id - b.id)
}
