/** Reads a caption's English text, and compares it with the displayed members. It shares nothing with the code that chose it. */
import { isNetworkLinkUp, reachableVoters } from '../../../src/model/frames/reachability.ts'
import { isRemovedMember, type MemberView } from '../../../src/model/frames/world.ts'
import type { PlaybackSample } from '../playback-samples.ts'

export type CaptionSample = Pick<PlaybackSample, 'world' | 'events' | 'at' | 'caption'>

/** A sample, the members that the caption names in order, and the numbers that its pattern captured. */
interface Reading extends CaptionSample {
  readonly named: readonly [MemberView, MemberView]
  readonly numbers: readonly [number, number]
  /** Whether playback is holding at the captioned event, where its callout is drawn. */
  readonly isHeld: boolean
}

const isUp = ({ status }: MemberView): boolean => status !== 'down'
const is = (member: MemberView, role: MemberView['role'], term = member.term): boolean =>
  isUp(member) && member.role === role && member.term === term
export const termAt = ({ runs, last }: MemberView, index: number): number | undefined =>
  index > last.index ? undefined : runs.findLast((run) => run.index <= index)?.term
/** Returns the last index that a leader knows a follower to have. */
const matchOf = (follower: MemberView, leader: MemberView): number =>
  leader.progress?.find(({ peer }) => peer === follower.name)?.match ?? Infinity
/** A member that has applied its own removal drops every proposal, and is about to exit. */
const hasLeft = (member: MemberView): boolean =>
  isRemovedMember(member) && member.voterSets.every(({ names }) => !names.includes(member.name))
const running = ({ world }: Reading): readonly MemberView[] =>
  world.members.filter((one) => one.status === 'running' && !hasLeft(one))
const hasNoLeader = (reading: Reading): boolean => running(reading).every(({ role }) => role !== 'leader')
/** Returns whether a member exchanges messages with a majority of each half of its own configuration. */
const reachesMajority = (member: MemberView, { world }: Reading): boolean =>
  member.voterSets.every(
    ({ names, quorum }) =>
      reachableVoters(member.name, world, [{ names, quorum }]).filter(
        (name) => !world.members.some((one) => one.name === name && hasLeft(one)),
      ).length >= quorum,
  )
const hasMajority = (reading: Reading): boolean =>
  running(reading).some(
    (one) =>
      one.isVoter && one.voterSets.some(({ names }) => names.length > 0) && reachesMajority(one, reading),
  )
/** A voter that has moved on to a later term no longer follows a leader that it can reach. */
const leadsMajority = (leader: MemberView, { world }: Reading): boolean =>
  leader.voterSets.every((set) => {
    const reached = reachableVoters(leader.name, world, [set])
    return (
      world.members.filter(({ name, term }) => reached.includes(name) && term <= leader.term).length >=
      set.quorum
    )
  })
const hasNoMajorityLeader = (reading: Reading): boolean =>
  !running(reading).some((one) => one.role === 'leader' && leadsMajority(one, reading))

/** Checks that the reader has such a request, and the reason why it waits. */
function isReasonTrue(reading: Reading): boolean {
  const {
    caption: { text },
    named: [a],
    world,
  } = reading
  const waiting = world.clients
    .flatMap(({ requests }) => requests)
    .filter(
      ({ isForeground, state, what }) =>
        isForeground && state === 'waiting' && (what.verb === 'get') === /^Your (?:earlier )?read/.test(text),
    )
  const isContact = waiting.some(({ to }) => text.includes(to))
  const leaders = running(reading).filter(({ role }) => role === 'leader')
  if (/is (?:down|paused)/.test(text)) return isContact && text.includes(`is ${a.status}`)
  if (text.includes('still leads')) return waiting.length > 0 && is(a, 'leader') && !leadsMajority(a, reading)
  if (text.includes('cannot hear the leader'))
    return isContact && leaders.some(({ name }) => !isNetworkLinkUp(world.links, name, a.name))
  if (/reach a majority|hears nobody/.test(text)) return isContact && !reachesMajority(a, reading)
  if (text.includes('cut off')) return isContact && leaders.some((leader) => !areLinked(a, leader, reading))
  if (/needs a (?:leader|new one)/.test(text))
    return isContact && (hasNoMajorityLeader(reading) || leaders.some(({ name }) => name !== a.lead))
  if (text.includes('losing messages')) return waiting.length > 0 && world.links.lossPermille > 0
  if (text.includes('disk is slow'))
    return waiting.length > 0 && (a.disk.fsyncMicros > 10_000 || a.disk.sync !== null)
  return waiting.length > 0
}

/** Checks that every member in the headline has the fault, and that the rest have a leader. */
function isFaultTrue(reading: Reading): boolean {
  const [headline = ''] = reading.caption.text.split('.')
  const leaders = running(reading).filter((one) => one.role === 'leader' && reachesMajority(one, reading))
  const hasFault = (one: MemberView): boolean =>
    headline.includes('cut off')
      ? leaders.some((leader) => !areLinked(one, leader, reading))
      : headline.endsWith(one.unstarted ? 'yet' : one.status)
  return leaders.length > 0 && reading.named.filter(({ name }) => headline.includes(name)).every(hasFault)
}

function areLinked(a: MemberView, b: MemberView, { world: { links } }: Reading): boolean {
  return isNetworkLinkUp(links, a.name, b.name) && isNetworkLinkUp(links, b.name, a.name)
}

/** Returns the member that replicates or commits, which under a request's title is not the first one named. */
function findActor({ caption, world }: Reading): MemberView {
  return world.members.find(({ name }) => new RegExp(`${name} (?:replicates|commits)`).test(caption.text))!
}

type Claim = readonly [RegExp, (reading: Reading) => boolean]

/** The claims of rare states and of the close-ups. These cannot go stale unnoticed, because a state without a pattern fails. */
const STATE_CLAIMS: readonly Claim[] = [
  [
    /^Your command waits for another session/,
    ({ world }) =>
      world.clients[0]!.requests.some(({ state, what }) => state === 'waiting' && what.verb === 'watch'),
  ],
  [
    / cannot advance its commitIndex\./,
    ({ named: [a] }) => a.role === 'leader' && a.last.term < a.term && a.commit < a.last.index,
  ],
  [/ is queued\./, ({ caption }) => caption.text.startsWith('member ')],
  [
    /^Your \w+ has no answer yet\.$/,
    ({ world }) => world.clients.some(({ requests }) => requests.some(({ state }) => state === 'waiting')),
  ],
  [/^Your (?:earlier )?\w+ (?:has no answer yet|cannot)/, isReasonTrue],
  [
    /^[a-z].* (?:is|are) (?:cut off from the leader|down|paused|not started yet)\.(?:$| \S+ leads a majority)/,
    isFaultTrue,
  ],
  [/data dir is empty\.|^\S+ cannot rejoin/, ({ named: [a] }) => !isUp(a) && a.disk.segments.length === 0],
  [/with a corrupted WAL/, ({ named: [a] }) => !isUp(a) && a.disk.corruptSegment !== undefined],
  [/WAL is corrupted\./, ({ named: [a] }) => a.disk.corruptSegment !== undefined],
  [/has stopped with a fatal error/, ({ named: [a] }) => !isUp(a) && a.needsRepair === true],
  [/next write will be torn/, ({ named: [a] }) => isUp(a)],
  [/WAL ends in a torn record/, ({ named: [a] }) => !isUp(a) && a.disk.isTorn === true],
  [/is down, and its disk is full/, ({ named: [a] }) => !isUp(a) && a.disk.isFull === true],
  [/is down, and its fsync lies/, ({ named: [a] }) => !isUp(a) && a.disk.fsyncLies === true],
  [/’s disk is full[.,]/, ({ named: [a] }) => isUp(a) && a.disk.isFull === true],
  [/’s fsync lies/, ({ named: [a] }) => a.disk.fsyncLies === true],
  [/^\S+ disk is slow|slow fsync/, ({ named: [a] }) => a.disk.fsyncMicros > 10_000],
  [/alarm is raised/, ({ world }) => world.cluster.alarm !== undefined],
  [
    /still counts (\d+) voters/,
    ({ named: [a], numbers: [n] }) => a.voterSets.some(({ names }) => names.length === n),
  ],
  [/its memory is empty/, ({ named: [a] }) => !isUp(a)],
  [
    /logs each write first|appends every entry|stores every change|keeps its data in one file/,
    ({ named: [a] }) => isUp(a),
  ],
  [
    /^\S+ (?:hears nobody|has no majority), so it cannot commit/,
    (reading) => is(reading.named[0], 'leader') && hasMajority(reading) && hasNoMajorityLeader(reading),
  ],
  [/^No member can win/, (reading) => hasMajority(reading) && hasNoMajorityLeader(reading)],
  [
    /^The majority has no leader/,
    (reading) => hasMajority(reading) && hasNoMajorityLeader(reading) && !hasNoLeader(reading),
  ],
  [
    /^No majority: at most (\d+) of (\d+)/,
    (reading) =>
      !hasMajority(reading) &&
      running(reading).some(({ name, voterSets }) =>
        voterSets.some(
          (set) =>
            set.names.length === reading.numbers[1] &&
            reachableVoters(name, reading.world, [set]).length === reading.numbers[0],
        ),
      ),
  ],
]

/** The claim that each caption makes. The first matching pattern applies. */
export const CLAIMS: readonly Claim[] = [
  [/[Nn]o write can commit|but cannot win/, (reading) => !hasMajority(reading)],
  [
    /is down\. (?:The rest carry on|Writes must wait)/,
    (reading) =>
      !isUp(reading.named[0]) &&
      hasMajority(reading) &&
      reading.caption.text.includes('carry on') !== hasNoMajorityLeader(reading),
  ],
  [/The rest carry on|Writes still commit/, (reading) => !hasNoMajorityLeader(reading)],
  [/Writes must wait\.|There is a majority/, hasMajority],
  [
    /says? no: \S+ log is (?:shorter|older|behind)/,
    ({ caption: { event }, world, isHeld }) =>
      event?.kind === 'vote' &&
      (isHeld ||
        world.members.some(
          ({ name, last }) => name === event.candidate && last.index === event.theirs.index,
        )),
  ],
  [/starts a pre-vote for term (\d+)/, ({ named: [a], numbers: [term] }) => is(a, 'pre-candidate', term - 1)],
  [
    /^An election for term (\d+)\. .* starts a pre-vote\./,
    ({ named: [a], numbers: [term] }) => is(a, 'pre-candidate', term - 1),
  ],
  [
    /^An election for term (\d+)\. .* asks for votes\./,
    ({ named: [a], numbers: [term] }) => is(a, 'candidate', term),
  ],
  [/keeps its log up to (\d+)/, ({ named: [a], numbers: [last] }) => isUp(a) && a.last.index === last],
  [/starts an election for term (\d+)/, ({ named: [a], numbers: [term] }) => is(a, 'candidate', term)],
  [
    /(?:rejects|ignores) \S+ pre-vote request/,
    ({ named: [, b], isHeld }) => isHeld || is(b, 'pre-candidate'),
  ],
  [/(?:rejects|ignores) \S+ vote request/, ({ named: [, b], isHeld }) => isHeld || is(b, 'candidate')],
  [/loses the|steps down/, ({ named: [a] }) => is(a, 'follower')],
  [
    /(?:is elected leader of|leads) term (\d+)/,
    (reading) =>
      is(reading.named[0], 'leader', reading.numbers[0]) &&
      !running(reading).some(({ role, term }) => role === 'leader' && term > reading.numbers[0]),
  ],
  [/is transferring leadership/, ({ named: [a, b] }) => is(a, 'leader') && a.transferee === b.name],
  [
    /replicates .*entr(?:y|ies \d+ to) (\d+)/,
    (reading) => {
      const [a, [index]] = [findActor(reading), reading.numbers]
      return is(a, 'leader') && termAt(a, index) === a.term && a.commit < index
    },
  ],
  [/commits entr(?:y|ies \d+ to) (\d+)/, (reading) => findActor(reading).commit >= reading.numbers[0]],
  [
    /earlier entries\. Its log ended before entry (\d+)/,
    ({ named: [a, b], numbers: [index], isHeld }) => isHeld || matchOf(a, b) < index,
  ],
  [/starts to catch up\. Its log was empty/, ({ named: [a, b], isHeld }) => isHeld || matchOf(a, b) === 0],
  [/sends \S+ a snapshot/, ({ named: [a] }) => is(a, 'leader')],
  [/crashed\.|crashes, and|loses power|shuts down|exits(:| with)/, ({ named: [a] }) => !isUp(a)],
  [/^\S+ (?:restarts|starts|resumes)[.,]|truncates|installs the snapshot/, ({ named: [a] }) => isUp(a)],
  [/joins the cluster|is promoted/, ({ named: [a] }) => a.isVoter],
  [/is removed from/, ({ named: [a] }) => !a.isVoter && !a.isLearner],
  [/network is healed/, ({ world: { links } }) => links.groups === null && links.cuts.length === 0],
  [
    // A title may outlast its request, but only briefly.
    /^\S+ sends? .* to \S+\.$/,
    ({ events, at, caption: { event } }) =>
      event?.kind !== 'client-sent' ||
      !events.some(
        (later) => later.kind === 'client-done' && later.request === event.request && later.at < at - 500_000,
      ),
  ],
  [
    /requesting votes/,
    (reading) => hasNoMajorityLeader(reading) && reading.named[0].role.endsWith('candidate'),
  ],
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
export function checkClaim(sample: CaptionSample): {
  readonly pattern: RegExp | null
  readonly isTrue: boolean
} {
  const { text, event } = sample.caption
  if (event !== null && event.at > sample.at) return { pattern: null, isTrue: false }
  // A violation quotes its invariant, which is just what does not hold.
  if (event?.kind === 'violation') return { pattern: null, isTrue: sample.world.violations.length > 0 }
  for (const [pattern, holds] of [...STATE_CLAIMS, ...CLAIMS]) {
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
  // Any other caption reports something that has happened, such as a response or a verdict (`verdict-claims.ts`). Every state has a pattern.
  return { pattern: null, isTrue: event !== null }
}
