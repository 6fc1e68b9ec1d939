import { expect, test } from 'vitest'

import { verifyExplanations } from '../support/why-fuzz/verify-explanations.ts'
import { LabScriptRunner } from '../../src/sim/script/lab-runner.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { partsToPlainText } from '../../src/i18n/text-part.ts'
import { formatWhyCard } from '../../src/i18n/format-why-card.ts'
import { findClusterCondition } from '../../src/model/frames/cluster-condition.ts'
import { formatEventCaption } from '../../src/i18n/captions.ts'
import type { World } from '../../src/model/frames/world.ts'
import type { WhyCardData } from '../../src/model/claims/why-card.ts'
import type { EntryReplicationStatus } from '../../src/model/claims/claim.ts'
import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { RECORDING_VERSION } from '../../src/model/recording/recording.ts'
import type { TraceEventKind, TraceEventOf } from '../../src/model/events/trace.ts'
import { getEntryReplicationStatus } from '../../src/model/frames/entry-status.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { buildWhyCardResponse } from '../../src/worker/panels/why.ts'
import { buildWorldFromSim } from '../../src/worker/frames/world.ts'
import { playBuiltInStory } from '../support/play-story.ts'

/** Regression tests for captions and why-cards that once contradicted the run they described. */

const FIVE = { ...defaultClusterConfig(5, '3.4'), fsyncMs: 1 }

/** Runs a lab script after electing n1, and returns the run positioned at its end. */
function runScript(script: string, config = FIVE): SeekableRun {
  const lines = parseLabScript(`wait 50ms\ncampaign n1\nwait 300ms\n${script}`)
  if (!lines.ok) throw new Error(lines.error)
  const runner = new LabScriptRunner(Simulation.create(1, config))
  runner.runScript(lines.value)
  const seekable = new SeekableRun({ version: RECORDING_VERSION, seed: 1, config, inputs: runner.inputs }, [])
  seekable.moveTo(posAtEndOfInstant(runner.pos.at))
  return seekable
}

function lastEvent<K extends TraceEventKind>({ sim }: SeekableRun, kind: K): TraceEventOf<K> {
  const event = sim.trace.since(0).findLast((one) => one.kind === kind)
  if (event === undefined) throw new Error(`no ${kind}`)
  return event as TraceEventOf<K>
}

function whyCardFor(run: SeekableRun, event: TraceEventOf<TraceEventKind>): WhyCardData {
  const { card } = buildWhyCardResponse({ run, at: run.sim.pos }, run.simAt(event), {
    about: 'why',
    event: event.id,
  })
  if (card === null) throw new Error('nothing to explain')
  return card
}

const worldOf = (seekable: SeekableRun): World =>
  buildWorldFromSim(seekable.sim, seekable.analysisAt(seekable.sim.pos))
const textOf = (card: WhyCardData): string => partsToPlainText(formatWhyCard(card, 'en').text)

const CUT_OFF = `partition n1 n2 | n3 n4 n5
as c1 etcdctl --endpoints=http://127.0.0.1:2379 --command-timeout=300ms put a x &
wait 400ms
`

test('the why-card of a timed-out write names the logs that had it, even long after the partition healed', () => {
  const then = runScript(CUT_OFF)
  const later = runScript(`${CUT_OFF}wait 2s\nheal\nwait 1s`)
  const card = whyCardFor(later, lastEvent(later, 'client-done'))
  expect(card.relatedFacts).toContainEqual(
    expect.objectContaining({ kind: 'write', status: 'uncommitted', members: ['n1', 'n2'] }),
  )
  expect(textOf(card)).toContain('overwritten by n4’s term 4')
  // The outcome is after the playhead here, but the card simulates ahead to find it.
  const { relatedFacts } = whyCardFor(then, lastEvent(then, 'client-done'))
  expect(relatedFacts.find(({ kind }) => kind === 'write')).toEqual(
    card.relatedFacts.find(({ kind }) => kind === 'write'),
  )
})

test('the why-card and the caption of a timeout say whether the client or the member gave up', () => {
  const describeTimeout = (timeout: string): string => {
    const run = runScript(`${CUT_OFF.replace('300ms', timeout)}wait 8s`)
    const done = lastEvent(run, 'client-done')
    return `${textOf(whyCardFor(run, done))} ${partsToPlainText(formatEventCaption(done, 'en') ?? [])}`
  }
  expect(describeTimeout('5s')).toMatch(/The timeout for the request expired.*No response reached c1/s)
  expect(describeTimeout('20s')).toMatch(/etcd’s request timeout.*The member stopped waiting/s)
})

test('an entry left uncommitted by a deposed leader may still commit, and its why-card says so', () => {
  const others = (what: string): string => ['n3', 'n4', 'n5'].map((name) => `${what} ${name}\n`).join('')
  const put = 'as c1 etcdctl --endpoints=http://127.0.0.1:2379 --command-timeout=300ms put a x &\n'
  const seekable = runScript(`${others('crash')}${put}wait 2s\n${others('restart')}campaign n1\nwait 1s`)
  const card = whyCardFor(seekable, lastEvent(seekable, 'quorum-lost'))
  expect(textOf(card)).toContain('the next leader decides')
  expect(textOf(whyCardFor(seekable, lastEvent(seekable, 'client-done')))).toContain(
    'committed after all, revision 2',
  )
})

test('an entry stored on a majority is not committed until the leader knows that', () => {
  const slow = ['n2', 'n3', 'n4', 'n5'].map((name) => `latency ${name} -> n1 400ms`).join('\n')
  const seekable = runScript(`${slow}\nas c1 etcdctl --endpoints=http://127.0.0.1:2379 put a x`)
  seekable.moveTo({ at: 450_000, seq: 0 })
  const { index } = lastEvent(seekable, 'proposed')
  const term = 2
  expect(getEntryReplicationStatus(worldOf(seekable), index, term)).toMatchObject({
    fate: 'awaiting-acks',
    holders: ['n1', 'n2', 'n3', 'n4', 'n5'],
    counted: ['n1'],
  })
  const { card } = buildWhyCardResponse({ run: seekable, at: seekable.sim.pos }, seekable.sim, {
    about: 'why',
    index,
    term,
  })
  expect(textOf(card!)).toBe(
    '5 of 5 disks have it. Storing it is not enough: n1 must know that it is stored.',
  )
})

test("a candidate's own vote is not counted until it is on disk", () => {
  const seekable = runScript('slow-disk n2 50ms\ncrash n1\ncampaign n2\nwait 10ms')
  expect(worldOf(seekable).members[1]?.ballots?.votes).toEqual([])
  expect(partsToPlainText(formatEventCaption(lastEvent(seekable, 'campaign'), 'en')!)).toBe(
    'n2 starts an election for term 3. It votes for itself and needs 3 of 5 votes. RequestVote goes out next.',
  )
})

test('while two members campaign, the caption does not say that anyone is waiting for a timeout', () => {
  const seekable = runScript('crash n1\ncampaign n2\ncampaign n3\nwait 5ms')
  expect(findClusterCondition(worldOf(seekable))).toMatchObject({
    state: 'electing',
    candidates: ['n2', 'n3'],
  })
})

test('the caption says that a leader in a minority partition is still leader of its term', () => {
  const seekable = runScript('partition n1 n2 | n3 | n4 | n5\nwait 3s', { ...FIVE, checkQuorum: false })
  expect(findClusterCondition(worldOf(seekable))).toMatchObject({
    state: 'apart',
    unaware: 'n1',
    counted: 2,
    voters: 5,
    quorum: 3,
  })
})

test('in Figure 8, an entry stored on three of five members is truncated, and every statement about it is true', () => {
  const statuses: EntryReplicationStatus[] = []
  for (const { recording, lines } of playBuiltInStory('figure-8').runs) {
    const outcome = verifyExplanations(recording, (lines.at(-1)?.to.at ?? 0) + 200_000, [], (statement) => {
      if ('kind' in statement && statement.kind === 'entry') statuses.push(statement)
    })
    expect(outcome.false).toEqual([])
  }
  const truncated = statuses
    .filter(({ fate }) => fate === 'superseded')
    .map(({ index, term }) => `${index} ${term}`)
  expect(
    statuses.some((one) => one.holders.length >= 3 && truncated.includes(`${one.index} ${one.term}`)),
  ).toBe(true)
})

test('with the majority rule disabled, no caption claims that a majority confirmed a read', () => {
  const seekable = runScript('etcdctl get a', { ...FIVE, rulesOff: ['majority-quorum'] })
  const confirmed = lastEvent(seekable, 'read-index')
  expect(partsToPlainText(formatEventCaption(confirmed, 'en')!)).toContain('needs no majority')
  expect(textOf(whyCardFor(seekable, confirmed))).toContain('another leader may have committed more')
})

test('the why-card of a commit counts a majority of acknowledgments', () => {
  const seekable = runScript('etcdctl put tea hot')
  const commit = seekable.sim.trace
    .since(0)
    .findLast((one) => one.kind === 'committed' && one.member === 'n1')
  const acks = JSON.stringify(whyCardFor(seekable, commit!)).match(/"acked"/g) ?? []
  expect(acks.length).toBeGreaterThanOrEqual(3)
})

test.each([
  // The first round is a split vote.
  ['crash n1\nwait until leader', 'timeout', 'this was not the first campaign'],
  [
    'crash n1\nwait until leader\nwait 1s\ntransfer follower\nwait 1s',
    'prompted',
    'did not wait for its timer',
  ],
])(
  'after %j, the card of the win gives the timer only if it ran out, and marks the dead voter',
  (script, start, text) => {
    const run = runScript(script)
    const card = whyCardFor(run, lastEvent(run, 'election'))
    const race = card.relatedFacts.find((fact) => fact.kind === 'race')!
    expect(race.start).toBe(start)
    expect(textOf(card)).toContain(text)
    expect(race.rows.filter(({ timer }) => timer !== null)).toHaveLength(start === 'timeout' ? 4 : 0)
    expect(race.rows.filter(({ vote }) => vote.kind === 'counted')).toHaveLength(2)
    expect(race.rows.find(({ member }) => member === 'n1')).toMatchObject({
      status: 'down',
      vote: { kind: 'none' },
    })
  },
)

test('a member that is cut off does not keep another from timing out first', () => {
  const run = runScript('partition n5 | n1 n2 n3 n4\nwait 3s\ncrash n1\nwait until leader')
  expect(textOf(whyCardFor(run, lastEvent(run, 'election')))).toContain(
    'It had the shortest timeout, so its timer ran out first.',
  )
})

test('a winner whose voter has crashed since is not said to have had no chance', () => {
  const run = runScript(
    'partition n1 | n2 n3 n4 n5\netcdctl --endpoints=n1 put a 1 &\nwait 20ms\ncrash n1\ncrash n5\ncampaign n2\nwait 28ms\ncrash n3\nwait 100ms',
    { ...FIVE, checkQuorum: false },
  )
  const card = whyCardFor(run, lastEvent(run, 'election'))
  expect(card.subject).toMatchObject({ member: 'n2', result: 'won', pre: false })
  expect(textOf(card)).not.toContain('could not win')
})
