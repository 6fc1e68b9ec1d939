/** Plays a recording, and notes what each of its inputs followed and what came of it. */
import { idToHex } from '../../base/id64.ts'
import { resolveInputMembers } from '../../model/input/input-line.ts'
import type { Input } from '../../model/input/input.ts'
import type { Name } from '../../model/name.ts'
import { comparePos, type Pos, posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import type { WorkBudget } from '../../sim/story/budget.ts'
import { Simulation } from '../../sim/cluster/simulation.ts'
import { createLoadBudget } from '../run/load-budget.ts'
import { readSituation, type Situation } from './situation.ts'

export interface ObservedAction extends RecordedInput {
  /** The cluster just before it, and `identifyPast` at that point. */
  readonly situation: Situation
  readonly past: string
  readonly isValid: boolean
  /** The number that it has if it is a request. */
  readonly request: number
  /** Whether the cluster has a quorum when the next input comes, or at the end. */
  keepsQuorum: boolean
  /** Set if it is a request that has succeeded. `grant` is the lease ID or the auth token in its reply. */
  success?: { readonly at: SimMicros; readonly grant: string | undefined }
}

/** Returns an item for each input of a recording, which is played up to `until`. Throws `WorkBudgetExceededError`. */
export function observeActions({ seed, config, inputs }: Recording, until: SimMicros): ObservedAction[] {
  const sim = Simulation.create(seed, config)
  const budget = createLoadBudget()
  const actions: ObservedAction[] = []
  const byRequest = new Map<number, ObservedAction>()
  let seen = 0
  const playTo = (pos: Pos): Situation => {
    stepTo(sim, pos, budget)
    for (const event of sim.trace.since(seen)) {
      if (event.kind !== 'client-done' || event.status !== 'ok') continue
      const action = byRequest.get(event.request)
      if (action !== undefined) action.success = { at: event.at, grant: readGrant(sim, event.request) }
    }
    seen = sim.trace.length
    const situation = readSituation(sim)
    const last = actions.at(-1)
    if (last !== undefined) last.keepsQuorum = situation.hasQuorum
    return situation
  }
  for (const { pos, input } of inputs) {
    const situation = playTo(pos)
    const isValid = sim.validate(input) === null
    const [past, request] = [identifyPast(sim), sim.requestCount + 1]
    const action = { pos, input, situation, past, isValid, request, keepsQuorum: true }
    actions.push(action)
    if (isValid && input.kind === 'client') byRequest.set(request, action)
    applyOrSkip(sim, input)
  }
  playTo(posAtEndOfInstant(until))
  return actions
}

/** Returns a text that is equal for two runs as long as they have not diverged. */
export function identifyPast(sim: Simulation): string {
  return `${sim.steps} ${sim.hash()}`
}

/** Returns the lease ID or the auth token that a request's reply has given its client, if any. */
export function readGrant(sim: Simulation, request: number): string | undefined {
  const response = sim.findRequest(request)?.opened.response
  if (response?.kind === 'lease-grant') return idToHex(response.id)
  return response?.kind === 'authenticate' ? response.token : undefined
}

/** Runs a simulation's steps up to a position, or until `stopsAfter` returns true for one. */
export function stepTo(sim: Simulation, pos: Pos, budget: WorkBudget, stopsAfter?: () => boolean): void {
  for (let at = sim.nextAt(); at !== null; at = sim.nextAt()) {
    if (comparePos({ at, seq: at === sim.pos.at ? sim.pos.seq + 1 : 1 }, pos) > 0) break
    sim.step()
    budget.spend(sim)
    if (stopsAfter?.() === true) return
  }
  sim.advanceTo(pos.at)
}

export function applyOrSkip(sim: Simulation, input: Input): void {
  if (sim.validate(input) === null) sim.apply(input)
  else sim.skip()
}

/** Lists the members that a fault or a repair names. */
export function listNamedMembers(input: Input): readonly Name[] {
  const named: Name[] = []
  resolveInputMembers(input, (name) => {
    named.push(name)
    return name
  })
  return named
}
