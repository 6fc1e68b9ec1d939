import { easeCubicOut } from 'd3'

import { progressIn, type Interval } from '../graphics/animation.ts'
import type { StorageView } from '../../model/frames/storage.ts'
import { boxCenter, clamp, lerp, type Box, type Point } from '../graphics/geometry.ts'
import { ackTally } from '../ring/tallies.ts'
import { shapeMark, termLineColor, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { quorumBarMarks, quorumBarWidth } from '../shared/quorum-bar.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { entryLines } from '../shared/entry-text.ts'
import { carry, pieceCellMarks, fadeOf, type Interior } from './overview-marks.ts'
import { factLabel, fallMarks, fittingLabel, slotMarks } from '../storage/piece-marks.ts'
import { logCellBox } from './pieces.ts'
import type { Quadrants } from './quadrants.ts'
import { findPhase } from '../storage/choreography.ts'
import type { LivePiece } from './transitions.ts'
import { isOutlining } from '../shared/emphasis.ts'
import { FONT_SIZE, STROKE, WEIGHT } from '../graphics/measures.ts'

const TRUNCATION_STRIKE: Interval = { from: 0, to: 0.3 }
const TRUNCATION_FALL: Interval = { from: 0.35, to: 1 }
const ENTRY_FADE_IN: Interval = { from: 0.5, to: 1 }

/** The share of a replay over which the entries set off. Each takes the remaining share to arrive. */
const REPLAY_STAGGER = 0.72
/** The most of that time that goes to entries without a cell. */
const SKIM_SHARE = 0.25
const EXIT_SLIDE_PX = 26
const EXIT_SHRINK = 0.5

/** Draws the Raft log: its last entries, the commit marker and, on a leader, the acknowledgments of the last entry. */
export function raftLogMarks(interior: Interior): readonly Mark[] {
  const { blend, quadrants, context } = interior
  const { log } = quadrants
  const y = log.y + log.height + 19
  const markers = blend.all('marker').flatMap((marker) => {
    const { x } = marker.pose
    const [text, opacity] = [context.t('commitMarker'), fadeOf(marker)]
    const width = estimateTextWidth(text, FONT_SIZE.note, WEIGHT.bold)
    // The old number would contradict a snapshot's caption, so there is none until the entries start to leave.
    const dropped = findPhase(blend, 'release')?.progress === 0 ? 0 : (blend.view.memory?.firstIndex ?? 1) - 1
    return [
      shapeMark(marker.id, `M0 -4V${log.height + 23}`, {
        x,
        y: log.y,
        stroke: 'i1',
        width: STROKE.highlight,
        opacity,
      }),
      // The label changes sides only as far as the left edge forces it to.
      textMark(`${marker.id}:label`, text, {
        x: x - 6 < log.x + width ? x + 6 + width : x - 6,
        y,
        anchor: 'end',
        size: FONT_SIZE.note,
        weight: WEIGHT.bold,
        opacity,
      }),
      ...factLabel(
        'log:dropped',
        dropped > 0
          ? [context.t('droppedUpTo', { index: dropped }), context.t('droppedBrief', { index: dropped })]
          : [],
        x - width - 18 - log.x,
        { x: log.x, y, opacity },
      ),
    ]
  })
  return [
    ...blend.all('entry').flatMap((piece) => entryMarks(piece, interior)),
    ...markers,
    ...ackMarks(interior),
    ...countdownMarks(interior),
  ]
}

/** Returns the text of an entry's token, such as `city=oslo`. */
export function entryLabel({ blend, context }: Interior, index: number): string {
  const entry = blend.all('entry').findLast((piece) => piece.entry.index === index)?.entry
  return entry === undefined ? String(index) : context.t('entry', entry)
}

/** Returns the box of an entry in the log, or the log's left end if it has scrolled out. */
export function findEntryBox({ blend, quadrants }: Interior, index: number): Box {
  const piece = blend.all('entry').findLast(({ entry, exit }) => entry.index === index && exit === undefined)
  return piece?.pose ?? logCellBox(0, Infinity, quadrants)
}

/**
 * Maps a log index to the share of a replay, from 0 to 1, after which the read head reaches it. The head skims the entries
 * for which the log has no cell, so that most of the time goes to those that are seen to arrive.
 */
export function measureReplay({ memory, snapshot }: StorageView, { log }: Quadrants) {
  const [first, end] = [(snapshot?.index ?? 0) + 1, (memory?.lastIndex ?? 0) + 1]
  const shown = Math.max(first, end - log.cells)
  const skimmed = REPLAY_STAGGER * Math.min(SKIM_SHARE, (shown - first) / Math.max(1, end - first))
  const [skimming, reading] = [
    { from: 0, to: skimmed },
    { from: skimmed, to: REPLAY_STAGGER },
  ]
  return {
    shareAt: (index: number): number =>
      index < shown
        ? skimmed * progressIn({ from: first, to: shown }, index)
        : lerp(skimmed, REPLAY_STAGGER, (index - shown) / Math.max(1, end - shown)),
    indexAt: (share: number): number =>
      share < skimmed
        ? lerp(first, shown, progressIn(skimming, share))
        : lerp(shown, end - 0.001, progressIn(reading, share)),
  }
}

function entryMarks(piece: LivePiece<'entry'>, interior: Interior): readonly Mark[] {
  const { id, entry, pose, enter, exit } = piece
  const { index, term } = entry
  const { blend, context } = interior
  const opacity = clamp(pose.opacity)
  if (opacity === 0) return []
  const center = boxCenter(pose)
  const isSelected = index === interior.selected && exit === undefined
  const item = {
    kind: 'entry',
    member: blend.view.member,
    text: `${index} ${context.t('entry', entry)}`,
    entry: { index, term },
  } as const
  const style = { y: -pose.height / 2 - 7, size: FONT_SIZE.tiny, mono: true } as const
  const cell = (isListed: boolean): readonly Mark[] => [
    ...pieceCellMarks(id, pose, term, entryLines(entry, context.t), isListed ? item : null, isSelected),
    textMark(`${id}:index`, String(index), {
      ...style,
      ...(isSelected ? { weight: WEIGHT.bold } : { fill: 'i3' }),
    }),
  ]
  if (exit?.phase === 'truncate') {
    const strike = shapeMark(
      `${id}:strike`,
      `M${-pose.width / 2} 0h${pose.width * progressIn(TRUNCATION_STRIKE, exit.progress)}`,
      { stroke: 'i1', width: STROKE.strong },
    )
    return fallMarks([...cell(false), strike], center, progressIn(TRUNCATION_FALL, exit.progress), opacity)
  }
  if (exit !== undefined) {
    // A crash dissolves the entry where it is. After a snapshot, it leaves to the left.
    const x =
      center.x - (exit.phase === 'release' || exit.phase === 'settle' ? EXIT_SLIDE_PX * exit.progress : 0)
    return transformMarks(cell(false), {
      ...center,
      x,
      scale: 1 - EXIT_SHRINK * exit.progress,
      opacity: fadeOf(piece),
    })
  }
  // After a restart, the slots appear as memory comes back.
  const restarted = enter?.transition.phases.get('rebuild') ?? 1
  let shown = enter === undefined ? 1 : easeCubicOut(progressIn(ENTRY_FADE_IN, enter.progress))
  let carried: ReturnType<typeof carry> | null = null
  if (enter?.phase === 'replay') {
    const replayed =
      (enter.transition.phases.get('replay') ?? 1) -
      measureReplay(enter.transition.after, interior.quadrants).shareAt(index)
    const from = findRecordBox(interior, index)
    const passage = { ...enter, progress: clamp(replayed / (1 - REPLAY_STAGGER)) }
    const label = isSelected ? entryLabel(interior, index) : String(index)
    if (from !== null) carried = carry(interior, id, label, from, pose, passage, termLineColor(term))
    shown = carried?.shown ?? passage.progress
  }
  return [
    ...(carried?.marks ?? []),
    ...(shown < 1
      ? slotMarks(`${id}:slot`, pose, opacity * restarted * (1 - shown), shown === 0 ? item : undefined)
      : []),
    ...transformMarks(cell(true), { ...center, opacity: opacity * shown }),
  ]
}

/** Returns the box of the record that holds an entry, or null if it is folded away. */
export function findRecordBox({ blend }: Interior, index: number): Box | null {
  const piece = blend
    .all('record')
    .findLast(({ record }) => record.type === 'entry' && record.index === index && !record.isOverwritten)
  const tray = blend.all('tray').find(({ id }) => id === piece?.tray)?.pose
  if (piece === undefined || tray === undefined) return null
  return {
    x: tray.x + piece.pose.x,
    y: tray.y + 4,
    width: piece.pose.width,
    height: Math.max(0, tray.height - 8),
  }
}

/** Returns the right end of the leader's acknowledgment bar. */
export function ackBarEnd({ log, isCompact }: Quadrants): Point {
  return { x: log.x + log.width, y: log.y + log.height + (isCompact ? 35 : 42) }
}

/** A story does not count down to a snapshot that is more entries away than this. */
const MAX_STORY_COUNTDOWN = 30

/** Counts the entries that remain to be applied until the next snapshot. */
function countdownMarks({ context, blend, quadrants }: Interior): readonly Mark[] {
  const { memory } = blend.view
  const { y } = ackBarEnd(quadrants)
  if (memory === null || y > quadrants.dividerY - (quadrants.isCompact ? 10 : 26)) return []
  // The count stays at zero while the snapshot is being saved.
  const isSaving = blend.transitions.some(({ phases }) => phases.has('snapshot'))
  const n = isSaving ? 0 : Math.max(0, memory.snapshotDueAt - memory.applied)
  if (isOutlining(context) && n > MAX_STORY_COUNTDOWN) return []
  const texts =
    n === 0
      ? [context.t('snapshotNow')]
      : [context.t('snapshotIn', { n }), context.t('snapshotInBrief', { n })]
  return fittingLabel('log:snapshot', texts, Math.min(176, quadrants.width - 256), {
    x: quadrants.logX,
    y: y + 4.5,
    opacity: findPhase(blend, 'rebuild')?.progress ?? 1,
  })
}

function ackMarks({ context, blend, quadrants }: Interior): readonly Mark[] {
  const member = context.world.members.find(({ name }) => name === blend.view.member)
  const tally = member?.role === 'leader' && member.status !== 'down' ? ackTally(member, context) : null
  if (member === undefined || tally === null) return []
  const { x, y } = ackBarEnd(quadrants)
  if (y > quadrants.dividerY - 10) return []
  const bar = { kind: tally.kind, term: member.term, hidesQuorum: context.hidesHints, ...tally.counts[0] }
  const side = quadrants.isCompact ? 10 : 13
  const box = {
    x: x - quorumBarWidth(bar.pips.length, side),
    y: y - side,
    width: quorumBarWidth(bar.pips.length, side),
    height: 2 * side,
  }
  const id = 'log:acks'
  return [
    shapeMark(id, '', { item: { kind: 'quorum', member: member.name, text: tally.texts[0] ?? '', box } }),
    ...quorumBarMarks(`${id}:0`, bar, { x: box.x, y }, side),
    ...fittingLabel(`${id}:text`, tally.texts, box.x - quadrants.logX - (quadrants.isCompact ? 8 : 180), {
      x: box.x - 8,
      y: y + 4.5,
      anchor: 'end',
      fill: 'i2',
    }),
  ]
}
