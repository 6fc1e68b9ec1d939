import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { AnswerOf } from '../../model/protocol/view/lens.ts'
import type { WhyQuestion } from '../../model/protocol/view/why.ts'
import type { Card } from '../../model/claims/card.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { Around } from '../../model/explain/around.ts'
import { decidingOf } from '../../model/explain/deciding.ts'
import { askedOf, explain, explainEntry, explainProgress } from '../../model/explain/explain.ts'
import { projectWorld } from '../views/world.ts'
import type { SeekableRun } from '../seekable-run.ts'
import type { RunAtMoment } from './run-at-moment.ts'

/** Why something is as it is. `sim` stands right after the event that is asked about, or at the moment shown for what stands still. */
export function whyView(
  { run }: RunAtMoment,
  sim: Simulation,
  question: WhyQuestion,
): Pick<AnswerOf<WhyQuestion>, 'card' | 'code'> {
  const { trace } = sim
  const event = 'event' in question && question.event < trace.length ? trace.at(question.event) : null
  const asked = event === null ? null : askedOf(event, trace)
  if (asked !== null && asked !== event)
    return whyView({ run, at: sim.pos }, run.simAt(asked), { about: 'why', event: asked.id })
  const around = aroundOf(run, sim)
  const card = cardOf(question, asked, around)
  return { card, code: card === null ? null : decidingOf(card, around) }
}

/** What the answers about a moment are made of. */
export function aroundOf(run: SeekableRun, sim: Simulation): Around {
  const { trace, config, pos } = sim
  return {
    world: projectWorld(sim, run.knownAt(pos)),
    config,
    past: trace,
    entryOf: (request) => run.history.outcomes.entryOf(request, trace.length),
    came: (request) => run.cameAfter(pos.at, request),
  }
}

export function cardOf(question: WhyQuestion, asked: TraceEvent | null, around: Around): Card | null {
  if ('peer' in question) return explainProgress(question.member, question.peer, around)
  if ('index' in question) return explainEntry(question.index, question.term, around)
  return asked === null ? null : explain(asked, around)
}
