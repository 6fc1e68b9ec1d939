import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { PanelResponseOf } from '../../model/protocol/view/panel.ts'
import type { WhyQuery } from '../../model/protocol/view/why.ts'
import type { WhyCardData } from '../../model/claims/why-card.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { ExplainContext } from '../../model/explain/explain-context.ts'
import { findCodeDecision } from '../../model/explain/find-code-decision.ts'
import {
  findEventToExplain,
  explainEvent,
  explainEntry,
  explainProgress,
} from '../../model/explain/explain.ts'
import { projectWorld } from '../views/world.ts'
import type { SeekableRun } from '../seekable-run.ts'
import type { RunAtMoment } from './run-at-moment.ts'

/**
 * Builds the why-card for an event or a piece of state. `sim` is right after that event, or at the displayed position
 * for state.
 */
export function buildWhyView(
  { run }: RunAtMoment,
  sim: Simulation,
  query: WhyQuery,
): Pick<PanelResponseOf<WhyQuery>, 'card' | 'code'> {
  const { trace } = sim
  const event = 'event' in query && query.event < trace.length ? trace.at(query.event) : null
  const subject = event === null ? null : findEventToExplain(event, trace)
  if (subject !== null && subject !== event)
    return buildWhyView({ run, at: sim.pos }, run.simAt(subject), { about: 'why', event: subject.id })
  const context = buildWhyContext(run, sim)
  const card = buildWhyCard(query, subject, context)
  return { card, code: card === null ? null : findCodeDecision(card, context) }
}

/** Gathers the context from which why-cards are explained, at the simulation's current position. */
export function buildWhyContext(run: SeekableRun, sim: Simulation): ExplainContext {
  const { trace, config, pos } = sim
  return {
    world: projectWorld(sim, run.analysisAt(pos)),
    config,
    past: trace,
    entryOf: (request) => run.history.outcomes.entryOf(request, trace.length),
    outcomeOf: (request) => run.writeOutcome(pos.at, request),
  }
}

export function buildWhyCard(
  query: WhyQuery,
  subject: TraceEvent | null,
  context: ExplainContext,
): WhyCardData | null {
  if ('peer' in query) return explainProgress(query.member, query.peer, context)
  if ('index' in query) return explainEntry(query.index, query.term, context)
  return subject === null ? null : explainEvent(subject, context)
}
