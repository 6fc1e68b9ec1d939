/** The band across the bottom of a member's disc. It holds one thing, the first that applies. */
import { easeBackOut, least } from 'd3'

import { type DiskFault, hasDiskFault, listDiskFaults } from '../../model/frames/disk-faults.ts'
import { findCompactedNeed, findLogLag, isLeftBehind } from '../../model/frames/log-lag.ts'
import { countPips } from '../../model/frames/voter-tallies.ts'
import { isRemovedMember, type DiskView, type MemberView } from '../../model/frames/world.ts'
import type { Name } from '../../model/name.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import { boxAround, boxPath, circlePath, lerp, ORIGIN, type Box, type Point } from '../graphics/geometry.ts'
import {
  shapeMark,
  termLineColor,
  textMark,
  transformMarks,
  withRole,
  type ColorToken,
  type Mark,
  type MarkRole,
} from '../graphics/mark.ts'
import { RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import { type Band, measureBand } from '../layout/seat.ts'
import { oncePerDrawing, type DrawContext, type DrawPass } from '../shared/draw-context.ts'
import { CYLINDER } from '../shared/glyphs.ts'
import { quorumBarMarks, quorumBarWidth, quorumCellOffset, responseMarks } from '../shared/quorum-bar.ts'
import { findCount, type Count } from './counts.ts'
import { formatSecondsLeft } from './timers.ts'

/** The parts of an event's time in which its band grows, and fades. */
const EVENT_GROW: Interval = { from: 0, to: 1 / 8 }
const EVENT_FADE_OUT: Interval = { from: 7 / 8, to: 1 }
/** A member that the leader can reach is labeled once it lacks this many committed entries. One is normal while a write spreads. */
const MIN_LAG = 2

/** The sizes of a count, in multiples of the font size: a cell beside its text, one above it, and the margin at each end. */
const COUNT_EMS = { minCell: 0.76, cell: 1.1, tallCell: 1.45, pad: 0.55 }
/** A band of this height, in multiples of the font size, has a count's cells above its text. */
const MIN_TALL_EMS = 2.9

/** The room that an icon takes in place of a text, in multiples of the font size. */
const ICON_EMS = 0.6
/** The icons, 14 units wide, for a band that has no room for any text. */
const ICONS = {
  alert: 'M0-6V1.5M0 5.5V5.6',
  clock: `${circlePath(6.5)}M0-3.5V0H3`,
  check: 'M-5 0.5l3.5 4 6.5-9',
  behind: 'M-1-5l-5 5 5 5M6-5l-5 5 5 5',
  disk: CYLINDER,
}

/** Anything that a band says, other than a count. */
interface Label {
  /** Longest first. */
  readonly texts: readonly string[]
  readonly icon: keyof typeof ICONS
  readonly ink: ColorToken
  /** Set for an event, whose band is filled, and fades as this runs from 0 to 1. */
  readonly progress?: number
  /** The share of the band that is filled, from 0 to 1. */
  readonly gauge?: number
  readonly role?: MarkRole
}

/** Draws each member's band. */
export const bandsPass: DrawPass = (context) =>
  context.world.members.flatMap((member) => {
    const { name } = member
    const center = context.layout.positions.get(name)
    if (center === undefined) return []
    const count = getCounts(context).get(name)
    const label = count === undefined ? chooseLabel(member, context) : null
    const marks =
      count !== undefined ? countMarks(member, count, context) : label && labelMarks(name, label, context)
    return transformMarks(withRole('note', marks ?? []), {
      ...center,
      scale: context.layout.presence?.get(name) ?? 1,
    })
  })

/** Returns the first that applies: a fault, what the member has just done, its countdown, or the entries that it lacks. */
function chooseLabel(member: MemberView, context: DrawContext): Label | null {
  const { has, t, reuse } = context
  if (!has('message') || isRemovedMember(member)) return null
  // A voter's status says so already.
  if (member.unstarted)
    return member.isLearner ? { texts: [t('notStarted'), t('new')], icon: 'clock', ink: 'i2' } : null
  return (
    describeFault(member, context) ??
    describeAction(member, context) ??
    describeCountdown(member, context) ??
    reuse(`lag:${member.name}`, () => describeLag(member, context))
  )
}

/** The texts of each disk fault, longest first. */
const FAULT_TEXTS: Readonly<Record<DiskFault, (t: DrawContext['t'], disk: DiskView) => readonly string[]>> = {
  wiped: (t) => [t('wiped')],
  corrupt: (t) => [t('corruptWal'), t('corrupt')],
  tearing: (t) => [t('tornWrite'), t('tornWriteBrief')],
  full: (t) => [t('fullDisk')],
  lying: (t) => [t('lyingFsync')],
  torn: (t) => [t('tornRecord')],
  slow: (t, { fsyncMicros }) => [t('slowDiskBy', { ms: Math.round(fsyncMicros / 1000) }), t('slowDisk')],
}

/** Names a shutdown, or else a disk's most urgent fault, and counts its others. A slow fsync drags across the band. */
function describeFault(member: MemberView, { t, at }: DrawContext): Label | null {
  if (member.isStopping === true)
    return { texts: [t('shuttingDown'), t('shuttingDownBrief')], icon: 'clock', ink: 'bad' }
  const [fault, ...others] = listDiskFaults(member)
  if (fault === undefined)
    return member.needsRepair === true ? { texts: [t('fatalError')], icon: 'alert', ink: 'bad' } : null
  const { disk } = member
  const texts = FAULT_TEXTS[fault](t, disk).map((text) =>
    others.length === 0 ? text : `${text} +${others.length}`,
  )
  const sync = hasDiskFault(member, 'slow') ? disk.sync : null
  const gauge = sync && progressIn({ from: sync.startedAt, to: sync.doneAt }, at)
  return { texts, icon: 'alert', ink: 'bad', ...(gauge !== null && { gauge }) }
}

function describeAction(member: MemberView, context: DrawContext): Label | null {
  const { world, motion, disc, style, t, shorten, colorTerm } = context
  const { name, status, term, vote } = member
  if (status === 'down') return null
  const ink = termLineColor(colorTerm(term))
  const { timingOut, replay } = motion.of(name)
  if (timingOut !== undefined) return { texts: [t('timedOut')], icon: 'clock', ink, progress: timingOut }
  if (replay !== undefined && disc.walY !== null)
    return {
      texts: [t('replayingWal'), t('replayingWalBrief')],
      icon: 'disk',
      ink,
      progress: replay.progress,
    }
  const chosen = world.members.find(
    (one) => one.name === vote && one.status === 'running' && one.term === term,
  )
  if (chosen !== undefined && style.bands.namesVotesFor.some((role) => role === chosen.role))
    return { texts: [t('votedFor', chosen), `→ ${shorten(chosen.name)}`], icon: 'check', ink }
  if (motion.storageEvent?.event.member !== name) return null
  const { event, progress } = motion.storageEvent
  const texts = event.kind === 'wal-cut' ? [t('walRotates')] : [t('snapshotBrief', event), t('snapshot')]
  return { texts, icon: 'disk', ink, progress }
}

/** Describes the time until a member starts an election. That of the first to do so has its term's color. */
function describeCountdown(
  member: MemberView,
  { style, world, at, t, colorTerm }: DrawContext,
): Label | null {
  if (!style.bands.hasCountdowns || member.timer === null || member.isLearner) return null
  const first = least(
    world.members.filter(({ status, isVoter }) => status === 'running' && isVoter),
    (one) => one.timer?.firesAt,
  )
  const seconds = formatSecondsLeft(member.timer.firesAt, at)
  return {
    texts: [t('timeoutIn', { seconds }), t('secondsLeft', { seconds })],
    icon: 'clock',
    ink: first === member ? termLineColor(colorTerm(member.term)) : 'i3',
    role: 'timer',
  }
}

function describeLag(member: MemberView, { style, world, t }: DrawContext): Label | null {
  const lag = style.bands.hasLag ? findLogLag(member, world) : null
  if (lag === null) return null
  const isStale = isLeftBehind(member, world)
  if (!isStale && lag.committed < MIN_LAG) return null
  const [full, brief] = lag.hasDiverged
    ? [t('divergedAt', { index: lag.next }), t('diverged')]
    : [t('behindBy', { n: lag.entries }), t('behindBrief', { n: lag.entries })]
  const texts =
    findCompactedNeed(member, world) === null
      ? [full, brief]
      : [t('needsSnapshot'), t('needsSnapshotBrief'), brief]
  return { texts, icon: 'behind', ink: isStale ? 'bad' : 'i1' }
}

/** Returns the width of a text in a band. It measures the widest digits, so that a running clock does not resize the band. */
function measureText(text: string, { fontSize }: Band): number {
  return estimateTextWidth(text.replace(/\d/g, '0'), fontSize, WEIGHT.bold)
}

/** Returns a box of one line at the bottom of a band, with room for contents of this width. */
function fitLine(band: Band, contents: number): Box {
  const height = Math.min(band.height, 1.9 * band.fontSize)
  const width = contents + 2 * COUNT_EMS.pad * band.fontSize
  return { x: -width / 2, y: band.y + band.height - height, width, height }
}

function findFittingText(texts: readonly string[], band: Band): string | undefined {
  return texts.find((text) => fitLine(band, measureText(text, band)).width <= band.width)
}

function labelMarks(name: Name, label: Label, { disc, layout }: DrawContext): readonly Mark[] {
  // Only a count is enlarged.
  const fontSize = Math.min(disc.band.fontSize, measureBand(disc.radius, layout.minFontSize).fontSize)
  const band = { ...disc.band, fontSize }
  const { texts, icon, ink, progress, gauge, role } = label
  const size = band.fontSize
  const text = findFittingText(texts, band)
  const line = fitLine(band, text === undefined ? ICON_EMS * size : measureText(text, band))
  const box = boxAround(ORIGIN, line.width, line.height)
  const id = `band:${name}`
  const color = progress === undefined ? ink : 'on-term'
  const marks = [
    shapeMark(id, boxPath(box, RADIUS.pill), {
      ...(progress === undefined ? { fill: 'bg2', stroke: ink, width: STROKE.regular } : { fill: ink }),
      item: { kind: 'annotation', member: name, text: text ?? texts[0] ?? '', box },
    }),
    ...(gauge === undefined ? [] : [gaugeMark(`${id}:gauge`, box, gauge)]),
    text === undefined
      ? shapeMark(`${id}:icon`, ICONS[icon], { scale: size / 16, stroke: color, width: 2.2, round: true })
      : textMark(`${id}:text`, text, { y: BASELINE_EMS * size, size, weight: WEIGHT.bold, fill: color }),
  ]
  return transformMarks(role === undefined ? marks : withRole(role, marks), {
    x: 0,
    y: line.y + line.height / 2,
    scale: easeBackOut.overshoot(0.6)(progressIn(EVENT_GROW, progress ?? 1)),
    opacity: 1 - progressIn(EVENT_FADE_OUT, progress ?? 0),
  })
}

function gaugeMark(id: string, { x, y, width, height }: Box, share: number): Mark {
  const inset = STROKE.regular
  const box = {
    x: x + inset,
    y: y + inset,
    width: lerp(height, width, share) - 2 * inset,
    height: height - 2 * inset,
  }
  return shapeMark(id, boxPath(box, RADIUS.pill), { fill: 'bad', opacity: 0.25 })
}

/** A count in its band, relative to the center of its disc. */
interface PlacedCount extends Count {
  readonly box: Box
  readonly text: string
  readonly size: number
  readonly textCenter: Point
  /** The middle of the left end of its cells, and their side. Null if there is only room for the text. */
  readonly cells: { readonly left: Point; readonly side: number } | null
}

const getCounts = oncePerDrawing(
  (context): ReadonlyMap<Name, PlacedCount> =>
    new Map(
      context.world.members.flatMap((member) => {
        const count = findCount(member, context)
        return count === null ? [] : [[member.name, placeCount(count, context)] as const]
      }),
    ),
)

/** Fits a count into a band: as cells with a text below or beside them, or else as a fraction of its quorum, or else as one cell. */
function placeCount(
  count: Count,
  { disc: { band }, layout: { minFontSize }, t, hidesHints }: DrawContext,
): PlacedCount {
  const { kind, counts, cause } = count
  const [texts, outcome] = cause === undefined ? [count.texts, count.outcome] : [[cause], cause]
  const size = band.fontSize
  const voters = counts[0].pips.length
  const room = band.width - 2 * COUNT_EMS.pad * size
  const nameCount = (n: number): string =>
    t(({ ack: 'acksBrief', vote: 'votesBrief', 'pre-vote': 'preVotesBrief' } as const)[kind], { n })
  const brief = outcome ?? nameCount(countPips(counts[0]))
  const isJoint = counts.length > 1
  if (!isJoint && band.height >= MIN_TALL_EMS * size) {
    // The cells matter more than the text.
    const textSize = Math.max(minFontSize, 0.84 * size)
    const side = Math.min(
      COUNT_EMS.tallCell * size,
      room / quorumBarWidth(voters, 1),
      (band.height - 1.3 * textSize) / 1.7,
    )
    const sizeOf = (one: string): number => Math.min(textSize, (size * room) / measureText(one, band))
    const text = texts.find((one) => sizeOf(one) >= Math.max(minFontSize, 0.9 * textSize)) ?? brief
    const width = quorumBarWidth(voters, side)
    const left = { x: -width / 2 + side / 8, y: band.y + (band.height - 1.2 * textSize) / 2 }
    const textCenter = { x: 0, y: band.y + band.height - 0.85 * textSize }
    if (side >= COUNT_EMS.minCell * size && sizeOf(text) >= minFontSize)
      return { ...count, box: band, text, size: sizeOf(text), textCenter, cells: { left, side } }
  }
  const textWidth = measureText(brief, band)
  const side = Math.min(COUNT_EMS.cell * size, (room - textWidth) / quorumBarWidth(voters, 1))
  if (!isJoint && side >= COUNT_EMS.minCell * size) {
    const contents = quorumBarWidth(voters, side) + textWidth
    const box = fitLine(band, contents)
    const y = box.y + box.height / 2
    const cells = { left: { x: -contents / 2, y }, side }
    return { ...count, box, text: brief, size, textCenter: { x: (contents - textWidth) / 2, y }, cells }
  }
  const fraction = counts
    .map((one) =>
      hidesHints === true ? countPips(one) : `${Math.min(countPips(one), one.quorum)}/${one.quorum}`,
    )
    .join(' + ')
  // "4/3 votes" would look like a mistake.
  const isOver = !isJoint && (hidesHints === true || countPips(counts[0]) > counts[0].quorum)
  const forms = isOver
    ? [brief, String(countPips(counts[0]))]
    : [outcome ?? t('fractionOf', { fraction, kind }), fraction.replaceAll(' ', '')]
  const text = findFittingText(forms, band) ?? ''
  const box = fitLine(band, text === '' ? ICON_EMS * size : measureText(text, band))
  return { ...count, box, text, size, textCenter: { x: 0, y: box.y + box.height / 2 }, cells: null }
}

function countMarks(
  { name, term: ownTerm }: MemberView,
  { kind, counts, texts, box, text, size, textCenter, cells, opacity, isHopeless }: PlacedCount,
  { colorTerm, hidesHints }: DrawContext,
): readonly Mark[] {
  const id = `quorum:${name}`
  const term = colorTerm(ownTerm)
  const ink = isHopeless === true ? 'bad' : termLineColor(term)
  const bar = { kind, term, hidesQuorum: hidesHints, ...counts[0] }
  const marks = [
    shapeMark(id, boxPath(box, size), {
      fill: 'bg2',
      stroke: ink,
      width: STROKE.regular,
      item: { kind: 'quorum', member: name, text: (counts.length > 1 && text) || (texts[0] ?? ''), box },
    }),
    ...(cells === null ? [] : quorumBarMarks(`${id}:0`, bar, cells.left, cells.side)),
    ...(text === ''
      ? responseMarks(`${id}:icon`, kind, 'acked', textCenter, 0.85 * size, term)
      : [
          textMark(`${id}:text`, text, {
            x: textCenter.x,
            y: textCenter.y + BASELINE_EMS * size,
            size,
            weight: WEIGHT.bold,
            fill: isHopeless === true ? 'bad' : 'i1',
          }),
        ]),
  ]
  return transformMarks(marks, { ...ORIGIN, opacity })
}

/** Returns the point in a member's band at which its latest vote or acknowledgment is counted, or null if it has no cells. */
export function findCountCell(member: Name, isRejection: boolean, context: DrawContext): Point | null {
  const [count, center] = [getCounts(context).get(member), context.layout.positions.get(member)]
  if (count === undefined || center === undefined) return null
  const {
    cells,
    counts: [bar],
  } = count
  if (cells === null) return null
  const cell = isRejection
    ? bar.pips.length - Math.max(1, countPips(bar, 'down'))
    : Math.max(0, countPips(bar) - 1)
  const offset = quorumCellOffset({ ...bar, hidesQuorum: context.hidesHints }, cell, cells.side)
  return { x: center.x + cells.left.x + offset, y: center.y + cells.left.y }
}
