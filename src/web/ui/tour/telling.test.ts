import { expect, test } from 'vitest'

import { Rng } from '../../../base/rng.ts'
import { bytesOfText } from '../../../base/byte-text.ts'
import type { Simulation } from '../../../sim/cluster/simulation.ts'
import { Player } from '../../../sim/cluster/player.ts'
import type { RunFact } from '../../../model/story/fact.ts'
import type { EntryView, MemberView } from '../../../model/protocol/view/world.ts'
import { READER } from '../../../model/input/client-name.ts'
import type { Input, Name } from '../../../model/input/input.ts'
import { GREETED_AT, GREETING } from '../../../model/recording/opening.ts'
import { Outcomes } from '../../../model/explain/outcomes.ts'
import { flightsOfWindow } from '../../../worker/views/flight.ts'
import { projectWorld } from '../../../worker/views/world.ts'
import { tell, type Now, type Telling, type TellingId } from './telling.ts'
import type { OpeningSentence } from './texts.ts'
import { seeds } from '../../../../tests/support/seeds.ts'

const WORDS = ['bread', 'tea', 'rice', 'salt', 'corn', 'soap', 'figs', 'plums']

/** A run under the hands of somebody who has just come, with what only the trace remembers. */
class Visit {
  readonly sim: Simulation
  readonly told: TellingId[] = []
  readonly ledIn = new Map<number, Name>()
  private readonly entries = new Map<string, EntryView>()
  private readonly outcomes = new Outcomes()
  private traced = 0
  private crashedAt: number | null = null
  tookOver: number | null = null
  written = 0

  constructor(seed: number) {
    const player = Player.start({ ...GREETING, seed })
    player.runTo(GREETED_AT)
    this.sim = player.sim
  }

  act(input: Input): void {
    if (this.sim.refuses(input) !== null) return
    if (input.kind === 'crash') this.crashedAt = this.sim.pos.at
    this.sim.apply(input)
  }

  write(to: Name): void {
    const key = WORDS[this.written++ % WORDS.length] ?? ''
    this.act({ kind: 'client', client: READER, request: { verb: 'put', key, value: '1' }, to: [to] })
  }

  now(): Now {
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
      world: projectWorld(sim, { violations: [], checkers: 0, outcomes: this.outcomes }),
      flights: flightsOfWindow(sim),
      at: sim.pos.at,
      tookOver: this.tookOver,
      entryAt: (index, term) => this.entries.get(`${index}:${term}`),
    }
  }
}

/** What each sentence says, looked up in the simulation itself. */
const HOLDS: Record<OpeningSentence, (visit: Visit, f: ReturnType<typeof read>) => boolean> = {
  write: ({ sim }) => running(sim).length === 5 && asked(sim).length === 0,
  sent: ({ sim }, { word }) => asked(sim).some(({ what, state }) => isPut(what, word) && state === 'waiting'),
  storedSoon: (v, { word }) => isAnswered(v.sim, word) && running(v.sim).some((one) => !keeps(v, one, word)),
  stored: (v, { word }) => isAnswered(v.sim, word) && running(v.sim).every((one) => keeps(v, one, word)),
  one: (v, { word }) => running(v.sim).length === 4 && running(v.sim).every((one) => keeps(v, one, word)),
  oneSoon: ({ sim }) => running(sim).length === 4 && sim.leader() !== null,
  several: (v, { word, down }) =>
    running(v.sim).length === 5 - down && running(v.sim).some((one) => keeps(v, one, word)),
  wrote: (v, { word, down }) => running(v.sim).length === 5 - down && isAnswered(v.sim, word),
  silent: ({ sim }, { quorum }) => running(sim).length < quorum,
  back: ({ sim }, { word, quorum }) => isAnswered(sim, word) && running(sim).length >= quorum,
  downMine: (v, f) => HOLDS.down(v, f) && HOLDS.downMineSoon(v, f),
  down: (v, { old, up, word }) =>
    isDown(v, old) && running(v.sim).length === up && running(v.sim).every((one) => keeps(v, one, word)),
  downMineSoon: (v, { old }) =>
    isDown(v, old) && asked(v.sim).findLast(({ state }) => state === 'ok')?.to === old,
  downSoon: (v, { old }) => isDown(v, old),
  waits: (v, { old }) => isDown(v, old) && nobodyLeads(v),
  waitsAll: (v) => nobodyLeads(v),
  votesAsked: (v, { candidate }) => stands(v, candidate) >= 0,
  votesOne: (v, { candidate }) => stands(v, candidate) >= 1,
  votes: (v, { candidate, yes, votes }) => stands(v, candidate) <= votes && votes === yes + 1,
  leads: (v, f) => leads(v, f.leader) && v.sim.members.every(({ name }) => keeps(v, name, f.word)),
  leadsLate: (v, f) => HOLDS.leads(v, f) && f.seconds === Math.round((v.tookOver ?? 0) / 1_000_000),
  leadsSoon: (v, { leader }) => leads(v, leader),
  beats: (v, { leader }) => leads(v, leader),
  log: (v, f) => HOLDS.leads(v, f),
  logSoon: (v, { leader }) => leads(v, leader),
  term: (v, { leader, term, before, old, word }) =>
    leads(v, leader) && v.ledIn.get(term) === leader && v.ledIn.get(before) === old && keeps(v, leader, word),
  whole: () => true,
}

function running(sim: Simulation): readonly Name[] {
  return sim.members.filter(({ status }) => status === 'running').map(({ name }) => name)
}

function asked(sim: Simulation) {
  return sim.clients.find(({ name }) => name === READER)?.requests ?? []
}

function isPut(what: { readonly verb: string; readonly key?: string }, word: string): boolean {
  return what.verb === 'put' && what.key === word
}

function isAnswered(sim: Simulation, word: string): boolean {
  return asked(sim).some(({ what, state }) => isPut(what, word) && state === 'ok')
}

function keeps({ sim }: Visit, name: Name, word: string): boolean {
  const member = sim.member(name)
  const kv = member.server?.kv ?? member.had
  return (kv?.range(bytesOfText(word)).count ?? 0) > 0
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

/** Its votes so far; −1 when it does not ask for any. */
function stands({ sim }: Visit, name: Name): number {
  const status = sim.member(name).server?.node.status()
  return status?.role === 'candidate' ? status.votes.filter(([, granted]) => granted).length : -1
}

function read({ facts }: Telling) {
  const text = (name: string): string => {
    const fact: RunFact | null | undefined = facts[name]
    return fact?.kind === 'member' ? fact.member : fact?.kind === 'code' ? fact.text : ''
  }
  const number = (name: string): number => {
    const fact = facts[name]
    return fact?.kind === 'count' ? fact.count : fact?.kind === 'term' ? fact.term : Number.NaN
  }
  return {
    ...{ word: text('word'), old: text('old'), leader: text('leader'), candidate: text('candidate') },
    ...{ quorum: number('quorum'), up: number('up'), down: number('down'), yes: number('yes') },
    ...{ votes: number('votes'), term: number('term'), before: number('before'), seconds: number('seconds') },
  }
}

/** Words only come to a list, whatever happens to its server. */
function lostWords(
  before: ReadonlyMap<Name, readonly string[]>,
  members: readonly MemberView[],
): readonly string[] {
  return members.flatMap(({ name, list }) => {
    const now = list.words.map(({ key }) => key)
    return (before.get(name) ?? [])
      .filter((word) => list.more === 0 && !now.includes(word))
      .map((word) => `${name} lost ${word}`)
  })
}

/** Whoever comes does anything, in any order. Answers with what was said. */
function walk(seed: number, acts: number): ReadonlySet<OpeningSentence> {
  const rng = Rng.fromSeed(seed)
  const visit = new Visit(seed % 3 === 0 ? GREETING.seed : seed)
  const seen = new Set<OpeningSentence>()
  let lists = new Map<Name, readonly string[]>()
  const look = (): Telling => {
    const now = visit.now()
    const telling = tell(now, visit.told)
    const where = `seed ${seed}, ${visit.sim.pos.at} µs, told ${visit.told.join(' ')}: ${telling.sentence}`
    expect(HOLDS[telling.sentence](visit, read(telling)), `${where} ${JSON.stringify(telling.facts)}`).toBe(
      true,
    )
    expect(lostWords(lists, now.world.members), where).toEqual([])
    lists = new Map(now.world.members.map(({ name, list }) => [name, list.words.map(({ key }) => key)]))
    seen.add(telling.sentence)
    return telling
  }
  for (let act = 0; act < acts; act++) {
    const { id, next } = look()
    const any = visit.sim.members[rng.below(5)]?.name ?? 'n1'
    const chance = rng.below(10)
    if (chance < 2)
      visit.act({ kind: visit.sim.member(any).status === 'down' ? 'restart' : 'crash', member: any })
    else if (chance < 3) visit.write(any)
    else {
      visit.told.push(id)
      if (next.does === 'act') visit.act(next.input)
      if (next.does === 'write') visit.write(next.to)
    }
    const until = visit.sim.pos.at + [3000, 40_000, 300_000, 1_300_000][rng.below(4)]!
    let lookAt = visit.sim.pos.at
    while ((visit.sim.nextAt() ?? Infinity) <= until) {
      visit.sim.step()
      if (visit.sim.pos.at < lookAt) continue
      look()
      lookAt = visit.sim.pos.at + 4000
    }
  }
  return seen
}

test('in whatever order a newcomer acts, each sentence and each list holds', () => {
  const seen = new Set<OpeningSentence>()
  for (const seed of seeds(14)) for (const one of walk(seed, 14)) seen.add(one)
  expect(seen.size).toBeGreaterThan(16)
})

test('a newcomer finds the same two words on five lists, and everybody follows one leader', () => {
  const { world } = new Visit(GREETING.seed).now()
  expect(world.cluster.leader).toBe('n3')
  for (const { lead, role, list } of world.members) {
    expect(lead === 'n3' || role === 'leader').toBe(true)
    expect(list.words.map(({ key }) => key)).toEqual(['milk', 'eggs'])
  }
})

test('whoever only watches is told everything once, and ends with the whole instrument', () => {
  const visit = new Visit(GREETING.seed)
  const said: string[] = []
  for (let i = 0; i < 4000 && said.at(-1) !== 'whole'; i++) {
    const { id, sentence, next } = tell(visit.now(), visit.told)
    if (said.at(-1) !== sentence) {
      said.push(sentence)
    } else if (id !== 'sent' && i % 60 === 0) {
      visit.told.push(id)
      if (next.does === 'act') visit.act(next.input)
      if (next.does === 'write') visit.write(next.to)
    }
    const until = visit.sim.pos.at + 5000
    while ((visit.sim.nextAt() ?? Infinity) <= until) visit.sim.step()
    visit.sim.advanceTo(until)
  }
  expect(said.join(' ')).toMatch(
    /^write sent storedSoon stored downMine waits votesAsked (votesOne )?votes leads(Soon leads|Soon leadsLate|Late)? beats log sent (logSoon )?term whole$/,
  )
})
