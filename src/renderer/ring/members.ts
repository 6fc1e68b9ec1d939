import { easeBackOut, easeBounceOut, easeCubicOut, easeQuadIn } from 'd3'

import { progressIn, type Interval } from '../graphics/animation.ts'
import type { Name } from '../../model/name.ts'
import { isLeaderCutOff } from '../../model/frames/reachability.ts'
import { isRemovedMember, type MemberView } from '../../model/frames/world.ts'
import { crownBox, TAIL_FADE_OUT, type DiscMetrics } from '../layout/disc.ts'
import type { DrawContext, DrawPass, MemberMotion, Motion } from '../shared/draw-context.ts'
import { boxAround, boxCenter, boxPath, circlePath, clamp, lerp, ORIGIN } from '../graphics/geometry.ts'
import { logTailMarks } from './log-tail.ts'
import {
  shapeMark,
  termLineColor,
  textMark,
  transformMarks,
  type ColorToken,
  type Mark,
  type Pose,
} from '../graphics/mark.ts'
import { estimateTextWidth, truncateText, BASELINE_EMS } from '../graphics/text-width.ts'
import { timerMarks } from './timers.ts'
import { currentCutawayBox } from '../layout/cutaway.ts'
import { isSpotlight } from '../shared/emphasis.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import { CROWN } from '../shared/glyphs.ts'

const BADGE_GROW: Interval = { from: 0, to: 1 / 6 }
const BADGE_FADE_OUT: Interval = { from: 5 / 6, to: 1 }
const CROWN_FADE_IN: Interval = { from: 0, to: 0.16 }
const CROWN_FADE_OUT: Interval = { from: 0.6, to: 1 }

const CROWN_START_OPACITY = 0.2
const CROWN_DROP_RADII = 0.5
const CROWN_FALL_RADII = 0.9
const CROWN_TILT_DEGREES = 110
const TIMEOUT_BADGE_SCALE = 1.3
const RIPPLE_GROWTH = 0.3
const RIPPLE_OPACITY = 0.7

/** Opacity of a member that is down, and of one that the open callout is not about. */
const OPACITY = { down: 0.5, dimmed: 0.68 }
/** A member is labeled once it lacks this many committed entries. One is normal while a write spreads. */
const MIN_LAG = 2
/** A disk is labeled as slow from this fsync duration on. */
const MIN_SLOW_FSYNC_MICROS = 50_000

/** Draws each member as a disc, and the ghost of a member that etcd refuses to add. */
export const membersLayer: DrawPass = (context) =>
  [...context.layout.positions].flatMap(([name, center]) => {
    const member = context.world.members.find((one) => one.name === name)
    const cutaway = context.layout.cutaways?.find((one) => one.member === name)
    if (cutaway !== undefined && cutaway.openness >= 0.5) return []
    const pose: Pose =
      cutaway === undefined
        ? { ...center, scale: context.layout.presence?.get(name) ?? 1 }
        : { ...boxCenter(currentCutawayBox(cutaway)), opacity: 1 - 2 * cutaway.openness }
    if (member === undefined) return transformMarks(ghostMarks(name, context), pose)
    // Most of the time, only a member's timer moves.
    const draw = (): MemberDrawing => drawMember(member, pose, context)
    const { under, over, opacity } = isAtRest(name, context.motion)
      ? context.reuse(`member:${name}`, draw)
      : draw()
    const shown = opacity * (pose.opacity ?? 1)
    const timer = transformMarks(timerMarks(member, context, shown < 1), { ...pose, opacity: shown })
    return [...under, ...timer, ...over]
  })

/** A member without its timer: the marks that are painted under and over the timer, and the opacity of its body. */
interface MemberDrawing {
  readonly under: readonly Mark[]
  readonly over: readonly Mark[]
  readonly opacity: number
}

function isAtRest(name: Name, motion: Motion): boolean {
  const { appends, commits, ...others } = motion.of(name)
  return motion.callout === null && appends.length + commits.length + Object.keys(others).length === 0
}

function drawMember(member: MemberView, pose: Pose, context: DrawContext): MemberDrawing {
  const { name, status } = member
  const { disc, has } = context
  const { callout } = context.motion
  const motion = context.motion.of(name)
  const id = `member:${name}`
  const isOut = status === 'down' || isRemovedMember(member)
  const gone = isOut ? easeCubicOut(motion.stopping ?? 1) : 1 - easeCubicOut(motion.starting ?? 1)
  const isBystander = callout?.others != null && name !== callout.member && !callout.others.includes(name)
  const opacity = Math.min(
    lerp(1, OPACITY.down, gone),
    isBystander ? lerp(1, OPACITY.dimmed, callout.presence) : 1,
  )
  const leads = member.role === 'leader' && !isOut && has('crown')
  const hue = has('term') ? termLineColor(member.term) : 'i1'
  const statuses = statusTexts(member, context)
  const campaigns = member.role.endsWith('candidate') && !isOut && has('votes')
  const width = clamp(0.04 * disc.radius, 2.5, 4)
  const isCandidate = campaigns && member.role === 'candidate'
  // A leader's outline is solid, a candidate's double, and a pre-candidate's dashed like its ballots.
  const outline =
    leads || campaigns
      ? { stroke: hue, width: leads ? width : 0.65 * width, dash: leads || isCandidate ? [] : DASH.long }
      : ({ stroke: 'l3', width: 1, dash: isOut || member.isLearner ? DASH.regular : [] } as const)
  const contents = [
    ...(disc.slots === 0 ? [] : logTailMarks(member, motion, disc, context)),
    ...(member.unstarted ? [] : gaugeMarks(member, disc)),
  ]
  const face = [
    shapeMark(`${id}:face`, circlePath(disc.radius), {
      fill: 'bg1',
      ...outline,
      ...(isOut && { stroke: 'i2' }),
    }),
    ...(isCandidate ? [shapeMark(`${id}:candidacy`, circlePath(disc.radius + 1.5 * width), outline)] : []),
  ]
  const body = [
    ...labelMarks(id, has('name') ? name : '', statuses, member.role !== 'follower' || isOut, disc),
    ...(context.layout.logs === undefined ? contents : fadeUnrolling(contents, context.layout.logs.openness)),
    ...badgeMarks(member, context),
    ...(isRemovedMember(member)
      ? [
          shapeMark(`${id}:strike`, `M${-disc.radius} 0H${disc.radius}`, {
            rotate: -45,
            stroke: 'i1',
            width: STROKE.highlight,
          }),
        ]
      : []),
  ]
  const box = boxAround(ORIGIN, 2 * disc.radius, 2 * disc.radius)
  const text = [name, ...statuses.slice(0, 1)].join(' ')
  const under = [
    // Opaque, so that links do not show through a faded member.
    shapeMark(id, circlePath(disc.radius), {
      fill: 'bg0',
      item: { kind: 'member', member: name, text, box },
    }),
    ...transformMarks(face, { ...ORIGIN, opacity }),
  ]
  const over = [
    ...transformMarks(body, { ...ORIGIN, opacity }),
    ...(has('crown') ? crownMarks(id, leads, hue, motion, disc) : []),
    ...((context.layout.logs === undefined && !isSpotlight(context)) ||
    member.unstarted ||
    (isOut && status !== 'down')
      ? []
      : downBadgeMarks(id, gone, disc)),
    ...(motion.ripple === undefined ? [] : [rippleMark(id, motion.ripple, hue, disc)]),
    ...flagMarks(member, hue, context),
  ]
  return { under: transformMarks(under, pose), over: transformMarks(over, pose), opacity }
}

/** Fades out a disc's contents as the Logs view opens. Its rows now stand for the entries, so these give up their IDs. */
function fadeUnrolling(contents: readonly Mark[], openness: number): readonly Mark[] {
  const copies = contents.map((mark) => ({ ...mark, id: `tail:${mark.id}`, item: undefined }))
  return transformMarks(copies, { ...ORIGIN, opacity: 1 - progressIn(TAIL_FADE_OUT, openness) })
}

/** Draws a label on the lower rim of a member that has just timed out, has a slow disk, or lacks committed entries.
 * If the votes are featured, each is labeled. */
function flagMarks(member: MemberView, hue: ColorToken, context: DrawContext): readonly Mark[] {
  const { world, motion, disc, has, t, layout } = context
  const { name, status, last } = member
  if (!has('message') || status === 'down' || isRemovedMember(member)) return []
  const { timingOut } = motion.of(name)
  const lag =
    Math.max(
      ...world.members.map((one) => (one.status === 'down' || isRemovedMember(one) ? 0 : one.commit)),
    ) - last.index
  const isSlow = member.disk.fsyncMicros >= MIN_SLOW_FSYNC_MICROS
  const vote = context.draws('MsgVoteResp') ? findOpenVote(member, context) : null
  const isBehind = lag >= MIN_LAG && layout.logs === undefined
  if (disc.status === null || (timingOut === undefined && vote === null && !isSlow && !isBehind)) return []
  const { size } = disc.status
  const texts =
    timingOut !== undefined
      ? [t('timedOut')]
      : vote !== null
        ? [t('votedFor', { name: vote }), `→ ${vote}`]
        : isSlow
          ? [t('slowDiskBy', { ms: Math.round(member.disk.fsyncMicros / 1000) }), t('slowDisk')]
          : [t('behindBy', { n: lag }), t('behindBrief', { n: lag })]
  const text =
    texts.find((one) => estimateTextWidth(one, size, WEIGHT.bold) < 1.5 * disc.radius) ?? texts.at(-1) ?? ''
  const box = boxAround(ORIGIN, estimateTextWidth(text, size, WEIGHT.bold) + size, 1.45 * size)
  const id = `member:${name}:flag`
  const paint =
    timingOut === undefined ? ({ fill: 'bg0', stroke: 'i1', width: STROKE.regular } as const) : { fill: hue }
  const marks = [
    shapeMark(id, boxPath(box, size), { ...paint, item: { kind: 'annotation', member: name, text, box } }),
    textMark(`${id}:text`, text, {
      y: 0.36 * size,
      size,
      weight: WEIGHT.bold,
      fill: timingOut === undefined ? 'i1' : 'on-term',
    }),
  ]
  const scale =
    timingOut === undefined ? 1 : TIMEOUT_BADGE_SCALE * easeBackOut(progressIn(BADGE_GROW, timingOut))
  return transformMarks(marks, {
    x: 0,
    y: disc.radius - 2,
    scale,
    opacity: 1 - progressIn(BADGE_FADE_OUT, timingOut ?? 0),
  })
}

/** Returns the candidate or leader of a member's own term that it has voted for, or null. */
function findOpenVote({ vote, term }: MemberView, { world, emphasis }: DrawContext): Name | null {
  const chosen = world.members.find(({ name }) => name === vote)
  const isOpen = chosen?.status === 'running' && chosen.term === term && chosen.role !== 'follower'
  return isOpen && emphasis.parts.includes('votes') ? vote : null
}

function ghostMarks(name: string, { disc, t }: DrawContext): readonly Mark[] {
  const id = `member:${name}`
  const box = boxAround(ORIGIN, 2 * disc.radius, 2 * disc.radius)
  const item = { kind: 'member', member: name, text: `${name} ${t('notAdded')}`, box } as const
  return [
    shapeMark(id, circlePath(disc.radius), {
      fill: 'bg0',
      stroke: 'i1',
      width: STROKE.regular,
      dash: DASH.long,
      item,
    }),
    ...transformMarks(labelMarks(id, name, [t('notAdded')], false, disc), { x: 0, y: -disc.name.y }),
  ]
}

/** Returns the texts for a member's role and term, longest first. Empty if the layers show neither. */
export function statusTexts(member: MemberView, { t, has, world }: DrawContext): readonly string[] {
  if (isRemovedMember(member)) return [t('removed')]
  if (member.unstarted) return [t('notStarted'), t('new')]
  if (member.status === 'down') return [t('down')]
  const { term } = member
  const terms = has('term') ? [t('termNumber', { term }), `t${term}`] : []
  const role = member.status === 'paused' ? t('paused') : t(member.isLearner ? 'learner' : member.role)
  if (!has('role') && member.status !== 'paused') return terms
  const roles = isLeaderCutOff(member, world) ? [t('cutOffLeader'), role] : [role]
  const isPlain = member.role === 'follower' && member.status === 'running' && !member.isLearner
  return [
    ...roles.flatMap((one) => terms.map((text) => `${one} · ${text}`)),
    ...(isPlain ? [] : [role]),
    ...(member.role === 'pre-candidate' && member.status === 'running' ? [t('preCandidateBrief')] : []),
    ...terms,
    role,
  ]
}

function labelMarks(
  id: string,
  name: string,
  statuses: readonly string[],
  isBold: boolean,
  disc: DiscMetrics,
): readonly Mark[] {
  // The smallest discs have room for one line only.
  const { y, size, width } = disc.status ?? { ...disc.name, width: name === '' ? 2 * disc.radius : 0 }
  const weight = isBold ? WEIGHT.bold : WEIGHT.regular
  const status = statuses.find((text) => estimateTextWidth(text, size, weight) <= width)
  const shortName = truncateText(name, Math.max(20, 1.1 * disc.radius), disc.name.size)
  return [
    ...(name === '' ? [] : [textMark(`${id}:name`, shortName, { ...disc.name, weight: WEIGHT.bold })]),
    ...(status === undefined ? [] : [textMark(`${id}:status`, status, { y, size, weight, fill: 'i2' })]),
  ]
}

/** Draws the crown, which drops onto a new leader and tumbles off a former one. */
function crownMarks(
  id: string,
  leads: boolean,
  hue: ColorToken,
  motion: MemberMotion,
  { radius }: DiscMetrics,
): readonly Mark[] {
  const box = crownBox(radius)
  const base = { x: 0, y: box.y + box.height, scale: box.width / 22, fill: hue }
  if (leads) {
    const progress = motion.crowning ?? 1
    const y = base.y - CROWN_DROP_RADII * radius * (1 - easeBounceOut(progress))
    return [
      shapeMark(`${id}:crown`, CROWN, {
        ...base,
        y,
        opacity: lerp(CROWN_START_OPACITY, 1, progressIn(CROWN_FADE_IN, progress)),
      }),
    ]
  }
  if (motion.dethroning === undefined) return []
  const progress = motion.dethroning
  const fall = {
    x: 1.1 * radius * progress,
    y: base.y + CROWN_FALL_RADII * radius * easeQuadIn(progress),
    rotate: CROWN_TILT_DEGREES * progress,
  }
  return [
    shapeMark(`${id}:crown`, CROWN, { ...base, ...fall, opacity: 1 - progressIn(CROWN_FADE_OUT, progress) }),
  ]
}

/** Draws a cross on the rim of a member that is down. The Logs view and a spotlight need it, since they also dim members that are up. */
function downBadgeMarks(id: string, presence: number, { radius }: DiscMetrics): readonly Mark[] {
  const marks = [
    shapeMark(`${id}:down`, circlePath(10), { fill: 'i1', stroke: 'bg0', width: STROKE.strong }),
    shapeMark(`${id}:down:cross`, 'M-4-4L4 4M4-4L-4 4', { stroke: 'bg0', width: STROKE.strong, round: true }),
  ]
  return transformMarks(marks, {
    x: -0.72 * radius,
    y: -0.72 * radius,
    scale: presence * clamp(radius / 32, 0.6, 1.1),
  })
}

function rippleMark(id: string, progress: number, stroke: ColorToken, { radius }: DiscMetrics): Mark {
  const scale = 1 + RIPPLE_GROWTH * easeCubicOut(progress)
  return shapeMark(`${id}:ripple`, circlePath(radius), {
    scale,
    stroke,
    width: STROKE.heavy,
    opacity: RIPPLE_OPACITY * (1 - progress),
  })
}

/** Draws how full the member's open WAL segment is. */
function gaugeMarks({ name, disk }: MemberView, { gaugeY: y, radius, status }: DiscMetrics): readonly Mark[] {
  if (y === null || status === null) return []
  const id = `member:${name}:wal`
  const { size } = status
  const labelWidth = estimateTextWidth('WAL', size) + 4
  const [width, height] = [0.92 * radius - labelWidth, 0.1 * radius]
  const x = labelWidth - 0.46 * radius
  const level = {
    x: x + 1.5,
    y: y - height / 2 + 1.5,
    width: (width - 3) * disk.segmentFill,
    height: height - 3,
  }
  return [
    textMark(`${id}:label`, 'WAL', { x: x - 4, y: y + BASELINE_EMS * size, size, anchor: 'end', fill: 'i3' }),
    shapeMark(id, boxPath({ x, y: y - height / 2, width, height }, RADIUS.small), {
      fill: 'bg2',
      stroke: 'l3',
    }),
    shapeMark(`${id}:level`, boxPath(level, 1.5), { fill: 'i3' }),
  ]
}

/** Draws the badges on a member's rim: paused, its release while releases differ, and a violated invariant. */
function badgeMarks(
  { name, status }: MemberView,
  { world, disc, layout, emphasis }: DrawContext,
): readonly Mark[] {
  const id = `member:${name}`
  const corner = { x: 0.74 * disc.radius, y: -0.74 * disc.radius, scale: clamp(layout.k, 0.7, 1.1) }
  const square = boxPath(boxAround(ORIGIN, 26, 26), RADIUS.medium)
  const marks: Mark[] = []
  if (status === 'paused')
    marks.push(
      shapeMark(`${id}:paused`, square, {
        ...corner,
        x: -corner.x,
        fill: 'bg0',
        stroke: 'i1',
        width: STROKE.strong,
      }),
      shapeMark(`${id}:paused:bars`, 'M-5.5-6h4v12h-4ZM1.5-6h4v12h-4Z', {
        ...corner,
        x: -corner.x,
        fill: 'i1',
      }),
    )
  // Lessons describe violations in the caption instead. Nothing else on the stage has this color.
  if (emphasis.arrangement === undefined && world.violations.some(({ members }) => members.includes(name)))
    marks.push(
      shapeMark(`violation:${name}`, square, { ...corner, fill: 'bad', stroke: 'bg0', width: STROKE.strong }),
      shapeMark(`violation:${name}:cross`, 'M-6-6L6 6M6-6L-6 6', {
        ...corner,
        stroke: 'bg0',
        width: STROKE.heavy,
      }),
    )
  return marks
}
