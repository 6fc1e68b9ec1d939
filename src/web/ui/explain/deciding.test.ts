import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'

import { played } from '../../../../tests/played.ts'
import { Player } from '../../../sim/cluster/player.ts'
import type { PlayedRun } from '../../../model/story/story.ts'
import { CODE_PLACES, type CodePlace, type CodeValue, type Deciding } from '../../../model/claims/deciding.ts'
import { START } from '../../../model/position.ts'
import type { Around } from '../../../model/explain/around.ts'
import { decidingOf } from '../../../model/explain/deciding.ts'
import { explain } from '../../../model/explain/explain.ts'
import { hasCard } from '../../../model/events/telling.ts'
import { Outcomes } from '../../../model/explain/outcomes.ts'
import { projectWorld } from '../../../worker/views/world.ts'
import { excerptOf, piecesOf } from './excerpt.ts'

const engine = fileURLToPath(new URL('../../../etcd/', import.meta.url))
const expressions = new Map<CodePlace, string>()

function expressionOf(place: CodePlace): string {
  const known = expressions.get(place)
  if (known !== undefined) return known
  const excerpt = excerptOf(readFileSync(engine + CODE_PLACES[place].file, 'utf8'), place)
  if (excerpt === null) throw new Error(`the source has no line for ${place}`)
  expressions.set(place, excerpt.expression)
  return excerpt.expression
}

/** The line of the source as it stands, with the values that the card shows in the place of its variables. */
function evaluated({ place, values }: Deciding): CodeValue {
  const text = piecesOf(expressionOf(place), Object.keys(values))
    .map((piece, i) => (i % 2 === 0 ? piece : JSON.stringify(values[piece])))
    .join('')
  return runInNewContext(text) as CodeValue
}

function lookAt({ recording, lines }: PlayedRun, look: (code: Deciding, what: unknown) => void): void {
  const player = Player.start(recording)
  const known = { violations: [], checkers: 0, outcomes: new Outcomes() }
  let traced = 0
  player.runTo(lines.at(-1)?.to ?? START, (sim) => {
    const events = sim.trace.since(traced).filter(hasCard)
    traced = sim.trace.length
    if (events.length === 0) return
    const around: Around = {
      world: projectWorld(sim, known),
      config: sim.config,
      past: sim.trace,
      entryOf: () => null,
      came: () => null,
    }
    for (const event of events) {
      const card = explain(event, around)
      const code = card === null ? null : decidingOf(card, around)
      if (code !== null) look(code, event)
    }
  })
}

const STALE = `
  set members=5
  set preVote=false
  campaign n1
  wait until leader
  partition n5 | n1 n2 n3 n4
  etcdctl put color blue --endpoints=127.0.0.1:52379 &
  etcdctl put color red
  wait 100ms
  crash n1
  heal
  campaign n5
  wait 3s
  restart n1
  wait 500ms`

/** Together they have every decision that a card shows the code of. */
const SCRIPTS = [
  STALE,
  `set checkQuorum=false\n${STALE}`,
  `
    set members=3
    set preVote=false
    campaign n1
    wait until leader
    partition n1 | n2 n3
    etcdctl put color blue &
    wait 4s
    heal
    wait 300ms`,
  `
    set members=3
    set rulesOff=stale-log-vote-check
    wait until leader`,
  `
    set members=3
    set workload=5
    set snapshotCount=10
    set snapshotCatchUpEntries=5
    wait until leader
    transfer n2
    wait 1s
    crash n1
    wait 5s
    restart n1
    wait 1s`,
  `
    set members=1
    wait until leader
    etcdctl member add n4 --learner --peer-urls=http://127.0.0.1:42380
    etcdctl member promote $n4
    etcdctl member add n2 --peer-urls=http://127.0.0.1:22380 &
    wait 1s
    etcdctl member add n3 --peer-urls=http://127.0.0.1:32380 &
    etcdctl member remove $n1`,
  `
    set members=5
    set preVote=false
    latency n4 -> n1 200ms
    latency n4 -> n3 4000ms
    latency n4 -> n5 200ms
    drop next MsgVote from n2 to n5
    campaign n4
    campaign n2
    wait 300ms
    crash n2
    wait 5s`,
  `
    set members=3
    set release=3.4
    wait until leader
    etcdctl member add n4 --peer-urls=http://127.0.0.1:42380
    etcdctl member remove $n3
    etcdctl member remove $n2`,
]

test('the line of the source that a card shows gives, with the values that it shows, what the run decided', () => {
  const seen = new Set<CodePlace>()
  const wrong: unknown[] = []
  const look = (code: Deciding, what: unknown): void => {
    seen.add(code.place)
    if (evaluated(code) !== code.gives) wrong.push({ code, what })
  }
  for (const script of SCRIPTS) {
    for (const run of played(`# A script\n\n~~~lab\n${script}\n~~~`).runs) lookAt(run, look)
  }
  expect(wrong.slice(0, 3)).toEqual([])
  expect(Object.keys(CODE_PLACES).filter((place) => !seen.has(place as CodePlace))).toEqual([])
})
