/** The box below the lanes. It shows the selected revision, a story's excerpt of the WAL, or the recorded terminal. */
import { pairs } from 'd3'

import { unpaddedFileName } from '../../../i18n/text-part.ts'
import type { RevisionRow } from '../../../model/frames/revisions.ts'
import type { WalExcerpt } from '../../../story/page/side-view.ts'
import { boxPath, clamp } from '../../../renderer/graphics/geometry.ts'
import { fittingLabel } from '../../../renderer/storage/piece-marks.ts'
import { shapeMark, textMark, type Mark } from '../../../renderer/graphics/mark.ts'
import { MONO_CHAR_EMS, wrapText } from '../../../renderer/graphics/text-width.ts'
import type { RevisionsPicture } from '../../../renderer/close-up/revisions/picture.ts'
import {
  findCommand,
  layOutCommand,
  measureMetrics,
  PADDING,
  type PanelLine,
  type PanelMetrics,
} from './terminal.ts'
import { isSecretKey } from '../../../model/stored-objects.ts'
import { getChange } from './change-text.ts'
import { RADIUS, WEIGHT } from '../../../renderer/graphics/measures.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'

/** How long a command's output stays, in simulated microseconds. */
const COMMAND_SHOWN_MICROS = 3_000_000

export function panelMarks(picture: RevisionsPicture): readonly Mark[] {
  const { context, regions, history } = picture
  const metrics = measureMetrics(regions.note.width, regions.font.small)
  const selected = history?.rows.findLast(({ index, key }) =>
    context.inside?.entry == null ? key === picture.key : index === context.inside.entry,
  )
  if (selected !== undefined)
    return textPanelMarks(describeRow(selected, picture, metrics), false, picture, metrics)
  if (context.inside?.excerpt !== undefined) return excerptMarks(context.inside.excerpt, picture, metrics)
  const command = findCommand(context)
  if (command !== null && context.at - command.to > COMMAND_SHOWN_MICROS)
    return textPanelMarks([{ text: '$', isStrong: false }], true, picture, metrics)
  if (command !== null)
    return textPanelMarks(layOutCommand(command, context.at >= command.to, metrics), true, picture, metrics)
  const hint = wrapText(
    getLanguagePack(context.t.lang).kubernetes.objectsNote,
    metrics.width,
    metrics.size,
    2,
  )
  return textPanelMarks(
    hint.map((text) => ({ text, isStrong: false })),
    false,
    picture,
    metrics,
  )
}

function describeRow(
  { main, key, value, object }: RevisionRow,
  { context }: RevisionsPicture,
  { width, size }: PanelMetrics,
): readonly PanelLine[] {
  const texts = getLanguagePack(context.t.lang).kubernetes
  const change = object === undefined ? (value ?? context.t('tombstone')) : texts.change(getChange(object))
  const facts = texts.revision({ revision: main, change, manager: object?.writer ?? null })
  return [
    ...wrapText(key, width / 1.05, size, 1).map((text) => ({ text, isStrong: true })),
    ...wrapText(isSecretKey(key) ? `${facts} · ${texts.secretHidden}` : facts, width, size, 3).map(
      (text) => ({ text, isStrong: false }),
    ),
  ]
}

function textPanelMarks(
  all: readonly PanelLine[],
  mono: boolean,
  { regions: { note } }: RevisionsPicture,
  { size, leading }: PanelMetrics,
): readonly Mark[] {
  const room = Math.floor((note.height - 2 * PADDING.y + 1) / leading)
  const lines = all
    .slice(0, room)
    .map((line, i) =>
      i === room - 1 && all.length > room ? { ...line, text: `${line.text.slice(0, -1)}…` } : line,
    )
  const item = { kind: 'label', text: all.map(({ text }) => text).join(' '), box: note } as const
  return [
    shapeMark('note', boxPath(note, RADIUS.card), { fill: 'bg0', item }),
    ...lines.flatMap(({ text, isStrong }, i) =>
      // SVG collapses spaces, so each column of a table is placed by itself.
      Array.from(text.matchAll(/\S+( \S+)*/g), ({ 0: cell, index }) =>
        textMark(`note:${i}:${index}`, cell, {
          x: note.x + PADDING.x + index * MONO_CHAR_EMS * size,
          y: note.y + PADDING.y + i * leading + 0.95 * size,
          anchor: 'start',
          size,
          mono,
          weight: isStrong ? WEIGHT.bold : WEIGHT.regular,
          fill: isStrong ? 'i1' : 'i2',
        }),
      ),
    ),
  ]
}

/** Draws the bytes around a match as a grid of characters. Those that are not printable ASCII are dots. */
function excerptMarks(
  excerpt: WalExcerpt,
  { regions: { note }, context, view }: RevisionsPicture,
  { size, leading, width }: PanelMetrics,
): readonly Mark[] {
  const { before, match, after, offset, matches } = excerpt
  const pitch = MONO_CHAR_EMS * size
  const columns = Math.floor(width / pitch)
  const rows = clamp(
    Math.floor((note.height - 2 * PADDING.y) / leading) - 1,
    1,
    Math.ceil((before.length + after.length) / columns),
  )
  // The match starts a third of the way into the middle row, or lower if few bytes follow it.
  const [row, column] = [
    Math.min(
      Math.max(Math.floor(rows / 2), rows - 2 - Math.floor(after.length / columns)),
      Math.floor(before.length / columns) - 1,
    ),
    clamp(columns - match.length, 0, Math.floor(columns / 3)),
  ]
  const start = Math.max(0, row) * columns + column
  const bytes = `${before.slice(-start).padStart(start)}${match}${after}`.replaceAll(/[^!-~]/g, '.')
  const [x, top] = [note.x + PADDING.x, note.y + PADDING.y + leading + 2]
  const facts = { member: view.member, file: unpaddedFileName(excerpt.file), offset, matches }
  const texts = getLanguagePack(context.t.lang).kubernetes
  const title = texts.walExcerpt(facts)
  const item = { kind: 'label', text: `${title}: ${match}`, box: note } as const
  const run = (id: string, from: number, to: number, isMatch: boolean): Mark =>
    textMark(`bytes:${id}`, bytes.slice(from, to), {
      x: x + (from % columns) * pitch,
      y: top + Math.floor(from / columns) * leading + 0.95 * size,
      anchor: 'start',
      size,
      mono: true,
      weight: isMatch ? WEIGHT.bold : WEIGHT.regular,
      fill: isMatch ? 'bg0' : 'i3',
    })
  const end = start + Math.min(match.length, columns)
  const highlight = {
    x: x + column * pitch - 1,
    y: top + Math.max(0, row) * leading,
    width: (end - start) * pitch + 2,
    height: leading,
  }
  const cuts = [
    ...new Set([
      ...Array.from({ length: rows + 1 }, (_, i) => Math.min(i * columns, bytes.length)),
      start,
      end,
    ]),
  ].sort((a, b) => a - b)
  return [
    shapeMark('note', boxPath(note, RADIUS.card), { fill: 'bg0', item }),
    ...fittingLabel('bytes:title', [title, texts.walExcerptBrief(facts)], width, {
      x,
      y: note.y + PADDING.y + 0.95 * size,
      size,
      weight: WEIGHT.bold,
      fill: 'i1',
    }),
    shapeMark('bytes:match', boxPath(highlight, RADIUS.small), { fill: 'i1' }),
    ...pairs(cuts).map(([from, to]) => run(String(from), from, to, from === start)),
  ]
}
