import { fitNames } from './fit-names.ts'
import type { TraceEventOf } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import { boxPath, type Box, clamp } from '../graphics/geometry.ts'
import {
  shapeMark,
  textMark,
  transformMarks,
  type Mark,
  type ShapeMark,
  type ColorToken,
} from '../graphics/mark.ts'
import { quorumBarMarks, quorumBarWidth, type QuorumBar } from './quorum-bar.ts'
import { estimateTextWidth, truncateText, wrapText, BASELINE_EMS } from '../graphics/text-width.ts'
import { FONT_SIZE, RADIUS, WEIGHT } from '../graphics/measures.ts'
import { MIN_CARD_WIDTH } from '../layout/logs-layout.ts'

/** A decision as its member sees it: a question, the things that it compared, and the answer. */
export interface Callout {
  /** The member that decides. */
  readonly member: Name
  /** The other members involved. The rest are dimmed, unless this is null. */
  readonly others: readonly Name[] | null
  /** Set for a decision that every write causes, as opposed to a rejection. */
  readonly isRoutine?: true
  readonly title: string
  readonly blocks: readonly CalloutBlock[]
  readonly verdict: string
  /** Red for a refusal or a loss, and otherwise the term's color. */
  readonly tone: ColorToken
  readonly compared?: Comparison
}

/** A callout on the stage. `presence` runs from 0 to 1 as it opens. */
export interface OpenCallout extends Callout {
  readonly key: string
  readonly presence: number
}

/** A place in a member's log. It may lie beyond the log's end. */
interface LogPosition {
  readonly member: Name
  readonly index: number
  readonly note?: string
}

/** The parts of two logs that a decision compares. The Logs view marks them on the rows. */
export interface Comparison {
  /** The position in the sender's log, and then that in the deciding member's. */
  readonly entries: readonly [LogPosition, LogPosition]
  /** The indexes that one of the two lacks, both inclusive. */
  readonly missing?: { readonly member: Name; readonly first: number; readonly last: number }
  /** Set if the two positions had to hold the same entry, and do not. */
  readonly isMismatch?: true
  /** The index that the leader probes next. */
  readonly retryAt?: number
  /** The truncation that the mismatch causes. The logs match up to the entry before it. */
  readonly truncation?: TraceEventOf<'truncated'>
}

export type CalloutBlock =
  /** Two members' numbers, side by side. The last row decides. */
  | {
      readonly kind: 'numbers'
      readonly names: readonly [Name, Name]
      readonly rows: readonly {
        readonly label: string
        readonly values: readonly [number, number]
        readonly sign: string
      }[]
    }
  | { readonly kind: 'fact'; readonly label: string; readonly value: string; readonly decides: boolean }
  | {
      readonly kind: 'quorum'
      readonly label: string
      readonly bar: QuorumBar
      readonly value: string
      readonly decides: boolean
    }

/** The part of a callout's opening in which its contents fade in. The text that it covers has faded out by then. */
const CONTENTS_FADE_IN: Interval = { from: 0.5, to: 1 }

/** Sizes in pixels at scale 1. */
const [WIDTH, PAD, FONT, ROW_HEIGHT] = [296, 16, 14, 23]

/** Returns the narrowest width in pixels at which a callout can be laid out. */
export function measureMinCalloutWidth({ blocks }: Callout): number {
  const has = (kind: CalloutBlock['kind']): boolean => blocks.some((block) => block.kind === kind)
  return MIN_CARD_WIDTH[has('quorum') ? 'quorums' : has('fact') ? 'facts' : 'numbers']
}

/** Draws a callout's contents with its top left corner at the origin, `width` pixels wide, and returns them with their size. */
export function calloutMarks(
  { title, blocks, verdict, tone }: Callout,
  width = WIDTH,
): {
  readonly marks: readonly Mark[]
  readonly box: Box
} {
  const inner = width - 2 * PAD
  const marks: Mark[] = []
  let y = PAD - 4
  for (const [i, line] of wrapText(title, inner / 1.04, 14.5, 3).entries()) {
    marks.push(
      textMark(`callout:title:${i}`, line, {
        x: PAD,
        y: y + 15,
        anchor: 'start',
        size: FONT_SIZE.body,
        weight: WEIGHT.bold,
      }),
    )
    y += 20
  }
  y += 6
  for (const [i, block] of blocks.entries()) {
    const id = `callout:${i}`
    marks.push(
      ...(block.kind === 'numbers' ? numbersMarks(id, block, y, width) : factMarks(id, block, y, width)),
    )
    y += block.kind === 'numbers' ? 18 + block.rows.length * ROW_HEIGHT : block.kind === 'fact' ? 22 : 46
  }
  const lines = wrapText(verdict, (inner - 12) / 1.05, FONT, 3)
  const banner = { x: PAD, y: y + 6, width: inner, height: 11 + 18 * lines.length }
  marks.push(
    shapeMark('callout:verdict', boxPath(banner, RADIUS.medium), { fill: tone, roles: ['verdict'] }),
    ...lines.map((line, i) =>
      textMark(`callout:verdict:${i}`, line, {
        roles: ['verdict'],
        x: width / 2,
        y: y + 25.5 + 18 * i,
        size: FONT,
        weight: WEIGHT.bold,
        fill: 'on-term',
      }),
    ),
  )
  return { marks, box: { x: 0, y: 0, width, height: banner.y + banner.height + PAD - 2 } }
}

/** Draws an open callout's card in `box`, with the `contents` from `calloutMarks` at `scale`. */
export function calloutCardMarks(
  { key, member, presence }: OpenCallout,
  contents: readonly Mark[],
  box: Box,
  scale: number,
  paint: Partial<Pick<ShapeMark, 'fill' | 'stroke' | 'width'>>,
): readonly Mark[] {
  const text = contents.flatMap((mark) => (mark.kind === 'text' ? mark.text : [])).join(' ')
  return [
    shapeMark(key, boxPath(box, RADIUS.card), {
      ...paint,
      roles: ['card'],
      item: { kind: 'callout', member, text, box },
    }),
    ...transformMarks(contents, {
      x: box.x,
      y: box.y,
      scale,
      opacity: progressIn(CONTENTS_FADE_IN, presence),
    }),
  ]
}

function factMarks(
  id: string,
  block: Exclude<CalloutBlock, { kind: 'numbers' }>,
  top: number,
  width: number,
): readonly Mark[] {
  const inner = width - 2 * PAD
  const style = {
    size: FONT,
    weight: block.decides ? WEIGHT.bold : WEIGHT.regular,
    fill: block.decides ? 'i1' : 'i2',
  } as const
  const labelRoom =
    inner - (block.kind === 'fact' ? estimateTextWidth(block.value, FONT, style.weight) + 6 : 0)
  const label = textMark(`${id}:label`, truncateText(block.label, labelRoom / 1.05, FONT), {
    ...style,
    x: PAD,
    y: top + 14,
    anchor: 'start',
  })
  const value = { ...style, x: width - PAD, anchor: 'end' } as const
  if (block.kind === 'fact') return [label, textMark(`${id}:value`, block.value, { ...value, y: top + 14 })]
  const room = inner - estimateTextWidth(block.value, FONT, style.weight) - 8
  const cell = Math.min(15, room / quorumBarWidth(block.bar.pips.length, 1))
  return [
    label,
    ...quorumBarMarks(`${id}:bar`, block.bar, { x: PAD, y: top + 30 }, cell),
    textMark(`${id}:value`, block.value, { ...value, y: top + 35 }),
  ]
}

function numbersMarks(
  id: string,
  { names, rows }: Extract<CalloutBlock, { kind: 'numbers' }>,
  top: number,
  width: number,
): readonly Mark[] {
  const pitch = Math.min(44, (width - 2 * PAD) / 5.6)
  const xOf = (column: number): number => width - PAD - 14 - (2 - column) * pitch
  const labelOf = fitNames(names, 48, FONT_SIZE.note)
  return [
    ...names.map((name, i) =>
      textMark(`${id}:name:${i}`, labelOf(name), {
        x: xOf(2 * i),
        y: top + 12,
        size: FONT_SIZE.note,
        fill: 'i2',
      }),
    ),
    ...rows.flatMap(({ label, values: [a, b], sign }, row) => {
      const decides = row === rows.length - 1
      const style = {
        y: top + 34 + ROW_HEIGHT * row,
        weight: decides ? WEIGHT.bold : WEIGHT.regular,
        fill: decides ? 'i1' : 'i2',
      } as const
      return [
        textMark(`${id}:${row}`, label, { ...style, x: PAD, size: FONT, anchor: 'start' }),
        ...[String(a), sign, String(b)].map((text, column) =>
          textMark(`${id}:${row}:${column}`, text, {
            ...style,
            x: xOf(column),
            size: text.length > 3 ? 13 : 16,
          }),
        ),
      ]
    }),
  ]
}

/** Draws an open callout in one line that fills `box`: the figure that decides, and the verdict. */
export function calloutLineMarks(
  { key, member, blocks, verdict, tone, presence }: OpenCallout,
  box: Box,
  minFontSize: number,
): readonly Mark[] {
  const row = blocks.find((block) => block.kind === 'numbers')?.rows.at(-1)
  // The line has no room for the question, so a bare yes or no would answer nothing.
  const outcome = verdict.replace(/^\p{L}{1,3}(?:: |：)/u, '')
  const texts = [
    ...(row === undefined
      ? []
      : [`${member} · ${row.label} ${row.values.join(` ${row.sign} `)} · ${outcome}`]),
    `${member} · ${outcome}`,
  ]
  const sizeOf = (text: string): number => (box.width - 12) / estimateTextWidth(text, 1, WEIGHT.bold)
  const text = texts.find((one) => sizeOf(one) >= minFontSize) ?? texts.at(-1) ?? ''
  const size = clamp(sizeOf(text), minFontSize, minFontSize + 2.5)
  return [
    shapeMark(key, boxPath(box, RADIUS.medium), {
      fill: tone,
      roles: ['card'],
      item: { kind: 'callout', member, text, box },
    }),
    textMark('callout:summary', truncateText(text, (box.width - 8) / 1.05, size), {
      x: box.x + box.width / 2,
      y: box.y + box.height / 2 + BASELINE_EMS * size,
      size,
      weight: WEIGHT.bold,
      fill: 'on-term',
      opacity: progressIn(CONTENTS_FADE_IN, presence),
    }),
  ]
}
