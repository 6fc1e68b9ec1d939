import { lingerOpacity, type Linger } from '../shared/effects.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import type { Name } from '../../model/name.ts'
import { memberVoterSets } from '../../model/frames/voter-sets.ts'
import { flightEnd, type MemberView } from '../../model/frames/world.ts'
import { type DrawContext, type DrawPass, oncePerDrawing } from '../shared/draw-context.ts'
import {
  boxAround,
  boxPath,
  clamp,
  clampBoxToStage,
  distance,
  inflateBox,
  lineBetween,
  linePath,
  nearestPointInBox,
  ORIGIN,
  pointToward,
  type Box,
  type Point,
} from '../graphics/geometry.ts'
import {
  findHighlightedEntries,
  isAboutTimers,
  isFeatured,
  isCrampedStage,
  isNarrowStage,
  isOutlining,
  outcomeScale,
} from '../shared/emphasis.ts'
import { DISC_RADIUS } from '../layout/layout-constraints.ts'
import type { StageLayout } from '../layout/layout.ts'
import { isHousekeepingAt } from './message-glyph.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { outerRimPoint, type PlacedBox } from '../layout/place-box.ts'
import { placeBoxCached, placeGlidingBox } from '../shared/placement.ts'
import {
  quorumBarMarks,
  quorumBarWidth,
  quorumCellOffset,
  type QuorumBar,
  createUnnamedCount,
  isMajority,
} from '../shared/quorum-bar.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { crownBoxes, flagBox } from './badge-boxes.ts'
import { placeSideLabels } from './side-labels.ts'
import { placeClientCards } from './clients.ts'
import {
  countAcks,
  countPips,
  countQuorum,
  countVotes,
  type QuorumCounts,
} from '../../model/frames/voter-tallies.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import { instantOf } from '../../model/playhead-time.ts'
import { RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import { isLeaderCutOff, isLeftBehind } from '../../model/frames/reachability.ts'
import { isDownOrRemoved } from '../shared/seating.ts'

const TALLY_FADE_IN: Interval = { from: 0, to: 0.25 }
const BADGE_FADE_OUT: Interval = { from: 0.5, to: 1 }
/** The largest side of a badge's cells, in pixels. */
const BADGE_CELL = 12
/** The scale of a tally while the timers fill the discs. */
const SUBJECT_SCALE = 1.7
/** The scale of a tally in a lesson whose discs have no logs, by the stage's width. */
const LESSON_SCALE = { wide: 3, narrow: 1.7 }
/** How long the acks of an entry stay after its commit. */
const ACKS_LINGER: Linger = { stayMs: 900, fadeMs: 600 }

/** The playback milliseconds for which the heartbeats of a read and their responses are counted after they end. */
export const READ_ROUND_MS = 4000
const READ_FADE_IN_MS = 250

/** The playback milliseconds for which a featured election keeps the tally of its pre-vote. */
const PRE_VOTE_LINGER_MS = 450

/** A leader's acknowledgment count or a candidate's vote count: one bar, or two in a joint configuration. */
interface Tally {
  readonly member: Name
  readonly kind: QuorumBar['kind']
  readonly counts: QuorumCounts
  /** Descriptions, longest first. */
  readonly texts: readonly string[]
  readonly opacity: number
  /** Set if the count cannot reach a quorum. */
  readonly isHopeless?: boolean
}

interface PlacedTally extends Tally {
  readonly box: Box
  readonly side: number
  readonly fontSize: number
  /** Set if it takes the place of its member's crown, as a badge without text. */
  readonly isBadge?: true
}

/** Draws a quorum bar beside each candidate for its votes, and beside each leader for its acknowledgments. */
export const talliesPass: DrawPass = (context) =>
  placeTallies(context).flatMap((tally) => {
    const { callout } = context.motion
    // The member's own callout replaces its tally.
    const hidden = callout?.member === tally.member ? callout.presence : 0
    return transformMarks([...tetherMarks(tally, context), ...tallyMarks(tally, context)], {
      x: tally.box.x,
      y: tally.box.y,
      opacity: tally.opacity * (1 - hidden),
    })
  })

/** Returns the center of the cell that a member's latest vote or acknowledgment fills, or null if it has no tally. */
export function findTallyCell(member: Name, isRejection: boolean, context: DrawContext): Point | null {
  const tally = placeTallies(context).find((one) => one.member === member)
  if (tally === undefined) return null
  const {
    box,
    side,
    counts: [bar],
  } = tally
  const left = box.x + (box.width - quorumBarWidth(bar.pips.length, side)) / 2
  const cell = isRejection
    ? bar.pips.length - Math.max(1, countPips(bar, 'down'))
    : Math.max(0, countPips(bar) - 1)
  return {
    x: left + quorumCellOffset({ ...bar, hidesQuorum: context.hidesHints }, cell, side),
    y: box.y + 0.85 * side,
  }
}

/** Ties a tally to its member if another member is about as close. */
function tetherMarks({ member, box, isBadge }: PlacedTally, { layout, disc }: DrawContext): readonly Mark[] {
  const gapTo = (center: Point): number => distance(center, nearestPointInBox(box, center))
  const own = layout.positions.get(member)
  if (
    own === undefined ||
    isBadge === true ||
    [...layout.positions.values()].every((other) => other === own || gapTo(other) > gapTo(own) + 30)
  )
    return []
  const from = nearestPointInBox(inflateBox(box, 2), own)
  const line = linePath(lineBetween(from, pointToward(own, from, disc.radius)))
  return [
    shapeMark(`quorum:${member}:tether`, line, { x: -box.x, y: -box.y, stroke: 'i2', width: STROKE.thin }),
  ]
}

function tallyMarks(
  { member, kind, counts, texts, box, side, fontSize, isHopeless, isBadge }: PlacedTally,
  { world, colorTerm, hidesHints }: DrawContext,
): readonly Mark[] {
  const id = `quorum:${member}`
  const own = { ...box, x: 0, y: 0 }
  const term = colorTerm(world.members.find(({ name }) => name === member)?.term ?? 0)
  const text = texts.find((one) => estimateTextWidth(one, fontSize, WEIGHT.medium) <= box.width + 4) ?? ''
  const bars = [
    shapeMark(id, boxPath(own, isBadge ? RADIUS.medium : 0), {
      ...(isBadge && { fill: 'bg2', stroke: isHopeless === true ? 'bad' : 'l3' }),
      item: { kind: 'quorum', member, text: texts[0] ?? '', box: own },
    }),
    ...counts.flatMap((bar, i) => {
      const left = { x: (box.width - quorumBarWidth(bar.pips.length, side)) / 2, y: (0.85 + 1.7 * i) * side }
      return quorumBarMarks(`${id}:${i}`, { kind, term, hidesQuorum: hidesHints, ...bar }, left, side)
    }),
  ]
  if (isBadge) return bars
  return [
    ...bars,
    textMark(`${id}:text`, text, {
      x: box.width / 2,
      y: box.height - 0.25 * fontSize,
      size: fontSize,
      weight: WEIGHT.medium,
      fill: isHopeless === true ? 'bad' : 'i2',
    }),
  ]
}

const placeTallies = oncePerDrawing(layoutTallies)

/** Returns the sizes of a tally with the given number of voters in each bar. `widths` are those to try, widest first. */
function measureTally(voters: readonly number[], context: DrawContext) {
  const { k, minFontSize } = context.glide.to
  const isLesson = context.emphasis.arrangement !== undefined && !context.has('log')
  const usual = isLesson ? LESSON_SCALE[isNarrowStage(context) ? 'narrow' : 'wide'] : outcomeScale(context)
  const scale = k * (isAboutTimers(context) ? SUBJECT_SCALE : usual)
  const fontSize = clamp(10.5 * scale, minFontSize, 17)
  const side = clamp(12 * scale, 9, 19 * (scale / k))
  const barWidth = quorumBarWidth(Math.max(...voters), side)
  const height = Math.ceil(voters.length * 1.7 * side + 1.35 * fontSize)
  const widths = [12, 6].map((columns) => Math.ceil(Math.max(barWidth, columns * fontSize)))
  return { fontSize, side, height, widths }
}

/** Returns the room that a member's tally needs, whether or not it has one now, so that its neighbors need not move. */
export function reserveTallyBox(member: Name, taken: readonly Box[], context: DrawContext): Box {
  const { widths, height } = measureTally([context.world.cluster.voters], context)
  return placeBeside(member, context.glide.to, widths, height, taken).box
}

function layoutTallies(context: DrawContext): readonly PlacedTally[] {
  const tallies: PlacedTally[] = []
  const behind = context.world.members.filter((member) => isLeftBehind(member, context.world))
  const taken = new Map<StageLayout, Box[]>()
  for (const tally of context.world.members.flatMap((member) => tallyOf(member, context) ?? [])) {
    if (tally.kind !== 'ack' && isCrampedStage(context)) {
      tallies.push(placeBadge(tally, context))
      continue
    }
    const voters = tally.counts.map(({ pips }) => pips.length)
    const { fontSize, side, height, widths } = measureTally(voters, context)
    const { box, isFree } = placeGlidingBox(context.glide, (layout) => {
      const cards = context.glide.share === 1 ? context.cards : placeClientCards(context, layout)
      const covers = cards.map((card) => card.box)
      const boxes = taken.get(layout) ?? [
        ...crownBoxes(context, layout),
        ...behind.map(({ name }) => flagBox(layout.positions.get(name) ?? ORIGIN, fontSize / 2, layout)),
        ...covers,
        ...placeSideLabels(context, layout, covers).map((label) => label.box),
      ]
      const found = placeBeside(tally.member, layout, widths, height, boxes)
      taken.set(layout, found.isFree ? [...boxes, found.box] : boxes)
      return found
    })
    if (isFree) tallies.push({ ...tally, box, side, fontSize })
  }
  return tallies
}

/** Puts a count of votes where the crown would go, off the links. It gives way to the crown that it wins. */
function placeBadge(tally: Tally, { layout, disc, motion, world }: DrawContext): PlacedTally {
  const { x, y } = layout.positions.get(tally.member) ?? ORIGIN
  const voters = Math.max(...tally.counts.map(({ pips }) => pips.length))
  const side = Math.min(BADGE_CELL, (2 * disc.radius) / quorumBarWidth(voters, 1))
  const [width, height] = [quorumBarWidth(voters, side) + side, tally.counts.length * 1.7 * side]
  // It ends before the power button.
  const center = { x: Math.min(x, x + (disc.radius - width) / 2), y: y - disc.radius - height / 2 + 4 }
  const hasWon = world.members.some(({ name, role }) => name === tally.member && role === 'leader')
  const crowning = hasWon ? (motion.of(tally.member).crowning ?? 1) : 0
  return {
    ...tally,
    box: clampBoxToStage(boxAround(center, width, height), layout.size),
    side,
    fontSize: layout.minFontSize,
    isBadge: true,
    opacity: tally.opacity * (1 - progressIn(BADGE_FADE_OUT, crowning)),
  }
}

/** Places a box of the first width that fits right beside a member, or else of the last width wherever it fits. */
function placeBeside(
  member: Name,
  layout: StageLayout,
  [width = 0, ...narrower]: readonly number[],
  height: number,
  taken: readonly Box[],
): PlacedBox {
  const center = layout.positions.get(member) ?? ORIGIN
  const isLast = narrower.length === 0
  // As a last resort, the box may lie on the links.
  const near = outerRimPoint(layout, member)
  const found = placeBoxCached(layout, {
    width,
    height,
    near,
    taken,
    ...(isLast && { spare: [...layout.positions.keys()] }),
  })
  const isBeside =
    found.isFree && distance(center, nearestPointInBox(found.box, center)) < DISC_RADIUS * layout.k + 30
  return isBeside || isLast ? found : placeBeside(member, layout, narrower, height, taken)
}

function tallyOf(member: MemberView, context: DrawContext): Tally | null {
  const { name, ballots } = member
  const { has, t, world, motion, events, at, glide } = context
  if (isDownOrRemoved(member) || !glide.to.positions.has(name)) return null
  const votesTally = (isPre: boolean, counts: QuorumCounts): Tally => {
    const numbers = { n: countPips(counts[0]), quorum: counts[0].quorum }
    const brief = t(isPre ? 'preVotesBrief' : 'votesBrief', numbers)
    return {
      member: name,
      kind: isPre ? 'pre-vote' : 'vote',
      counts,
      texts: context.hidesHints === true ? [brief] : [t(isPre ? 'preVotes' : 'votes', numbers), brief],
      opacity: progressIn(TALLY_FADE_IN, motion.of(name).campaigning ?? 1),
    }
  }
  const { defeat } = motion.of(name)
  if (defeat !== undefined && !defeat.joint && member.role === 'follower' && has('votes')) {
    const { length: voters } = memberVoterSets(member, world)[0].names
    const { quorum, grants } = defeat
    // It gives up at the rejection that puts a quorum out of reach.
    const count = createUnnamedCount(voters, quorum, grants, voters - quorum + 1)
    const kind = defeat.pre ? 'pre-vote' : 'vote'
    return {
      member: name,
      kind,
      counts: [count],
      texts: [t('electionLost'), t('lost')],
      opacity: 1,
      isHopeless: true,
    }
  }
  if (member.role !== 'leader') {
    if (ballots === null || member.role === 'follower' || !has('votes')) return null
    const counts = countVotes(member, world)
    const trial = events.findLast((event) => event.kind === 'election' && event.member === name)
    // The winning pre-vote starts the election in the same instant, so a full tally would never be seen.
    if (
      isAboutTimers(context) &&
      trial?.kind === 'election' &&
      trial.pre &&
      trial.result === 'won' &&
      context.age(trial.at) < PRE_VOTE_LINGER_MS
    ) {
      const won = createUnnamedCount(counts[0].pips.length, trial.quorum, trial.grants)
      return { ...votesTally(true, [won]), texts: [t('preVoteWon')] }
    }
    return votesTally(ballots.pre, counts)
  }
  const [incoming] = memberVoterSets(member, world)
  if (isAboutTimers(context)) {
    if (!isFeatured(context, 'votes') || !context.draws('MsgVoteResp')) return null
    // The votes stay, and the late ones are added as they arrive.
    const isOnItsWay = (voter: Name): boolean =>
      context.flights.some((one) => one.type === 'MsgVoteResp' && one.from === voter && one.arrivesAt > at)
    const hasVoted = (voter: Name): boolean =>
      world.members.some((one) => one.name === voter && one.vote === name && one.term === member.term)
    return votesTally(
      false,
      countQuorum([incoming], (voter) => (hasVoted(voter) && !isOnItsWay(voter) ? 'acked' : 'missing')),
    )
  }
  const victory =
    motion.of(name).victory ??
    events
      .slice(-40)
      .find((event) => event.at === instantOf(at) && event.kind === 'election' && event.member === name)
  if (victory?.kind === 'election' && has('votes'))
    return votesTally(false, [createUnnamedCount(incoming.names.length, victory.quorum, victory.grants)])
  // Two counts of the same voters would compete.
  return has('quorum') && !isFeatured(context, 'quorum') && motion.quorumChange === null
    ? (readTally(member, context) ?? fadingAcks(member, context))
    : null
}

/** Counts the voters that have confirmed a leader for the user's latest request, if that is a linearizable read. */
function readTally(leader: MemberView, context: DrawContext): Tally | null {
  const { world, flights, at, viewMs, age, t } = context
  const read = world.clients.find(({ name }) => name === USER_CLIENT_NAME)?.requests.at(-1)
  if (!context.isFreePlay || read?.what.verb !== 'get' || read.what.serializable) return null
  const round = flights.filter(
    (one) => one.reads && one.sent.at >= read.sentAt && viewMs(at) - viewMs(flightEnd(one)) < READ_ROUND_MS,
  )
  const asked = round.find(({ from, type }) => from === leader.name && type === 'MsgHeartbeat')
  if (asked === undefined) return null
  const answers = round.filter((one) => one.to === leader.name && one.dropped === null && one.arrivesAt <= at)
  const countBy = (time: number): QuorumCounts =>
    countQuorum(memberVoterSets(leader, world), (voter) =>
      voter === leader.name || answers.some((one) => one.from === voter && one.arrivesAt <= time)
        ? 'acked'
        : 'missing',
    )
  const confirmedAt = answers
    .map(({ arrivesAt }) => arrivesAt)
    .toSorted((a, b) => a - b)
    .find((time) => countBy(time).every((count) => countPips(count) >= count.quorum))
  if (confirmedAt === undefined && read.state === 'ok') return null
  const endedAt = confirmedAt ?? read.doneAt
  const opacity =
    endedAt === null
      ? clamp(age(asked.sent.at) / READ_FADE_IN_MS)
      : lingerOpacity(endedAt, ACKS_LINGER, context)
  if (opacity === 0) return null
  const counts = countBy(at)
  const numbers = { n: countPips(counts[0]), of: counts[0].pips.length }
  return {
    member: leader.name,
    kind: 'ack',
    counts,
    texts:
      confirmedAt === undefined
        ? [t('readAcks', numbers), t('count', numbers)]
        : [t('leaderConfirmed'), t('leaderConfirmedBrief')],
    isHopeless: confirmedAt === undefined && context.hidesHints !== true && isLeaderCutOff(leader, world),
    opacity,
  }
}

/** Returns the acks of the picked entry, or else of a leader's last other than housekeeping. They appear with it, and fade after its commit. */
function fadingAcks(member: MemberView, context: DrawContext): Tally | null {
  const { name, commit, firstIndex } = member
  const { world, motion, events, emphasis, t } = context
  let { index } = member.last
  while (index > firstIndex && isHousekeepingAt(index, member, context)) index--
  const { picked } = world.cluster
  if (picked !== undefined) {
    if (picked.index === null || picked.index > member.last.index) return null
    index = picked.index
  }
  const acks = ackTally(member, context, index)
  // At a story's step, the count of a committed entry that the caption does not mention would pass for the quorum.
  if (isOutlining(context))
    return index > commit || findHighlightedEntries(emphasis, world).length > 0 ? acks : null
  const committed = events.findLast(
    (event) => event.kind === 'committed' && event.member === name && event.leads && event.from <= index,
  )
  const appending =
    motion.of(name).appends.find(({ first, isCrowded }) => first === commit + 1 && isCrowded !== true)
      ?.progress ?? 1
  const opacity = Math.max(
    index > commit ? appending : 0,
    committed === undefined ? 0 : lingerOpacity(committed.at, ACKS_LINGER, context),
  )
  if (acks === null || opacity === 0) return null
  if (index > commit || !context.isFreePlay) return { ...acks, opacity }
  return {
    ...acks,
    opacity,
    texts: [t(isMajority(acks.counts) ? 'majorityCommitted' : 'quorumReached'), t('commitMarker')],
  }
}

/** Returns a leader's tally of the acks of an entry, by default its last. Null if the count would mislead. */
function ackTally(
  member: MemberView,
  { t, has, world, hidesHints }: DrawContext,
  index = member.last.index,
): Tally | null {
  const counts = countAcks(member, index, world)
  // The previous configuration committed this entry. Counted by the new one, it would seem to lack a quorum.
  if (index <= member.commit && counts.some((count) => countPips(count) < count.quorum)) return null
  const numbers = { index, n: countPips(counts[0]), of: counts[0].pips.length }
  const isHopeless = index > member.commit && hidesHints !== true && isLeaderCutOff(member, world)
  return {
    member: member.name,
    kind: 'ack',
    counts,
    texts: has('index')
      ? [
          isHopeless ? t('acksAndNeed', { ...numbers, quorum: counts[0].quorum }) : t('acks', numbers),
          t('entryNumber', numbers),
        ]
      : [t('count', numbers)],
    isHopeless,
    opacity: 1,
  }
}
