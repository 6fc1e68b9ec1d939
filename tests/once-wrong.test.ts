import { expect, test } from 'vitest'

import { askWhy } from './support/why-fuzz/why-run.ts'
import { LabRunner } from '../src/sim/script/lab-runner.ts'
import { Simulation } from '../src/sim/cluster/simulation.ts'
import { plain } from '../src/web/i18n/part.ts'
import { calmSentence } from '../src/web/i18n/captions/calm.ts'
import { sentence } from '../src/web/i18n/captions/sentence.ts'
import { sayCard } from '../src/web/i18n/explain/say.ts'
import type { World } from '../src/model/protocol/view/world.ts'
import type { Card } from '../src/model/claims/card.ts'
import type { EntryStands } from '../src/model/claims/claim.ts'
import { defaultConfig } from '../src/model/recording/config.ts'
import { parseLabScript } from '../src/model/script/lab-script.ts'
import { endOf } from '../src/model/position.ts'
import { RECORDING_VERSION } from '../src/model/recording/recording.ts'
import type { TraceKind, TraceOf } from '../src/model/events/trace.ts'
import { entryStands } from '../src/model/explain/entry-stands.ts'
import { SeekableRun } from '../src/worker/seekable-run.ts'
import { whyView } from '../src/worker/panels/why.ts'
import { projectWorld } from '../src/worker/views/world.ts'
import { ourStory } from './played.ts'

/** What the page once said of a run that the same run refuted, each with the moment at which it was seen. */

const FIVE = { ...defaultConfig(5, '3.4'), fsyncMs: 1 }

/** A reader at the end of a script, n1 leading from its first moments. */
function after(script: string, config = FIVE): SeekableRun {
  const lines = parseLabScript(`wait 50ms\ncampaign n1\nwait 300ms\n${script}`)
  if (!lines.ok) throw new Error(lines.error)
  const runner = new LabRunner(Simulation.create(1, config))
  runner.runScript(lines.value)
  const course = new SeekableRun(
    { version: RECORDING_VERSION, seed: 1, config, inputs: runner.inputs },
    [],
    false,
  )
  course.moveTo(endOf(runner.pos.at))
  return course
}

function lastOf<K extends TraceKind>({ sim }: SeekableRun, kind: K): TraceOf<K> {
  const event = sim.trace.since(0).findLast((one) => one.kind === kind)
  if (event === undefined) throw new Error(`no ${kind}`)
  return event as TraceOf<K>
}

function why(run: SeekableRun, event: TraceOf<TraceKind>): Card {
  const { card } = whyView({ run, at: run.sim.pos }, run.simAt(event), {
    about: 'why',
    event: event.id,
  })
  if (card === null) throw new Error('nothing to explain')
  return card
}

const worldOf = (course: SeekableRun): World => projectWorld(course.sim, course.knownAt(course.sim.pos))
const textOf = (card: Card): string => plain(sayCard(card, 'en').text)

const CUT_OFF = `partition n1 n2 | n3 n4 n5
as c1 etcdctl --endpoints=http://127.0.0.1:2379 --command-timeout=300ms put a x &
wait 400ms
`

test('why a client gave up names the logs that had its write, however long after the healing it is asked', () => {
  const then = after(CUT_OFF)
  const later = after(`${CUT_OFF}wait 2s\nheal\nwait 1s`)
  const card = why(later, lastOf(later, 'client-done'))
  expect(card.more).toContainEqual(
    expect.objectContaining({ kind: 'write', stands: 'uncommitted', members: ['n1', 'n2'] }),
  )
  expect(textOf(card)).toContain('struck out by n4’s term 4')
  // Who stands there has not seen the end, but the run goes on to it.
  const { more } = why(then, lastOf(then, 'client-done'))
  expect(more.find(({ kind }) => kind === 'write')).toEqual(card.more.find(({ kind }) => kind === 'write'))
})

test('what a deposed leader left open may be committed after all, and its card says so', () => {
  const others = (what: string): string => ['n3', 'n4', 'n5'].map((name) => `${what} ${name}\n`).join('')
  const put = 'as c1 etcdctl --endpoints=http://127.0.0.1:2379 --command-timeout=300ms put a x &\n'
  const course = after(`${others('crash')}${put}wait 2s\n${others('restart')}campaign n1\nwait 1s`)
  const card = why(course, lastOf(course, 'quorum-lost'))
  expect(textOf(card)).toContain('whoever leads next decides')
  expect(textOf(why(course, lastOf(course, 'client-done')))).toContain('committed after all, revision 2')
})

test('an entry that a majority has on disk is not committed before its leader has heard of that', () => {
  const slow = ['n2', 'n3', 'n4', 'n5'].map((name) => `latency ${name} -> n1 400ms`).join('\n')
  const course = after(`${slow}\nas c1 etcdctl --endpoints=http://127.0.0.1:2379 put a x`)
  course.moveTo({ at: 450_000, seq: 0 })
  const { index } = lastOf(course, 'proposed')
  const term = 2
  expect(entryStands(worldOf(course), index, term)).toMatchObject({
    fate: 'unheard',
    holders: ['n1', 'n2', 'n3', 'n4', 'n5'],
    counted: ['n1'],
  })
  const { card } = whyView({ run: course, at: course.sim.pos }, course.sim, { about: 'why', index, term })
  expect(textOf(card!)).toBe('5 of 5 disks have it. Stored is not enough: n1 must know.')
})

test('a candidate has no vote before its own is on its disk, and no sentence counts it', () => {
  const course = after('slow-disk n2 50ms\ncrash n1\ncampaign n2\nwait 10ms')
  expect(worldOf(course).members[1]?.ballots?.votes).toEqual([])
  expect(plain(sentence(lastOf(course, 'campaign'), 'en')!)).toBe(
    'n2 stands for leader in term 3: it needs 3 of 5 votes.',
  )
})

test('while two members ask for votes nobody is said to wait for a timer', () => {
  const course = after('crash n1\ncampaign n2\ncampaign n3\nwait 5ms')
  expect(plain(calmSentence(worldOf(course), 'en'))).toBe(
    'Nobody leads: n2 and n3 ask for votes, and no majority has answered yet.',
  )
})

test('a leader that is cut off with a minority still leads its term, and the calm says so', () => {
  const course = after('partition n1 n2 | n3 | n4 | n5\nwait 3s', { ...FIVE, checkQuorum: false })
  expect(plain(calmSentence(worldOf(course), 'en'))).toBe(
    'n1 leads term 2 without a majority: with itself it has 2 of 5 voters, and 3 are needed.',
  )
})

test('in Figure 8 an entry is struck that was on three disks of five, and every sentence about it holds', () => {
  const told: EntryStands[] = []
  for (const { recording, lines } of ourStory('figure-8').runs) {
    const outcome = askWhy(recording, (lines.at(-1)?.to.at ?? 0) + 200_000, [], (said) => {
      if ('kind' in said && said.kind === 'entry') told.push(said)
    })
    expect(outcome.false).toEqual([])
  }
  const struck = told.filter(({ fate }) => fate === 'struck').map(({ index, term }) => `${index} ${term}`)
  expect(told.some((one) => one.holders.length >= 3 && struck.includes(`${one.index} ${one.term}`))).toBe(
    true,
  )
})

test('without the rule of the majority, no majority is said to have confirmed a read', () => {
  const course = after('etcdctl get a', { ...FIVE, rulesOff: ['majority-quorum'] })
  const confirmed = lastOf(course, 'read-index')
  expect(plain(sentence(confirmed, 'en')!)).toContain('needs no majority')
  expect(textOf(why(course, confirmed))).toContain('another leader may have committed more')
})
