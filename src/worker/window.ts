import type { Window } from '../model/protocol/messages.ts'
import { comparePos } from '../model/position.ts'
import { isTelling } from '../model/events/telling.ts'
import type { TraceEvent } from '../model/events/trace.ts'
import type { Branches } from './branches.ts'
import type { SeekableRun } from './seekable-run.ts'
import { brokenEvents } from './views/broken-events.ts'
import { chronicleUpTo } from './views/chronicle.ts'
import { flightsOfWindow } from './views/flight.ts'
import { projectWorld } from './views/world.ts'

const RECENT = 200

/** Everything the page needs to draw the place where the run stands. */
export function windowOf(
  epoch: number,
  reason: Window['reason'],
  run: SeekableRun,
  branches: Branches,
): Window {
  const { sim, history, recording } = run
  return {
    kind: 'window',
    epoch,
    reason,
    recording,
    done: run.player.inputsDone,
    undoable: branches.isUndoable,
    acts: branches.acts,
    redoable: branches.isRedoable,
    undone: branches.undoneInput,
    pos: sim.pos,
    hash: sim.hash(),
    traced: sim.trace.length,
    world: projectWorld(sim, run.knownAt(sim.pos)),
    flights: flightsOfWindow(sim),
    entries: [...history.entries.all],
    recent: recentOf(run),
    marks: [...history.marks],
    chronicle: chronicleUpTo(history.chronicle, sim.pos),
    segments: run.segments,
  }
}

function recentOf({ sim, violations }: SeekableRun): readonly TraceEvent[] {
  const out: TraceEvent[] = []
  for (let id = sim.trace.length - 1; id >= sim.trace.firstHeld && out.length < RECENT; id--) {
    const event = sim.trace.at(id)
    if (isTelling(event)) out.push(event)
  }
  const from = out.at(-1)?.id ?? 0
  const broken = brokenEvents(violations.filter(({ pos }) => comparePos(pos, sim.pos) <= 0))
  return [...out, ...broken.filter(({ id }) => id >= from)].sort((a, b) => a.id - b.id)
}
