/** The flag on a member's lower rim, which names the most notable thing about it. */
import { easeBackOut } from 'd3'

import { progressIn, type Interval } from '../graphics/animation.ts'
import type { Name } from '../../model/name.ts'
import { countEntriesBehind, findCompactedNeed, isLeftBehind } from '../../model/frames/reachability.ts'
import { isRemovedMember, type MemberView } from '../../model/frames/world.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import { boxAround, boxPath, ORIGIN } from '../graphics/geometry.ts'
import { shapeMark, textMark, transformMarks, type ColorToken, type Mark } from '../graphics/mark.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { STROKE, WEIGHT } from '../graphics/measures.ts'

/** The parts of an event's flag in which it grows, and fades. */
const BADGE_GROW: Interval = { from: 0, to: 1 / 6 }
const BADGE_FADE_OUT: Interval = { from: 5 / 6, to: 1 }
const TIMEOUT_BADGE_SCALE = 1.3
/** A member that the leader can reach is labeled once it lacks this many committed entries. One is normal while a write spreads. */
const MIN_LAG = 2
/** A disk is labeled as slow from this fsync duration on. */
const MIN_SLOW_FSYNC_MICROS = 50_000

/** A label on a member's lower rim. */
interface Flag {
  /** Longest first. */
  readonly texts: readonly string[]
  readonly ink?: ColorToken
  /** Set for a flag that announces an event, and fades as this runs from 0 to 1. */
  readonly progress?: number
  readonly scale?: number
}

/** Returns the most notable thing about a member: a timeout, a replay, a featured vote, a disk fault, or the entries that it lacks. */
function chooseFlag(member: MemberView, context: DrawContext): Flag | null {
  const { world, motion, disc, has, t, layout } = context
  if (!has('message') || member.unstarted || isRemovedMember(member)) return null
  if (member.status !== 'down') {
    const { timingOut, replay } = motion.of(member.name)
    if (timingOut !== undefined)
      return { texts: [t('timedOut')], progress: timingOut, scale: TIMEOUT_BADGE_SCALE }
    if (replay !== undefined && disc.walY !== null)
      return { texts: [t('replayingWal'), t('replayingWalBrief')], progress: replay.progress }
    const vote = context.draws('MsgVoteResp') ? findOpenVote(member, context) : null
    if (vote !== null) return { texts: [t('votedFor', { name: vote }), `→ ${context.shorten(vote)}`] }
  }
  const faults = diskFaultTexts(member, context)
  if (faults.length > 0) return { texts: faults }
  // Catching up would not help it, and its log may be unreadable.
  if (member.needsRepair === true) return { texts: [t('fatalError')], ink: 'bad' }
  // The count includes etcd's own entries, which only the `index` layer shows.
  if (!has('index') || layout.logs !== undefined || context.hidesHints === true) return null
  const [n, isStale] = [countEntriesBehind(member, world), isLeftBehind(member, world)]
  if (!isStale && n < MIN_LAG) return null
  const texts =
    findCompactedNeed(member, world) === null
      ? [t('behindBy', { n }), t('behindBrief', { n })]
      : [t('needsSnapshot'), t('needsSnapshotBrief')]
  return { texts, ink: isStale ? 'bad' : 'i1' }
}

/** Returns the texts for a disk's most urgent fault and the number of its others, longest first. Empty for a healthy disk. */
function diskFaultTexts({ disk }: MemberView, { t }: DrawContext): readonly string[] {
  const faults: (readonly string[])[] = []
  if (disk.tearsNextWrite) faults.push([t('tornWrite'), t('tornWriteBrief')])
  if (disk.isFull) faults.push([t('fullDisk')])
  if (disk.fsyncLies) faults.push([t('lyingFsync')])
  if (disk.fsyncMicros >= MIN_SLOW_FSYNC_MICROS)
    faults.push([t('slowDiskBy', { ms: Math.round(disk.fsyncMicros / 1000) }), t('slowDisk')])
  const [first = [], ...others] = faults
  return others.length === 0 ? first : first.map((text) => `${text} +${others.length}`)
}

/** Draws a member's flag, relative to the center of its disc. */
export function flagMarks(member: MemberView, hue: ColorToken, context: DrawContext): readonly Mark[] {
  const [{ disc }, { name }] = [context, member]
  const flag = chooseFlag(member, context)
  if (disc.status === null || flag === null) return []
  const { texts, ink = 'i1', progress, scale = 1 } = flag
  const { size } = disc.status
  const text =
    texts.find((one) => estimateTextWidth(one, size, WEIGHT.bold) < 1.5 * disc.radius) ?? texts.at(-1) ?? ''
  const box = boxAround(ORIGIN, estimateTextWidth(text, size, WEIGHT.bold) + size, 1.45 * size)
  const id = `member:${name}:flag`
  const paint =
    progress === undefined
      ? ({ fill: ink === 'bad' ? 'bad-fill' : 'bg0', stroke: ink, width: STROKE.thin } as const)
      : { fill: hue }
  const marks = [
    shapeMark(id, boxPath(box, size), { ...paint, item: { kind: 'annotation', member: name, text, box } }),
    textMark(`${id}:text`, text, {
      y: 0.36 * size,
      size,
      weight: WEIGHT.bold,
      fill: progress === undefined ? ink : 'on-term',
    }),
  ]
  return transformMarks(marks, {
    x: 0,
    y: disc.radius + 1,
    scale: scale * easeBackOut(progressIn(BADGE_GROW, progress ?? 1)),
    opacity: 1 - progressIn(BADGE_FADE_OUT, progress ?? 0),
  })
}

/** Returns the candidate or leader of a member's own term that it has voted for, or null. */
function findOpenVote({ vote, term }: MemberView, { world, emphasis }: DrawContext): Name | null {
  const chosen = world.members.find(({ name }) => name === vote)
  const isOpen =
    chosen?.status === 'running' &&
    chosen.term === term &&
    (chosen.role === 'candidate' || (chosen.role === 'leader' && emphasis.mode !== 'plain'))
  return isOpen && emphasis.parts.includes('votes') ? vote : null
}
