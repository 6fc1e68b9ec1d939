/**
 * Follows the advice in why-cards, notices and errors. `offers.test.ts` takes the links of captions, and
 * `failed-commands.test.ts` follows the story checker.
 */
import { expect, test, vi } from 'vitest'

import { formatWhyCard } from '../../src/i18n/format-why-card.ts'
import { partsToPlainText } from '../../src/i18n/text-part.ts'
import { getLanguagePack } from '../../src/i18n/translator.ts'
import { classifyFatalError } from '../../src/model/events/processes.ts'
import { listVoteOffers } from '../../src/model/frames/vote-offers.ts'
import type { World } from '../../src/model/frames/world.ts'
import { MAX_RUN_MICROS, posAtEndOfInstant } from '../../src/model/position.ts'
import { MAX_PLAYGROUND_MEMBERS } from '../../src/model/recording/default-members.ts'
import type { Simulation } from '../../src/sim/cluster/simulation.ts'
import type { Session } from '../../src/web/session/session.ts'
import { showLineFailure } from '../../src/web/ui/shared/line-failure.ts'
import { RequestTracker } from '../../src/worker/frames/request-tracker.ts'
import { buildWorldFromSim } from '../../src/worker/frames/world.ts'
import { planGoal } from '../../src/worker/plan/planner.ts'
import { startActingWorker } from '../support/acting-worker.ts'
import {
  BUTTONS,
  CASES,
  HOUR_ADVICE,
  LIMIT_ADVICE,
  OBSTACLES,
  REJECTED_VOTE_ADVICE,
  REMOVE,
} from '../support/advice-cases.ts'
import { createTestRecording } from '../support/runs.ts'
import { eventsOfKind, playLabScript } from '../support/play.ts'
import { createStaticSession } from '../support/static-session.tsx'

/** Plays a script with semicolons between its lines, on a cluster that n1 leads. Settings come first. */
function play(script: string, members = 3) {
  const lines = script.split('; ')
  const settings = lines.filter((line) => line.startsWith('set '))
  const start = ['campaign n1', 'wait until leader', 'wait 100ms', 'etcdctl put tea hot', 'wait 100ms']
  return playLabScript([...settings, ...start, ...lines.slice(settings.length)].join('\n'), 1, members)
}

/** Returns what a run has told its user: the last line's output, and the why-cards of its exits, alarms and refusals. */
function readAdvice({ sim, out }: ReturnType<typeof play>): string {
  const { citedRules } = getLanguagePack('en')
  const exits = eventsOfKind(sim, 'stopped')
  const cards = [...exits, ...eventsOfKind(sim, 'member-change-rejected')].map((subject) =>
    partsToPlainText(formatWhyCard({ subject, relatedFacts: [] } as never, 'en').text),
  )
  const rules = [
    ...exits.flatMap(({ text }) => classifyFatalError(text) ?? []),
    ...eventsOfKind(sim, 'alarm').map(() => 'quota' as const),
  ]
  return [out.at(-1), ...cards, ...rules.map((id) => citedRules[id].rule)].join('\n')
}

function readWorld(sim: Simulation): World {
  const requests = new RequestTracker()
  for (const event of sim.trace.since(0)) requests.observe(event, sim)
  return buildWorldFromSim(sim, { violations: [], checkers: null, requests })
}

test.each(CASES.map(([advice, situation, remedy]) => ({ advice, situation, remedy })))(
  'following "$advice" works (case %$)',
  ({ advice, situation, remedy }) => {
    const before = play(situation)
    expect(readAdvice(before)).toContain(advice)
    const { results } = play(`${situation}; ${remedy}`)
    expect(results.slice(before.results.length).filter(({ exit }) => exit !== 0)).toEqual([])
  },
)

test('without a quorum, a refused removal does not advise another removal', () => {
  const advice = readAdvice(play(`wait 6s; crash n3; crash n2; wait 100ms; etcdctl member remove $n1`))
  expect(advice).toMatch(/Try again once more have been connected that long\. Nothing/)
})

test.each(
  ['set paper=false', 'set paper=true', 'set release=3.4'].flatMap((set) =>
    [3, 5].map((n) => [set, n] as const),
  ),
)(`"${REJECTED_VOTE_ADVICE}" leads to a rejected vote after "%s" with %i members`, (set, members) => {
  const { sim } = play(`${set}; crash n3; etcdctl put tea iced; wait 100ms`, members)
  expect(listVoteOffers(readWorld(sim))).toMatchObject([{ name: 'n3' }])
  const plan = planGoal(sim, { kind: 'ask-for-votes', member: 'n3' })
  expect(plan.ok && eventsOfKind(plan.value.sim, 'vote').some(({ reason }) => reason === 'stale-log')).toBe(
    true,
  )
})

test.each(OBSTACLES)('if asking for votes ends with %s, "%s" works', (why, _, situation, remedy) => {
  const ask = (script: string) => planGoal(play(script).sim, { kind: 'ask-for-votes', member: 'n3' })
  expect(ask(situation)).toMatchObject({ error: { why } })
  expect(ask(`${situation}; ${remedy}`).ok).toBe(true)
})

test(`in a full playground, "${LIMIT_ADVICE}" works`, () => {
  const add = (script: string) =>
    planGoal(play(script, MAX_PLAYGROUND_MEMBERS).sim, { kind: 'add-member', learner: false, start: true })
  expect(add('wait 5s')).toMatchObject({ error: { why: 'member-limit' } })
  const plan = add(`wait 5s; ${REMOVE}`)
  expect(plan.ok && plan.value.requests.at(-1)).toMatchObject({ what: { verb: 'member-add' }, state: 'ok' })
})

test(`at the end of the hour, "${HOUR_ADVICE}" works`, () => {
  const worker = startActingWorker(createTestRecording([], 1), posAtEndOfInstant(MAX_RUN_MICROS - 2_000_000))
  const wait = (duration: string) => worker.line(`wait ${duration}`, { watch: false })
  expect(wait('5s')).toEqual({ why: 'line-too-late' })
  expect(wait('1s')).toMatchObject({ exit: 0 })
  worker.skip(-10_000)
  expect(wait('5s')).toMatchObject({ exit: 0 })
})

/** Returns the explanation that a button gives if the last line of a script fails. */
function explainButton(script: string): string | undefined {
  const { sim, out } = play(script)
  const showNotice = vi.fn<Session['showNotice']>()
  showLineFailure({ ...createStaticSession(readWorld(sim)), showNotice }, 'Crash', out.at(-1) ?? '')
  return showNotice.mock.calls[0]?.[2]?.explanation
}

test.each(BUTTONS)('if a button’s line fails, "%s" works', (advice, situation, remedy, line) => {
  expect(explainButton(`${situation}; ${line}`)).toContain(advice)
  expect(play(`${situation}; ${remedy}; ${line}`).results.at(-1)?.exit).toBe(0)
})

test('a button does not advise restarting members that are paused or wiped', () => {
  expect(explainButton('pause n2; crash n3; wipe n3; crash follower')).toBeUndefined()
})
