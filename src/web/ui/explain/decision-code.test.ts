import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'

import { playStoryOrThrow } from '../../../../tests/support/play-story.ts'
import { RecordingPlayer } from '../../../sim/cluster/player.ts'
import type { PlayedStoryRun } from '../../../story/story.ts'
import {
  DECISION_SOURCE_LINES,
  type DecisionSourceLineId,
  type SourceVariableValue,
  type SourceLineDecision,
} from '../../../model/claims/code-decision.ts'
import { START_POS } from '../../../model/position.ts'
import type { WhyCardInputs } from '../../../worker/explain/explain-context.ts'
import { findDecidingSourceLine } from '../../../worker/explain/find-code-decision.ts'
import { explainEvent } from '../../../worker/explain/explain.ts'
import { hasWhyCard } from '../../../model/events/event-display.ts'
import { RequestTracker } from '../../../worker/frames/request-tracker.ts'
import { buildWorldFromSim } from '../../../worker/frames/world.ts'
import { extractCodeExcerpt } from '../../../model/claims/code-excerpt.ts'
import { splitAtVariables } from './DecisionSourceExcerpt.tsx'

const engine = fileURLToPath(new URL('../../../etcd/', import.meta.url))
const expressions = new Map<DecisionSourceLineId, string>()

function expressionOf(place: DecisionSourceLineId): string {
  const known = expressions.get(place)
  if (known !== undefined) return known
  const excerpt = extractCodeExcerpt(readFileSync(engine + DECISION_SOURCE_LINES[place].file, 'utf8'), place)
  if (excerpt === null) throw new Error(`the source has no line for ${place}`)
  expressions.set(place, excerpt.expression)
  return excerpt.expression
}

/** Evaluates the actual source expression, with the values shown on the card substituted for its variables. */
function evaluateDecision({ site, values }: SourceLineDecision): SourceVariableValue {
  const text = splitAtVariables(expressionOf(site), Object.keys(values))
    .map((piece, i) => (i % 2 === 0 ? piece : JSON.stringify(values[piece])))
    .join('')
  return runInNewContext(text) as SourceVariableValue
}

function forEachDecision(
  { recording, lines }: PlayedStoryRun,
  visit: (code: SourceLineDecision, what: unknown) => void,
): void {
  const player = RecordingPlayer.start(recording)
  const known = { violations: [], checkers: 0, requests: new RequestTracker() }
  let traced = 0
  player.runTo(lines.at(-1)?.to ?? START_POS, (sim) => {
    const events = sim.trace.since(traced).filter(hasWhyCard)
    traced = sim.trace.length
    if (events.length === 0) return
    const context: WhyCardInputs = {
      world: buildWorldFromSim(sim, known),
      config: sim.config,
      past: sim.trace,
      clockPercentOf: () => 100,
      entryOf: () => null,
      outcomeOf: () => null,
    }
    for (const event of events) {
      const card = explainEvent(event, context)
      const code = card === null ? null : findDecidingSourceLine(card, context)
      if (code !== null) visit(code, event)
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

/** Lab scripts that together cover every decision for which a why-card shows code. */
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

test('the source line on a why-card, evaluated with the values shown, gives the decision that the run made', () => {
  const seen = new Set<DecisionSourceLineId>()
  const wrong: unknown[] = []
  const visit = (code: SourceLineDecision, what: unknown): void => {
    seen.add(code.site)
    if (evaluateDecision(code) !== code.result) wrong.push({ code, what })
  }
  for (const script of SCRIPTS) {
    for (const run of playStoryOrThrow(`# A script\n\n~~~lab\n${script}\n~~~`).runs)
      forEachDecision(run, visit)
  }
  expect(wrong.slice(0, 3)).toEqual([])
  expect(
    Object.keys(DECISION_SOURCE_LINES).filter((place) => !seen.has(place as DecisionSourceLineId)),
  ).toEqual([])
})

test('a source with CRLF line ends gives the same excerpts', () => {
  for (const site of Object.keys(DECISION_SOURCE_LINES) as DecisionSourceLineId[]) {
    const lines = readFileSync(engine + DECISION_SOURCE_LINES[site].file, 'utf8').split(/\r?\n/)
    expect(extractCodeExcerpt(lines.join('\r\n'), site)).toEqual(extractCodeExcerpt(lines.join('\n'), site))
  }
})
