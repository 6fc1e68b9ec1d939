import { expect, test } from 'vitest'

import type { MemberView } from '../../src/model/frames/world.ts'
import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../src/model/recording/recording.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { samplePlayback, type PlaybackSample } from '../support/playback-samples.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { reachableVoters } from '../../src/model/frames/reachability.ts'

/**
 * Checks that the caption is true of the frame that it appears in. The oracle reads the caption's English text and
 * compares it with the displayed members, so it shares nothing with the page's own table (`frame-caption.ts`).
 */

/** A sample, the members that the caption names in order, and the numbers that its pattern captured. */
interface Reading extends PlaybackSample {
  readonly named: readonly [MemberView, MemberView]
  readonly numbers: readonly [number, number]
  /** Whether playback is holding at the captioned event, where its callout is drawn. */
  readonly isHeld: boolean
}

const isUp = ({ status }: MemberView): boolean => status !== 'down'
const is = (member: MemberView, role: MemberView['role'], term = member.term): boolean =>
  isUp(member) && member.role === role && member.term === term
const termAt = ({ runs, last }: MemberView, index: number): number | undefined =>
  index > last.index ? undefined : runs.findLast((run) => run.index <= index)?.term
const running = ({ world }: Reading): readonly MemberView[] =>
  world.members.filter(({ status }) => status === 'running')
const hasNoLeader = (reading: Reading): boolean => running(reading).every(({ role }) => role !== 'leader')
/** Returns whether a member exchanges messages with a majority of each half of its own configuration. */
const reachesMajority = (member: MemberView, { world }: Reading): boolean =>
  member.voterSets.every(
    ({ names, quorum }) => reachableVoters(member.name, world, [{ names, quorum }]).length >= quorum,
  )
const hasMajority = (reading: Reading): boolean =>
  running(reading).some(
    (one) =>
      one.isVoter && one.voterSets.some(({ names }) => names.length > 0) && reachesMajority(one, reading),
  )
const hasNoMajorityLeader = (reading: Reading): boolean =>
  !running(reading).some((one) => one.role === 'leader' && reachesMajority(one, reading))

/** The claim that each caption makes. The first matching pattern applies. */
const CLAIMS: readonly (readonly [RegExp, (reading: Reading) => boolean])[] = [
  [/[Nn]o write can commit|but cannot win/, (reading) => !hasMajority(reading)],
  [
    /is down\. (?:The rest carry on|Writes must wait)/,
    (reading) =>
      !isUp(reading.named[0]) &&
      hasMajority(reading) &&
      reading.caption.text.includes('carry on') !== hasNoMajorityLeader(reading),
  ],
  [/The rest carry on|Writes still commit/, (reading) => !hasNoMajorityLeader(reading)],
  [/Writes must wait|There is a majority/, hasMajority],
  [
    /says? no: \S+ log is (?:shorter|older)/,
    ({ caption: { event }, world, isHeld }) =>
      event?.kind === 'vote' &&
      (isHeld ||
        world.members.some(
          ({ name, last }) => name === event.candidate && last.index === event.theirs.index,
        )),
  ],
  [/starts a pre-vote for term (\d+)/, ({ named: [a], numbers: [term] }) => is(a, 'pre-candidate', term - 1)],
  [/keeps its log up to (\d+)/, ({ named: [a], numbers: [last] }) => isUp(a) && a.last.index === last],
  [/starts an election for term (\d+)/, ({ named: [a], numbers: [term] }) => is(a, 'candidate', term)],
  [
    /(?:rejects|ignores) \S+ pre-vote request/,
    ({ named: [, b], isHeld }) => isHeld || is(b, 'pre-candidate'),
  ],
  [/(?:rejects|ignores) \S+ vote request/, ({ named: [, b], isHeld }) => isHeld || is(b, 'candidate')],
  [/loses the|steps down/, ({ named: [a] }) => is(a, 'follower')],
  [
    /leads term (\d+) without a majority/,
    (reading) => {
      const { named, numbers, events, world } = reading
      const won = events.findLast((event) => event.kind === 'election' && event.member === named[0].name)
      const isFresh =
        won !== undefined && reading.at - won.at < 1 && running(reading).length === world.members.length
      return (
        is(named[0], 'leader', numbers[0]) &&
        !isFresh &&
        (world.cluster.joint !== null || !world.cluster.leaderHasQuorum)
      )
    },
  ],
  [
    /(?:is elected leader of|leads) term (\d+)/,
    (reading) =>
      is(reading.named[0], 'leader', reading.numbers[0]) &&
      !running(reading).some(({ role, term }) => role === 'leader' && term > reading.numbers[0]),
  ],
  [/is transferring leadership/, ({ named: [a, b] }) => is(a, 'leader') && a.transferee === b.name],
  [
    /replicates .* as entr(?:y|ies \d+ to) (\d+)/,
    ({ named: [a], numbers: [index] }) => is(a, 'leader') && termAt(a, index) === a.term && a.commit < index,
  ],
  [/commits entr(?:y|ies \d+ to) (\d+)/, ({ named: [a], numbers: [index] }) => a.commit >= index],
  [
    /AppendEntries\. Its log ends before entry (\d+)/,
    ({ named: [a], numbers: [index], isHeld }) => isHeld || a.last.index < index,
  ],
  [/has to catch up .* Its log is empty/, ({ named: [a], isHeld }) => isHeld || a.last.index === 0],
  [/sends \S+ a snapshot/, ({ named: [a] }) => is(a, 'leader')],
  [/crashed\.|shuts down|exits with/, ({ named: [a] }) => !isUp(a)],
  [/^\S+ (?:restarts|starts|resumes)\.|truncates|installs the snapshot/, ({ named: [a] }) => isUp(a)],
  [/joins the cluster|is promoted/, ({ named: [a] }) => a.isVoter],
  [/is removed from/, ({ named: [a] }) => !a.isVoter && !a.isLearner],
  [/network is healed/, ({ world: { links } }) => links.groups === null && links.cuts.length === 0],
  [
    /^\S+ sends? .* to \S+\.$/,
    ({ events, caption: { event } }) =>
      event?.kind === 'client-sent' &&
      !events.some((later) => later.kind === 'client-done' && later.request === event.request),
  ],
  [/requesting votes/, (reading) => hasNoLeader(reading) && reading.named[0].role.endsWith('candidate')],
  [/^The cluster has no leader/, hasNoLeader],
  [
    /^No majority: only (\d+) of (\d+)/,
    (reading) =>
      reading.numbers[0] * 2 <= reading.numbers[1] &&
      (reading.world.cluster.joint !== null ||
        running(reading).filter(({ isVoter }) => isVoter).length === reading.numbers[0]),
  ],
  [
    /^No majority: .* reach/,
    ({ world: { links, members } }) =>
      links.groups !== null ||
      links.cuts.length > 0 ||
      new Set(members.map(({ clusterId }) => clusterId)).size > 1,
  ],
]

/** Returns the pattern that the caption matched, if any, and whether the caption is true of the sample. */
function check(sample: PlaybackSample): { readonly pattern: RegExp | null; readonly isTrue: boolean } {
  const { text, event } = sample.caption
  if (event !== null && event.at > sample.at) return { pattern: null, isTrue: false }
  for (const [pattern, holds] of CLAIMS) {
    const match = pattern.exec(text)
    if (match === null) continue
    const named = text
      .split(/[\s,.:’]/)
      .flatMap((word) => sample.world.members.filter(({ name }) => name === word))
    const isHeld = event?.at === Math.floor(sample.at)
    const reading = { ...sample, named, numbers: match.slice(1).map(Number), isHeld } as unknown as Reading
    return { pattern, isTrue: holds(reading) }
  }
  if (text.startsWith('No majority: no voter'))
    return { pattern: null, isTrue: sample.world.cluster.running === 0 }
  // Any other caption reports something that has happened, such as a response. Every state has a pattern.
  return { pattern: null, isTrue: event !== null }
}

/** Members that stay cut off from each other, which random runs seldom do for long enough. */
const ISOLATED: Recording = {
  version: RECORDING_VERSION,
  seed: 0,
  config: defaultClusterConfig(3),
  inputs: [{ pos: { at: 100_000, seq: 0 }, input: { kind: 'partition', groups: [['n1'], ['n2'], ['n3']] } }],
}

/** An append that a later one overtakes, which random runs seldom have. */
const LATE_APPEND: Recording = {
  ...ISOLATED,
  inputs: [
    { pos: { at: 50_000, seq: 0 }, input: { kind: 'campaign', member: 'n1' } },
    {
      pos: { at: 1_000_000, seq: 0 },
      input: { kind: 'delay-next', type: 'MsgApp', from: 'n1', to: 'n2', micros: 500_000 },
    },
    ...[1_010_000, 1_200_000].map((at) => ({
      pos: { at, seq: 0 },
      input: {
        kind: 'client',
        client: 'c1',
        request: { verb: 'put', key: 'a', value: '1' },
        to: ['n1'],
      } as const,
    })),
  ],
}

/** Three survivors of seven, who use up their captioned campaigns so that the state is captioned. */
const MINORITY: Recording = {
  ...ISOLATED,
  config: defaultClusterConfig(7),
  inputs: ['n1', 'n2', 'n3', 'n4'].map((member, i) => ({
    pos: { at: 1000 + i, seq: 0 },
    input: { kind: 'crash', member },
  })),
}

/** A follower that campaigns while the others hear their leader. */
const DISRUPTIVE: Recording = {
  ...ISOLATED,
  inputs: [
    { pos: { at: 50_000, seq: 0 }, input: { kind: 'campaign', member: 'n1' } },
    { pos: { at: 1_050_000, seq: 0 }, input: { kind: 'campaign', member: 'n2' } },
  ],
}

/** Random runs that between them have every other caption. */
const SEEDS_WITH_RARE_CAPTIONS = [2, 9, 10, 11, 17, 23, 24, 29, 31, 50, 84]

test('over random runs, the caption is true of every sampled frame', () => {
  const falseCaptions = new Set<string>()
  const seen = new Set<RegExp | null>()
  // Sparse inputs leave time for elections, and each input costs a simulated second of look-ahead.
  const seeds = new Set([...SEEDS_WITH_RARE_CAPTIONS, ...fuzzSeeds(12)])
  const recordings = [...seeds].map((seed) => randomRecording(seed, 3_000_000, [], null, 1_000_000))
  for (const recording of [...recordings, ISOLATED, LATE_APPEND, MINORITY, DISRUPTIVE]) {
    for (const sample of samplePlayback(recording, { to: 4_000_000, stepMs: 300 })) {
      for (const caption of [sample.caption, sample.captionIfPaused()]) {
        // Playback may leave a caption out, but a pause always shows one.
        if (caption === sample.caption && caption.text === '') continue
        const { pattern, isTrue } = check({ ...sample, caption })
        seen.add(pattern)
        if (!isTrue) falseCaptions.add(`seed ${recording.seed}: ${caption.text}`)
      }
    }
  }
  expect([...falseCaptions]).toEqual([])
  // A pattern that never matches has gone stale and checks nothing.
  expect(CLAIMS.map(([pattern]) => pattern).filter((pattern) => !seen.has(pattern))).toEqual([])
})
