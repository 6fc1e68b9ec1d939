import type { RequestFailure } from '../../model/frames/request-cause.ts'
import type { World } from '../../model/frames/world.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { PanelResponseOf } from '../../model/panels/panel.ts'
import type { WhyCardData, WhyCardQuery } from '../../model/claims/why-card.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { WhyCardInputs } from '../explain/explain-context.ts'
import { findDecidingSourceLine } from '../explain/find-code-decision.ts'
import {
  findEventToExplain,
  explainEvent,
  explainEntryCommitStatus,
  explainPeerProgress,
} from '../explain/explain.ts'
import { abridgeEvent } from '../../model/events/abridge.ts'
import { buildWorldFromSim } from '../frames/world.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import type { RunWithPosition } from '../query-handler.ts'
import { reportCampaign } from '../explain/report-campaign.ts'
import { forecastWriteOutcome } from '../explain/forecast-write.ts'

/**
 * Builds the why-card for an event or a piece of state. `sim` is right after that event, or at the displayed position
 * for state.
 */
export function buildWhyCardResponse(
  { run }: RunWithPosition,
  sim: Simulation,
  query: WhyCardQuery,
): Pick<PanelResponseOf<WhyCardQuery>, 'card' | 'code' | 'world' | 'failure' | 'campaign'> {
  const { trace } = sim
  const event = 'event' in query ? (trace.get(query.event) ?? null) : null
  const subject = event === null ? null : findEventToExplain(event, trace)
  if (subject !== null && subject !== event)
    return buildWhyCardResponse({ run, at: sim.pos }, run.simAt(subject), { about: 'why', event: subject.id })
  const context = buildWhyCardInputs(run, sim)
  const card = buildWhyCard(query, subject && abridgeEvent(subject), context)
  const code = card === null ? null : findDecidingSourceLine(card, context)
  return {
    card,
    code,
    world: context.world,
    failure: subject && findFailure(subject, run, sim, context.world),
    ...(card === null && event?.kind === 'campaign' && { campaign: reportCampaign(event, trace) }),
  }
}

/** Returns the recorded cause of the one request that an event is about, if it has no successful reply. */
function findFailure(
  event: TraceEvent,
  run: SeekableRun,
  sim: Simulation,
  world: World,
): RequestFailure | null {
  const isOfRequest = ['client-sent', 'client-done', 'write-lost', 'write-committed'].includes(event.kind)
  const about = event.kind === 'outage-ended' ? event.lost : isOfRequest && 'request' in event ? event : null
  if (about === null) return null
  const opened = sim.findRequest(about.request)?.opened
  if (opened?.refusal != null) return { refusal: opened.refusal }
  const cause = run.history.requests.causeOf(about.request, sim, world)
  return cause && { cause, hasEnded: opened?.state !== 'waiting' }
}

/** Gathers the context from which why-cards are explained, at the simulation's current position. */
export function buildWhyCardInputs(run: SeekableRun, sim: Simulation): WhyCardInputs {
  const { trace, config, pos } = sim
  return {
    world: buildWorldFromSim(sim, run.analysisAt(pos)),
    config,
    past: trace,
    clockPercentOf: (member) => sim.member(member).clock.percent,
    entryOf: (request) => run.history.requests.entryOf(request, trace.length),
    outcomeOf: (request) => forecastWriteOutcome(run, pos.at, request),
  }
}

export function buildWhyCard(
  query: WhyCardQuery,
  subject: TraceEvent | null,
  context: WhyCardInputs,
): WhyCardData | null {
  if ('peer' in query) return explainPeerProgress(query.member, query.peer, context)
  if ('index' in query) return explainEntryCommitStatus(query.index, query.term, context)
  return subject === null ? null : explainEvent(subject, context)
}
