import { expect, test } from 'vitest'

import { askWhy } from './support/why-fuzz/why-run.ts'
import { Player } from '../src/sim/cluster/player.ts'
import { CHECKERS } from '../src/sim/cluster/checkers/index.ts'
import { RULE_NAMES, type RuleName } from '../src/model/recording/config.ts'
import type { Recording } from '../src/model/recording/recording.ts'
import { endOf, type Pos } from '../src/model/position.ts'
import { firstRun, played } from './played.ts'
import { seeds } from './support/seeds.ts'

/** Without its rule each story breaks a promise; with the rule the same actions break none. */
const BREAKS: Readonly<Record<RuleName, string>> = {
  'stale-log-vote-check': 'leader-completeness',
  'persist-vote': 'election-safety',
  'fsync-before-answer': 'durability-of-acknowledged-writes',
  'commit-own-term': 'leader-completeness',
  'log-matching-check': 'log-matching',
  'majority-quorum': 'state-machine-safety',
  'read-index-confirmation': 'linearizability',
  'no-op': 'prompt-commit',
  'pre-vote': 'pre-vote',
  'check-quorum': 'check-quorum',
  'strict-reconfig-check': 'strict-reconfig-check',
}

/** In the story of the no-op a member is down, and then nobody has promised to be prompt. */
const NO_OP = `# No no-op

~~~lab
set rulesOff=no-op
campaign n1
wait 1s
etcdctl put color red &
wait 30ms
crash n1
wait 8s
~~~`

function brokenIn(recording: Recording, until: Pos): readonly string[] {
  const checkers = CHECKERS.map((kind) => ({ name: kind.name, checker: kind.create() }))
  const broken = new Set<string>()
  let seen = 0
  Player.start(recording).runTo(until, (sim) => {
    const events = sim.trace.range(seen, sim.trace.length)
    seen = sim.trace.length
    for (const { name, checker } of checkers) if (checker.observe(events, sim).length > 0) broken.add(name)
  })
  return [...broken]
}

test.each(RULE_NAMES)('%s is needed', (rule) => {
  for (const seed of seeds(1)) {
    const { recording, lines } =
      (rule === 'no-op' ? played(NO_OP, { seed }).runs[0] : undefined) ?? firstRun(`rule-${rule}`, seed)
    // A promise to do something in time breaks when that time is over.
    const end = endOf((lines.at(-1)?.to.at ?? 0) + 2_000_000)
    expect(recording.config.rulesOff).toEqual([rule])
    expect(brokenIn(recording, end)).toContain(BREAKS[rule])
    expect(brokenIn({ ...recording, config: { ...recording.config, rulesOff: [] } }, end)).toEqual([])
  }
})

test.each(RULE_NAMES)('without %s the page says nothing that is not true', (rule) => {
  const { recording, lines } = firstRun(`rule-${rule}`)
  const { claims, false: wrong, contradictions } = askWhy(recording, lines.at(-1)?.to.at ?? 0, [])
  expect(claims).toBeGreaterThan(100)
  expect([...wrong, ...contradictions]).toEqual([])
})
