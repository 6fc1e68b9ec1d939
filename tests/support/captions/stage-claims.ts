/**
 * Checks the numbers in the members' bands and on the quorum's card, from their English text alone. It reads only the
 * members' own logs and states and the links, and none of the page's summaries in `world.cluster`.
 */
import { createEmphasis } from '../../../src/model/frames/emphasis.ts'
import { isNetworkLinkUp } from '../../../src/model/frames/reachability.ts'
import type { MemberView, World } from '../../../src/model/frames/world.ts'
import type { Mark } from '../../../src/renderer/graphics/mark.ts'
import type { StageMoment } from '../../../src/renderer/shared/input.ts'
import { drawTestStage } from '../worlds.ts'
import { termAt } from './world-checks.ts'

type Run = Pick<World, 'members' | 'links'>

/** `peers` are the other members of its cluster, and `n` is the number that the pattern has captured. */
type BandClaim = readonly [RegExp, (member: MemberView, peers: readonly MemberView[], n: number) => boolean]

/** Returns whether both logs have an entry at `index`, and these differ. */
function conflictsAt(a: MemberView, b: MemberView, index: number): boolean {
  return new Set([termAt(a, index), termAt(b, index), undefined]).size === 3
}

const BAND_CLAIMS: readonly BandClaim[] = [
  [
    /^(\d+) (?:entr\w+ )?behind$/,
    (member, peers, n) => {
      const { index } = member.last
      const continuing = peers.filter((peer) => !conflictsAt(member, peer, index))
      const leader = continuing.find(
        ({ role, status, term }) =>
          role === 'leader' && status === 'running' && peers.every((peer) => peer.term <= term),
      )
      // A leader that lacks committed entries, because a rule is off, is not the measure.
      const isMeasure = leader !== undefined && peers.every(({ commit }) => commit <= leader.commit)
      return (isMeasure ? [leader] : continuing).some(({ last }) => last.index === index + n)
    },
  ],
  [
    /^diverged at (\d+)$/,
    (member, peers, n) =>
      peers.some((peer) => conflictsAt(member, peer, n) && !conflictsAt(member, peer, n - 1)),
  ],
  [
    /^diverged$/,
    (member, peers) =>
      peers.some((peer) => conflictsAt(member, peer, Math.min(member.last.index, peer.last.index))),
  ],
  [
    /^needs (?:a )?snapshot$/,
    ({ commit }, peers) => peers.some(({ role, firstIndex }) => role === 'leader' && firstIndex > commit + 1),
  ],
  [/^not started/, ({ status, last }) => status === 'down' && last.index === 0],
  [
    /^(\d+) votes?\b/,
    ({ name, term }, peers, n) =>
      n <= 1 + peers.filter((peer) => peer.term > term || peer.vote === name).length,
  ],
]

/** Draws a world as the playground's ring, with the quorum's card open. */
export function drawAllLabels(world: World, moment: Partial<StageMoment> = {}): readonly Mark[] {
  const emphasis = createEmphasis({ parts: ['quorum'] })
  return drawTestStage(world, { ...moment, emphasis, isFreePlay: true }).marks
}

/** Returns the texts of a drawing's bands and quorum card that the run contradicts. */
export function listFalseLabels(marks: readonly Mark[], run: Run): readonly string[] {
  return marks.flatMap(({ id, item }) => {
    const text = item?.text
    if (text === undefined) return []
    if (id === 'seats') return isCardTrue(text, run) ? [] : `the card says “${text}”`
    const member = run.members.find(({ name }) => id === `band:${name}` || id === `quorum:${name}`)
    if (member === undefined) return []
    const peers = run.members.filter((one) => one !== member && one.clusterId === member.clusterId)
    const isTrue = BAND_CLAIMS.every(([pattern, holds]) => {
      const match = pattern.exec(text)
      return match === null || holds(member, peers, Number(match[1]))
    })
    return isTrue ? [] : `${member.name}’s band says “${text}”`
  })
}

/** Returns the number of voters and the quorum on a card. */
export function readCard(text: string): readonly [voters: number, quorum: number] {
  const [, voters, quorum] = /(\d+) voters?, (?:quorum (?:\d+ →|stays) )?(\d+)/.exec(text) ?? []
  return [Number(voters), Number(quorum)]
}

/** The card must be true of some member's list of voters. A tolerance below what the crashes leave needs a reason. */
function isCardTrue(text: string, run: Run): boolean {
  const [count, quorum] = readCard(text)
  const verdict = /no majority|(\d+|no|none) (?:more )?may fail(: .+)?/.exec(text)
  const lists = [
    run.members.filter(({ isVoter }) => isVoter).map(({ name }) => name),
    ...run.members.flatMap(({ voterSets }) => voterSets.map(({ names }) => names)),
  ]
  return lists.some((names) => {
    if (names.length !== count || verdict === null) return names.length === count
    const voters = run.members.filter(({ name }) => names.includes(name))
    const running = voters.filter(({ status }) => status === 'running')
    const tolerance = countSurvivableCrashes(running, quorum, run)
    if (verdict[0] === 'no majority') return tolerance < 0
    const uncrashed = running.length + voters.filter(({ unstarted }) => unstarted).length
    const isExplained = tolerance === uncrashed - quorum || verdict[2] !== undefined
    return tolerance === (Number(verdict[1]) || 0) && isExplained
  })
}

/** Tries every set of survivors. Returns -1 if there is no majority even now. */
function countSurvivableCrashes(voters: readonly MemberView[], quorum: number, { links }: Run): number {
  const areLinked = (a: MemberView, b: MemberView): boolean =>
    a.clusterId === b.clusterId &&
    isNetworkLinkUp(links, a.name, b.name) &&
    isNetworkLinkUp(links, b.name, a.name)
  const peers = voters.map((a) => voters.flatMap((b, i) => (areLinked(a, b) ? i : [])))
  let fewestFatal = voters.length
  for (let alive = 0; alive < 2 ** voters.length; alive++) {
    const isAlive = (i: number): boolean => (alive & (1 << i)) !== 0
    if (!peers.some((reached, i) => isAlive(i) && reached.filter(isAlive).length >= quorum))
      fewestFatal = Math.min(fewestFatal, voters.filter((_, i) => !isAlive(i)).length)
  }
  return fewestFatal - 1
}
