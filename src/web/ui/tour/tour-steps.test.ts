import { expect, test } from 'vitest'

import { Rng } from '../../../base/rng.ts'
import { fromBinaryString } from '../../../base/binary-string.ts'
import type { Simulation } from '../../../sim/cluster/simulation.ts'
import { RecordingPlayer } from '../../../sim/cluster/player.ts'
import type { CaptionValue } from '../../../model/story/caption-value.ts'
import { BEGINNER_DETAIL_LEVEL, STAGE_LAYERS } from '../../../model/protocol/view/layers.ts'
import type { EntryView, MemberView } from '../../../model/protocol/view/world.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { Input, Name } from '../../../model/input/input.ts'
import { TOUR_START_POS, TOUR_RECORDING } from '../../../model/recording/default-recordings.ts'
import { WriteOutcomeIndex } from '../../../model/explain/write-outcomes.ts'
import { buildRecentFlightViews } from '../../../worker/views/flight.ts'
import { buildWorldFromSim } from '../../../worker/views/world.ts'
import {
  DEMO_CLIENT_NAME,
  pickTourStep,
  type TourClusterState,
  type TourStep,
  type TourStepId,
} from './tour-steps.ts'
import type { TourCaptionKey } from './tour-texts.ts'
import { fuzzSeeds } from '../../../../tests/support/seeds.ts'

const KEYS = ['bread', 'tea', 'rice', 'salt', 'corn', 'soap', 'figs', 'plums']

/** A simulated first visit: the tour's run plus the history that only the trace records. */
class Visit {
  readonly sim: Simulation
  readonly seenSteps: TourStepId[] = []
  readonly ledIn = new Map<number, Name>()
  private readonly entries = new Map<string, EntryView>()
  private readonly outcomes = new WriteOutcomeIndex()
  private traced = 0
  private crashedAt: number | null = null
  tookOver: number | null = null
  written = 0
  writer: Name = USER_CLIENT_NAME

  constructor(seed: number) {
    const player = RecordingPlayer.start({ ...TOUR_RECORDING, seed })
    player.runTo(TOUR_START_POS)
    this.sim = player.sim
  }

  act(input: Input): void {
    if (this.sim.validate(input) !== null) return
    if (input.kind === 'crash') this.crashedAt = this.sim.pos.at
    this.sim.apply(input)
  }

  write(to: Name): void {
    const key = KEYS[this.written++ % KEYS.length] ?? ''
    this.act({
      kind: 'client',
      client: this.writer,
      request: { verb: 'put', key, value: '1' },
      to: [to],
    })
  }

  now(): TourClusterState {
    const { sim } = this
    for (const event of sim.trace.since(this.traced)) {
      this.outcomes.observe(event)
      if (event.kind === 'appended')
        for (const one of event.entries) this.entries.set(`${one.index}:${one.term}`, one)
      if (event.kind !== 'role' || event.to !== 'leader') continue
      this.ledIn.set(event.term, event.member)
      if (this.crashedAt !== null) this.tookOver = event.at - this.crashedAt
    }
    this.traced = sim.trace.length
    return {
      world: buildWorldFromSim(sim, { violations: [], checkers: 0, outcomes: this.outcomes }),
      flights: () => buildRecentFlightViews(sim),
      at: sim.pos.at,
      failoverMicros: this.tookOver,
      entryAt: (index, term) => this.entries.get(`${index}:${term}`),
    }
  }
}

/** For each tour caption, a check of its claim against the simulation. */
const CAPTION_CHECKS: Record<TourCaptionKey, (visit: Visit, f: ReturnType<typeof captionValues>) => boolean> =
  {
    write: ({ sim }) => running(sim).length === 5 && userRequests(sim).length === 0,
    sent: ({ sim }, { word }) =>
      userRequests(sim).some(({ what, state }) => isPut(what, word) && state === 'waiting'),
    storedSoon: (v, { word }) =>
      isAnswered(v.sim, word) && running(v.sim).some((one) => !hasKey(v, one, word)),
    stored: (v, { word }) => isAnswered(v.sim, word) && running(v.sim).every((one) => hasKey(v, one, word)),
    one: (v, { word }) => running(v.sim).length === 4 && running(v.sim).every((one) => hasKey(v, one, word)),
    oneSoon: ({ sim }) => running(sim).length === 4 && sim.leader() !== null,
    several: (v, { word, down }) =>
      running(v.sim).length === 5 - down && running(v.sim).some((one) => hasKey(v, one, word)),
    wrote: (v, { word, down }) => running(v.sim).length === 5 - down && isAnswered(v.sim, word),
    silent: ({ sim }, { quorum }) => running(sim).length < quorum,
    back: ({ sim }, { word, quorum }) => isAnswered(sim, word) && running(sim).length >= quorum,
    downMine: (v, f) => CAPTION_CHECKS.down(v, f) && CAPTION_CHECKS.downMineSoon(v, f),
    down: (v, { old, up, word }) =>
      isDown(v, old) && running(v.sim).length === up && running(v.sim).every((one) => hasKey(v, one, word)),
    downMineSoon: (v, { old }) =>
      isDown(v, old) && userRequests(v.sim).findLast(({ state }) => state === 'ok')?.to === old,
    downSoon: (v, { old }) => isDown(v, old),
    waits: (v, { old }) => isDown(v, old) && nobodyLeads(v),
    waitsAll: (v) => nobodyLeads(v),
    votesAsked: (v, { candidate }) => grantedVotes(v, candidate) >= 0,
    votesOne: (v, { candidate }) => grantedVotes(v, candidate) >= 1,
    votes: (v, { candidate, yes, votes }) => grantedVotes(v, candidate) <= votes && votes === yes + 1,
    leads: (v, f) => leads(v, f.leader) && v.sim.members.every(({ name }) => hasKey(v, name, f.word)),
    leadsLate: (v, f) =>
      CAPTION_CHECKS.leads(v, f) && f.seconds === Math.round((v.tookOver ?? 0) / 1_000_000),
    leadsSoon: (v, { leader }) => leads(v, leader),
    beats: (v, { leader }) => leads(v, leader),
    log: (v, f) => CAPTION_CHECKS.leads(v, f),
    logSoon: (v, { leader }) => leads(v, leader),
    term: (v, { leader, term, before, old, word }) =>
      leads(v, leader) &&
      v.ledIn.get(term) === leader &&
      v.ledIn.get(before) === old &&
      hasKey(v, leader, word),
    replicating: (v, f) => CAPTION_CHECKS.sent(v, f),
    commit: (v, { word }) => running(v.sim).some((one) => hasKey(v, one, word)),
    index: () => true,
    inside: (v, { leader }) => leads(v, leader),
    toWal: (v, f) => CAPTION_CHECKS.sent(v, f),
    revision: ({ sim }, { word, revision }) =>
      running(sim).some(
        (name) =>
          sim.member(name).server?.kv.range(fromBinaryString(word), null, revision).kvs?.[0]?.modRevision ===
          revision,
      ),
    whole: () => true,
  }

function running(sim: Simulation): readonly Name[] {
  return sim.members.filter(({ status }) => status === 'running').map(({ name }) => name)
}

function userRequests(sim: Simulation) {
  return sim.clients.find(({ name }) => name === USER_CLIENT_NAME)?.requests ?? []
}

function isPut(what: { readonly verb: string; readonly key?: string }, word: string): boolean {
  return what.verb === 'put' && what.key === word
}

function isAnswered(sim: Simulation, word: string): boolean {
  return userRequests(sim).some(({ what, state }) => isPut(what, word) && state === 'ok')
}

function hasKey({ sim }: Visit, name: Name, word: string): boolean {
  const member = sim.member(name)
  const kv = member.server?.kv ?? member.lastKvStore
  return (kv?.range(fromBinaryString(word)).count ?? 0) > 0
}

function isDown({ sim }: Visit, name: Name): boolean {
  return sim.member(name).status === 'down'
}

function nobodyLeads({ sim }: Visit): boolean {
  return sim.members.every(({ server }) => server?.node.status().role !== 'leader')
}

function leads({ sim }: Visit, name: Name): boolean {
  return sim.member(name).server?.node.status().role === 'leader'
}

/** Returns a member's granted votes so far, or -1 if it is not a candidate. */
function grantedVotes({ sim }: Visit, name: Name): number {
  const status = sim.member(name).server?.node.status()
  return status?.role === 'candidate' ? status.votes.filter(([, granted]) => granted).length : -1
}

function captionValues({ facts }: TourStep) {
  const text = (name: string): string => {
    const fact: CaptionValue | null | undefined = facts[name]
    return fact?.kind === 'member' ? fact.member : fact?.kind === 'code' ? fact.text : ''
  }
  const number = (name: string): number => {
    const fact = facts[name]
    return fact?.kind === 'count' ? fact.count : fact?.kind === 'term' ? fact.term : Number.NaN
  }
  return {
    ...{ word: text('word'), old: text('old'), leader: text('leader'), candidate: text('candidate') },
    revision: Number(text('revision')),
    ...{ quorum: number('quorum'), up: number('up'), down: number('down'), yes: number('yes') },
    ...{ votes: number('votes'), term: number('term'), before: number('before'), seconds: number('seconds') },
  }
}

/** Reports keys that disappeared from a member's list, which must never happen, even in a crash. */
function lostKeys(
  before: ReadonlyMap<Name, readonly string[]>,
  members: readonly MemberView[],
): readonly string[] {
  return members.flatMap(({ name, list }) => {
    const now = list.items.map(({ key }) => key)
    return (before.get(name) ?? [])
      .filter((word) => list.more === 0 && !now.includes(word))
      .map((word) => `${name} lost ${word}`)
  })
}

/** Performs random user actions, checking every caption, and returns the captions seen. */
function runRandomVisit(seed: number, acts: number): ReadonlySet<TourCaptionKey> {
  const rng = Rng.fromSeed(seed)
  const visit = new Visit(seed % 3 === 0 ? TOUR_RECORDING.seed : seed)
  const seen = new Set<TourCaptionKey>()
  let lists = new Map<Name, readonly string[]>()
  const checkStep = (): TourStep => {
    const now = visit.now()
    const step = pickTourStep(now, visit.seenSteps)
    const where = `seed ${seed}, ${visit.sim.pos.at} µs, told ${visit.seenSteps.join(' ')}: ${step.captionKey}`
    expect(
      CAPTION_CHECKS[step.captionKey](visit, captionValues(step)),
      `${where} ${JSON.stringify(step.facts)}`,
    ).toBe(true)
    expect(lostKeys(lists, now.world.members), where).toEqual([])
    lists = new Map(now.world.members.map(({ name, list }) => [name, list.items.map(({ key }) => key)]))
    seen.add(step.captionKey)
    return step
  }
  for (let act = 0; act < acts; act++) {
    const { id, action } = checkStep()
    const any = visit.sim.members[rng.below(5)]?.name ?? 'n1'
    const chance = rng.below(10)
    if (chance < 2)
      visit.act({ kind: visit.sim.member(any).status === 'down' ? 'restart' : 'crash', member: any })
    else if (chance < 3) visit.write(any)
    else {
      visit.seenSteps.push(id)
      if (action.kind === 'act') visit.act(action.input)
      if (action.kind === 'write') visit.write(action.to)
    }
    const until = visit.sim.pos.at + [3000, 40_000, 300_000, 1_300_000][rng.below(4)]!
    let lookAt = visit.sim.pos.at
    while ((visit.sim.nextAt() ?? Infinity) <= until) {
      visit.sim.step()
      if (visit.sim.pos.at < lookAt) continue
      checkStep()
      lookAt = visit.sim.pos.at + 4000
    }
  }
  return seen
}

test('every caption and key list is correct whatever order the user acts in', () => {
  const seen = new Set<TourCaptionKey>()
  for (const seed of fuzzSeeds(14)) for (const one of runRandomVisit(seed, 14)) seen.add(one)
  expect(seen.size).toBeGreaterThan(16)
})

test('the tour starts with the same two keys on five members that follow one leader', () => {
  const { world } = new Visit(TOUR_RECORDING.seed).now()
  expect(world.cluster.leader).toBe('n3')
  for (const { lead, role, list } of world.members) {
    expect(lead === 'n3' || role === 'leader').toBe(true)
    expect(list.items.map(({ key }) => key)).toEqual(['milk', 'eggs'])
  }
})

test.each([
  [USER_CLIENT_NAME, 'downMine'],
  [DEMO_CLIENT_NAME, 'down'],
])('with %s writing, each step is shown once and adds at most two layers', (writer, down) => {
  const visit = new Visit(TOUR_RECORDING.seed)
  visit.writer = writer
  const layers = new Set(BEGINNER_DETAIL_LEVEL.layers)
  const captions: string[] = []
  for (let i = 0; i < 4000 && captions.at(-1) !== 'whole'; i++) {
    const { id, captionKey, action, introduces } = pickTourStep(visit.now(), visit.seenSteps)
    expect(introduces.filter((layer) => !layers.has(layer)).length, id).toBeLessThanOrEqual(2)
    for (const layer of introduces) layers.add(layer)
    if (captions.at(-1) !== captionKey) {
      captions.push(captionKey)
    } else if (id !== 'sent' && i % 60 === 0) {
      visit.seenSteps.push(id)
      if (action.kind === 'act') visit.act(action.input)
      if (action.kind === 'write') visit.write(action.to)
    }
    const until = visit.sim.pos.at + 5000
    while ((visit.sim.nextAt() ?? Infinity) <= until) visit.sim.step()
    visit.sim.advanceTo(until)
  }
  expect(captions.join(' ')).toMatch(
    new RegExp(
      `^write sent storedSoon stored ${down} waits votesAsked (votesOne )?votes leads(Soon leads|Soon leadsLate|Late)? beats log replicating (logSoon )?commit term index inside toWal revision whole$`,
    ),
  )
  // The remaining layers add nothing to the picture of an idle cluster.
  expect(STAGE_LAYERS.filter((layer) => !layers.has(layer))).toEqual([
    'ballot',
    'memory',
    'brace',
    'time',
    'decision',
  ])
})
