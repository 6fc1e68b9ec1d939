/** Lists every member's `wal/`, `snap/` and db, one row each, below the opened member's files. */
import { easeCubicInOut, max, sum } from 'd3'

import { unpaddedFileName } from '../../../i18n/text-part.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { DB_FILE_PATH, parseDataFileName } from '../../../model/frames/data-files.ts'
import type { MemberView } from '../../../model/frames/world.ts'
import { afterHold } from '../../../model/playhead-time.ts'
import { MIN_OPACITY } from '../../graphics/animation.ts'
import { boxPath, clamp, type Box } from '../../graphics/geometry.ts'
import { fadeMarks, shapeMark, textMark, type Mark } from '../../graphics/mark.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth, MONO_CHAR_EMS, truncateText } from '../../graphics/text-width.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import { MAX_EFFECT_MS } from '../../shared/effects.ts'
import { seatMembers } from '../../shared/seating.ts'
import { findPhase } from '../../storage/choreography.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import type { CloseUpInput } from '../input.ts'
import { selectedFileMarks } from './file-name.ts'
import type { WalPicture } from './picture.ts'

/** The listing's place in stage pixels, and the height of a row. */
interface DiskListing {
  readonly box: Box
  readonly pitch: number
  readonly members: readonly MemberView[]
}

/** In pixels: the heading's height, a row's, and what the opened member's files must keep above them. */
const [HEADING_HEIGHT, PITCH, MIN_FILES_HEIGHT] = [26, { least: 21, most: 31 }, 170]
const MIN_WIDTH = 520
/** The share of the panel from which the rows move closer together. */
const USUAL_SHARE = 0.42
/** The usual share that `wal/` has of the width for both directories, and the pixels that `snap/` keeps while it is empty. */
const [WAL_SHARE, MIN_SNAP_WIDTH] = [0.63, 100]
/** In pixels: the open segment's gauge, the gap between two files, and that between two columns. */
const [GAUGE_WIDTH, FILE_GAP, COLUMN_GAP] = [56, 5, 14]
/** The playback milliseconds in which a file appears, and in which a purged one fades before the others close up. */
const [ENTER_MS, FADE_MS] = [450, 900]

/** Returns the listing's place at the bottom of the panel, or null for a story or a panel that has no room. */
export function placeDiskListing({ context, space: { area } }: CloseUpInput): DiskListing | null {
  const { world, style } = context
  if (!style.listsDisks || area.width < MIN_WIDTH) return null
  const members = seatMembers(world).members.flatMap(
    (name) => world.members.find((one) => one.name === name) ?? [],
  )
  const usual = Math.floor((USUAL_SHARE * area.height - HEADING_HEIGHT) / members.length)
  const pitch = clamp(usual, PITCH.least, PITCH.most)
  const height = HEADING_HEIGHT + pitch * members.length
  if (area.height - height < MIN_FILES_HEIGHT) return null
  return { box: { ...area, y: area.y + area.height - height, height }, pitch, members }
}

export function diskListingMarks(listing: DiskListing, picture: WalPicture): readonly Mark[] {
  const { context } = picture
  const changes = context.events.filter(
    (event): event is FileChange =>
      FILE_CHANGES.has(event.kind) && context.age(afterHold(event.at)) < MAX_EFFECT_MS,
  )
  const draw = (): readonly Mark[] => drawListing(listing, changes, picture)
  return changes.length > 0 ? draw() : context.reuse('disks', draw)
}

const FILE_CHANGE_KINDS = ['wal-cut', 'snapshot-taken', 'snapshot-restored', 'purged'] as const
const FILE_CHANGES: ReadonlySet<string> = new Set(FILE_CHANGE_KINDS)
type FileChange = Extract<TraceEvent, { kind: (typeof FILE_CHANGE_KINDS)[number] }>
type Dir = 'wal' | 'snap'

function drawListing(
  { box, pitch, members }: DiskListing,
  changes: readonly FileChange[],
  picture: WalPicture,
): readonly Mark[] {
  const { context, geometry, view } = picture
  const size = geometry.font.small
  const nameWidth = Math.min(
    box.width / 7,
    max(members, ({ name }) => estimateTextWidth(context.shorten(name), size, WEIGHT.bold)) ?? 0,
  )
  const walX = box.x + TEXT_MARGIN + 2 + nameWidth + COLUMN_GAP
  const dbX = box.x + box.width - 8.5 * size
  const measureNeed = (dir: Dir): number =>
    max(members, ({ files }) =>
      sum(files[dir], (name) => measureName(unpaddedFileName(name), size) + FILE_GAP),
    ) ?? 0
  // A directory that is short of room takes what the other has to spare.
  const [walEnd, snapStart] = [
    walX + measureNeed('wal') + GAUGE_WIDTH + TEXT_MARGIN + COLUMN_GAP,
    dbX - COLUMN_GAP - Math.max(measureNeed('snap'), MIN_SNAP_WIDTH),
  ]
  const usual = walX + WAL_SHARE * (dbX - walX)
  const snapX = Math.round(clamp(usual, Math.min(walEnd, snapStart), Math.max(walEnd, snapStart)))
  const columns = {
    wal: { x: walX, width: snapX - walX - COLUMN_GAP },
    snap: { x: snapX, width: dbX - snapX - COLUMN_GAP },
    'snap/db': { x: dbX, width: box.x + box.width - dbX - 2 },
  }
  const headings = Object.entries(columns).map(([name, { x }]) =>
    textMark(`disks-heading:${name}`, name.includes('/') ? name : `${name}/`, {
      x,
      y: box.y + HEADING_HEIGHT - 8,
      size,
      mono: true,
      anchor: 'start',
      fill: 'i2',
    }),
  )
  const rows = members.flatMap((member, i) => {
    const row = { ...box, y: box.y + HEADING_HEIGHT + i * pitch, height: pitch }
    const inset = pitch > 24 ? 3 : 1.5
    const line = { y: row.y + inset, height: pitch - 2 * inset }
    const own = changes.filter((event) => event.member === member.name)
    return [
      ...(member.name === view.member
        ? [shapeMark('disks:opened', boxPath(row, RADIUS.medium), { fill: 'bg3' })]
        : []),
      textMark(
        `disks-member:${member.name}`,
        truncateText(context.shorten(member.name), nameWidth + 1, size),
        {
          x: box.x + TEXT_MARGIN + 2,
          y: row.y + pitch / 2 + BASELINE_EMS * size,
          size,
          weight: WEIGHT.bold,
          anchor: 'start',
          fill: member.status === 'down' ? 'bad' : 'i1',
        },
      ),
      ...(['wal', 'snap'] as const).flatMap((dir) =>
        directoryMarks(member, dir, { ...columns[dir], ...line }, own, picture),
      ),
      ...dbMarks(member, { ...columns['snap/db'], ...line }, picture),
    ]
  })
  return [shapeMark('disks:rule', `M${box.x} ${box.y}h${box.width}`, { stroke: 'l1' }), ...headings, ...rows]
}

function measureName(text: string, size: number): number {
  return text.length * MONO_CHAR_EMS * size + 2 * TEXT_MARGIN
}

/** A file in a row. The numbers run from 0 to 1: its opacity, the share of its width that it takes, and how far it has a gauge. */
interface Chip {
  readonly name: string
  readonly presence: number
  readonly share: number
  readonly open: number
  readonly isPurged: boolean
}

/** Lists a directory's files, after those that a purge is still taking away. The opened member's keep time with its large ones. */
function listChips(
  member: MemberView,
  dir: Dir,
  changes: readonly FileChange[],
  picture: WalPicture,
): readonly Chip[] {
  const progressOf = (event: FileChange, phase: 'rotate' | 'purge' | 'closeUp', ms: number, delayMs = 0) =>
    (dir === 'wal' && member.name === picture.view.member
      ? findPhase(picture, phase)?.progress
      : undefined) ?? clamp((picture.context.age(event.at) - delayMs) / ms)
  const measureEntry = (name: string): number => {
    const file = parseDataFileName(name)
    const cause = changes.findLast((event) =>
      'path' in event
        ? event.kind === 'wal-cut' && event.path.endsWith(name)
        : file?.kind === 'snap' && file.index === event.index,
    )
    return cause === undefined ? 1 : easeCubicInOut(progressOf(cause, 'rotate', ENTER_MS))
  }
  const purged = changes.flatMap((event): readonly Chip[] => {
    if (event.kind !== 'purged' || !event.path.startsWith(`member/${dir}/`)) return []
    const share = 1 - easeCubicInOut(progressOf(event, 'closeUp', ENTER_MS, FADE_MS))
    const presence = clamp(2 - 2 * progressOf(event, 'purge', FADE_MS))
    const name = event.path.slice(`member/${dir}/`.length)
    return share > 0 ? [{ name, presence, share, open: 0, isPurged: true }] : []
  })
  const [open, previous] = member.disk.segments.toReversed()
  const files = member.files[dir].map((name): Chip => {
    const share = measureEntry(name)
    const closed = name === open ? 0 : name === previous && open !== undefined ? measureEntry(open) : 1
    return { name, presence: Math.max(MIN_OPACITY, share), share, open: 1 - closed, isPurged: false }
  })
  return [...purged, ...files]
}

/** Draws a directory's files. If they do not fit, the older ones lose their extension, and then the oldest are only counted. */
function directoryMarks(
  member: MemberView,
  dir: Dir,
  room: Box,
  changes: readonly FileChange[],
  picture: WalPicture,
): readonly Mark[] {
  const { context, geometry } = picture
  const size = geometry.font.small
  const id = `disks:${member.name}:${dir}`
  const style = {
    y: room.y + room.height / 2 + BASELINE_EMS * size,
    size,
    anchor: 'start',
    fill: 'i3',
  } as const
  const all = listChips(member, dir, changes, picture)
  if (all.length === 0)
    return fittingLabel(`${id}:none`, [context.t('noFiles')], room.width, { ...style, x: room.x })
  const arrange = (hidden: number, isBrief: boolean) => {
    const older =
      member.files[dir === 'wal' ? 'olderWal' : 'olderSnap'] +
      all.slice(0, hidden).filter(({ isPurged }) => !isPurged).length
    const chips = all.slice(hidden).map((chip) => {
      const name = unpaddedFileName(chip.name)
      const text = isBrief && chip !== all.at(-1) ? name.replace(/\.(?:wal|snap)$/, '') : name
      return { ...chip, text, width: measureName(text, size) + chip.open * (GAUGE_WIDTH + TEXT_MARGIN) }
    })
    const start = older > 0 ? measureName(`+${older}`, size) : 0
    const width = start + sum(chips, (chip) => (chip.width + FILE_GAP) * (chip.isPurged ? chip.share : 1))
    return { older, chips, start, fits: width - FILE_GAP <= room.width }
  }
  let layout = arrange(0, false)
  for (let hidden = 0; !layout.fits && hidden <= all.length; hidden++) layout = arrange(hidden, true)
  const { older, chips, start } = layout
  const counted = {
    kind: 'label',
    member: member.name,
    text: `${older} ${context.t('olderFiles', { n: older })}`,
    box: { ...room, width: start },
  } as const
  return [
    ...(older > 0
      ? [
          shapeMark(`${id}:older`, '', { item: counted }),
          textMark(`${id}:older:text`, `+${older}`, { ...style, x: room.x, mono: true }),
        ]
      : []),
    ...chips.flatMap((chip, i) => {
      const x = room.x + start + sum(chips.slice(0, i), ({ width, share }) => (width + FILE_GAP) * share)
      return chipMarks(member, dir, chip, { ...room, x, width: chip.width }, picture)
    }),
  ]
}

function chipMarks(
  { name: member, disk }: MemberView,
  dir: Dir,
  { name, text, presence, open, isPurged }: Chip & { readonly text: string },
  box: Box,
  picture: WalPicture,
): readonly Mark[] {
  const size = picture.geometry.font.small
  const [id, path] = [`disks:${member}:${name}`, `member/${dir}/${name}`]
  const isBad = isPurged || name.endsWith('.broken') || name === disk.corruptSegment
  const [isSolid, isOpen] = [dir === 'snap' && !isBad, open > 0.5]
  const y = box.y + box.height / 2
  const [left, length] = [
    box.x + box.width - TEXT_MARGIN - 3 - open * (GAUGE_WIDTH - 6),
    open * (GAUGE_WIDTH - 6),
  ]
  const gauge = { width: 6, round: true }
  const fill = name === disk.segments.at(-1) ? disk.segmentFill : 1
  const marks = [
    shapeMark(id, boxPath(box, RADIUS.medium), {
      fill: isSolid ? 'i1' : isOpen ? 'bg2' : 'bg0',
      stroke: isBad ? 'bad' : isSolid || isOpen ? 'i1' : 'l3',
      width: isOpen ? STROKE.regular : 1,
      dash: isPurged ? DASH.short : [],
      item: isPurged ? undefined : { kind: 'file', member, text: name, path, box },
    }),
    textMark(`${id}:text`, text, {
      x: box.x + TEXT_MARGIN,
      y: y + BASELINE_EMS * size,
      size,
      mono: true,
      anchor: 'start',
      weight: isSolid || isOpen ? WEIGHT.bold : WEIGHT.regular,
      fill: isBad ? 'bad' : isSolid ? 'bg0' : isOpen ? 'i1' : 'i2',
    }),
    ...fadeMarks(
      [
        shapeMark(`${id}:gauge`, `M${left} ${y}h${length}`, { ...gauge, stroke: 'l1' }),
        shapeMark(`${id}:bytes`, `M${left} ${y}h${length * fill}`, { ...gauge, stroke: 'i1' }),
      ],
      open,
    ),
    ...selectedFileMarks(id, { member, path }, box, picture),
  ]
  return fadeMarks(marks, presence)
}

function dbMarks(
  { name: member, disk: { db } }: MemberView,
  room: Box,
  picture: WalPicture,
): readonly Mark[] {
  const { t } = picture.context
  const size = picture.geometry.font.small
  const id = `disks:${member}:db`
  const style = { x: room.x, y: room.y + room.height / 2 + BASELINE_EMS * size, size }
  if (db === null) return fittingLabel(`${id}:none`, [t('noFiles')], room.width, style)
  const { revision } = db
  const texts = revision === null ? [] : [t('dbRevision', { revision }), `rev ${revision}`]
  const box = { ...room, x: room.x - TEXT_MARGIN, width: room.width + TEXT_MARGIN }
  return [
    shapeMark(id, '', { item: { kind: 'file', member, text: 'db', path: DB_FILE_PATH, box } }),
    ...fittingLabel(`${id}:text`, [...texts, 'db'], room.width - TEXT_MARGIN, { ...style, fill: 'i2' }),
    ...selectedFileMarks(id, { member, path: DB_FILE_PATH }, box, picture),
  ]
}
