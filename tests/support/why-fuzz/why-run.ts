import type { Lang } from '../../../src/base/lang.ts'
import { Rng } from '../../../src/base/rng.ts'
import { refusalHolds } from '../claims/of-refusals.ts'
import { hasCome } from '../claims/of-facts.ts'
import { holds } from '../claims/holds.ts'
import { standing } from '../claims/check.ts'
import { RuleWatch } from '../claims/rules.ts'
import { type Seen, Witness } from '../claims/witness.ts'
import { Player } from '../../../src/sim/cluster/player.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import { LANGS } from '../../../src/web/i18n/catalogue.ts'
import { sentence } from '../../../src/web/i18n/captions/sentence.ts'
import { sayCard, sayFact } from '../../../src/web/i18n/explain/say.ts'
import type { WhyQuestion } from '../../../src/model/protocol/view/why.ts'
import { missingFor, type Card, type Rule } from '../../../src/model/claims/card.ts'
import type { Claim, ClaimedEvent } from '../../../src/model/claims/claim.ts'
import { drawInput } from '../../../src/model/input/input-draw.ts'
import { INPUT_KINDS } from '../../../src/model/input/input.ts'
import type { ActionRefusal } from '../../../src/model/recording/refusal.ts'
import { endOf, type Pos, type SimMicros } from '../../../src/model/position.ts'
import type { Recording } from '../../../src/model/recording/recording.ts'
import type { TraceEvent } from '../../../src/model/events/trace.ts'
import { calm } from '../../../src/model/explain/calm.ts'
import { entryStands } from '../../../src/model/explain/entry-stands.ts'
import { hasCard } from '../../../src/model/events/telling.ts'
import { SeekableRun, SETTLES_WITHIN } from '../../../src/worker/seekable-run.ts'
import { aroundOf, cardOf, whyView } from '../../../src/worker/panels/why.ts'
import { Contradictions } from './verdicts.ts'

export interface WhyOutcome {
  /** Questions: something of the run, asked at one moment. */
  readonly asked: number
  readonly claims: number
  /** What the run refutes: of itself, or in general. */
  readonly false: readonly FalseClaim[]
  readonly contradictions: readonly { readonly at: SimMicros; readonly claims: readonly Claim[] }[]
}

export interface FalseClaim {
  readonly at: SimMicros
  /** A notice claims why something cannot be done. */
  readonly claim: Claim | Rule | ActionRefusal
}

/** Entries of each log that a reader sees without scrolling. */
const ROWS = 16
/** Moments at which all that stands is asked about. */
const MOMENTS = 32

/**
 * Asks *why?* of everything that a run shows up to `end`: every event when it happens and again at `later` moments, every visible
 * entry at many. Holds each claim against the run as it was at the event's own time.
 */
export function askWhy(
  recording: Recording,
  end: SimMicros,
  later: readonly SimMicros[],
  hear: Hear = () => undefined,
): WhyOutcome {
  return new WhyRun(recording, end, hear).askAll(later)
}

/** Hears each answer, each claim, and the events of each step, with what they are held against. */
export type Hear = (said: Card | Claim | readonly TraceEvent[], seen: Seen) => void

class WhyRun {
  private readonly run: SeekableRun
  private readonly witness: Witness
  private readonly cards = new Map<number, string>()
  private readonly verdicts = new Contradictions()
  private readonly rules = new RuleWatch()
  private readonly rng: Rng
  private asked = 0
  private claims = 0
  private readonly wrong: FalseClaim[] = []

  constructor(
    private readonly recording: Recording,
    private readonly end: SimMicros,
    private readonly hear: Hear,
  ) {
    this.rng = Rng.fromSeed(recording.seed).fork('notices')
    this.run = new SeekableRun(recording, [], false)
    const ending = new Witness(this.run.sim)
    const settled = Math.max(end, recording.inputs.at(-1)?.pos.at ?? 0) + SETTLES_WITHIN
    this.run.advance(endOf(settled), (sim) => ending.observe(sim))
    this.witness = new Witness(Player.start(recording).sim, ending)
  }

  askAll(later: readonly SimMicros[]): WhyOutcome {
    let next = 0
    Player.start(this.recording).runTo(endOf(this.end), (sim) => {
      this.witness.observe(sim, (events) => {
        for (const claim of this.rules.observe(events, this.witness))
          this.wrong.push({ at: sim.pos.at, claim })
        this.hear(events, this.witness)
        this.askOfStep(sim, events)
      })
      if (sim.pos.at < next) return
      next = sim.pos.at + this.end / MOMENTS
      this.askOfMoment(sim)
    })
    for (const at of later) {
      // At the end stands who has seen it all.
      const run = at === this.end ? this.run : new SeekableRun(this.recording, [], false)
      run.moveTo(endOf(at))
      this.askAgain(run)
    }
    const { asked, claims, wrong, verdicts } = this
    return { asked, claims, false: wrong, contradictions: verdicts.contradictions }
  }

  /** What is told of a step, and why. */
  private askOfStep(sim: Simulation, events: readonly TraceEvent[]): void {
    for (const event of standing(events)) if (isClaimed(event)) this.hold(event, sim.pos)
    for (const event of events) {
      if (!hasCard(event)) continue
      this.asked++
      const card = this.answer(this.run, sim, { about: 'why', event: event.id })
      this.cards.set(event.id, JSON.stringify(card))
      // Who got a no to a change of the members is told of the refusal, which was held when it happened.
      if (card !== null && (!('id' in card.of) || card.of.at === event.at)) this.holdCard(card, sim.pos)
    }
  }

  /** What stands at a moment: the calm, the entries, what leaders know, and what became of clients' requests. */
  private askOfMoment(sim: Simulation): void {
    const around = aroundOf(this.run, sim)
    const { world } = around
    this.hold(calm(world), sim.pos)
    const seen = new Set<string>()
    for (const { last, firstIndex, runs } of world.members)
      for (let index = Math.max(firstIndex, last.index - ROWS); index <= last.index; index++) {
        const term = runs.findLast((run) => run.index <= index)?.term ?? 0
        if (seen.has(`${index} ${term}`)) continue
        seen.add(`${index} ${term}`)
        this.asked++
        const stands = entryStands(world, index, term)
        if (stands !== null) this.hold(stands, sim.pos)
        const card = cardOf({ about: 'why', index, term }, null, around)
        if (card !== null) this.holdCard(card, sim.pos)
      }
    for (const { name, progress } of world.members)
      for (const { peer } of progress ?? []) {
        this.asked++
        const card = cardOf({ about: 'why', member: name, peer }, null, around)
        if (card !== null) this.holdCard(card, sim.pos)
      }
    // The stage tells what has become of a write so far; a card, what does in the end.
    for (const { requests } of world.clients)
      for (const { came } of requests)
        if (came !== null) this.hold(came, sim.pos, hasCome(came, this.witness))
    this.askForAll(sim)
  }

  /** What the page answers to whoever wants to do something now, of every kind. */
  private askForAll(sim: Simulation): void {
    const names = sim.members.map(({ name }) => name)
    for (const kind of INPUT_KINDS) {
      const input = drawInput(kind, this.rng, names)
      const refusal = input === null ? null : sim.refuses(input)
      if (refusal === null) continue
      this.asked++
      this.claims++
      if (!refusalHolds(refusal, sim)) this.wrong.push({ at: sim.pos.at, claim: refusal })
    }
  }

  /** The same questions about events, when the reader stands at another moment and has seen no more of the run. */
  private askAgain(run: SeekableRun): void {
    const { trace } = run.sim
    for (let id = trace.firstHeld; id < trace.length; id++) {
      const event = trace.at(id)
      if (!hasCard(event)) continue
      this.asked++
      const card = this.answer(run, run.simAt(event), { about: 'why', event: id })
      const before = this.cards.get(id)
      if (JSON.stringify(card) !== before)
        this.verdicts.changed(event.at, JSON.parse(before ?? 'null') as Card | null, card)
    }
  }

  private answer(run: SeekableRun, sim: Simulation, question: WhyQuestion): Card | null {
    return whyView({ run, at: sim.pos }, sim, question).card
  }

  private holdCard(card: Card, pos: Pos): void {
    sayCard(card, this.nextLang())
    this.hear(card, this.witness)
    // An event was held with its sentence.
    const of = 'id' in card.of ? [] : [card.of]
    for (const claim of [...of, ...card.more, ...card.counts]) this.hold(claim, pos)
  }

  private hold(claim: Claim, { at }: Pos, isTrue = holds(claim, this.witness)): void {
    this.claims++
    if (!isTrue) this.wrong.push({ at, claim })
    // On a disk that was damaged, or without a rule that this needs, what was committed may be committed no more.
    const { tampered, config } = this.witness.end.sim
    if (!tampered && missingFor('commit', config).length === 0) this.verdicts.hear(claim, at)
    this.hear(claim, this.witness)
    if (!('id' in claim)) sayFact(claim, this.nextLang())
  }

  /** One and then the other: what cannot be put into words of one of them would throw. */
  private nextLang(): Lang {
    return LANGS[this.claims % LANGS.length] ?? 'en'
  }
}

function isClaimed(event: TraceEvent): event is ClaimedEvent {
  return event.kind !== 'violation' && sentence(event, 'en') !== null
}
