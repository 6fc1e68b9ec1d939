import type { Name } from '../../model/name.ts'
import { boxPath, clamp, type Box } from './geometry.ts'
import { shapeMark, termFillColor, textMark, type Mark } from './mark.ts'
import { quorumBarMarks, quorumBarWidth, type QuorumBar } from './quorum-bar.ts'
import { estimateTextWidth, truncateText, wrapText } from './text-width.ts'

/** A decision as its member sees it: a question, the things that it compared, and the answer. */
export interface Callout {
  /** The member that decides. */
  readonly member: Name
  /** The other members involved. The rest are dimmed, unless this is null. */
  readonly others: readonly Name[] | null
  /** A member that does not exist, and is drawn as a ghost. */
  readonly ghost?: Name
  /** Set for a decision that every write causes, as opposed to a rejection. */
  readonly isRoutine?: true
  readonly title: string
  readonly blocks: readonly CalloutBlock[]
  readonly verdict: string
}

export type CalloutBlock =
  /** Log tails, aligned by index. A null index is a gap. */
  | { readonly kind: 'logs'; readonly indexes: readonly (number | null)[]; readonly rows: readonly LogTail[] }
  | { readonly kind: 'fact'; readonly label: string; readonly value: string; readonly decides: boolean }
  | {
      readonly kind: 'quorum'
      readonly label: string
      readonly bar: QuorumBar
      readonly value: string
      readonly decides: boolean
    }

interface LogTail {
  readonly member: Name
  /** The entry's term at each of the block's indexes: 0 if there is no entry, null if it is unknown. */
  readonly terms: readonly (number | null)[]
  /** The index that was compared. */
  readonly compared: number
  /** The first index that is being truncated, if any. */
  readonly truncatedFrom?: number
}

/** Sizes in pixels at scale 1. */
const [WIDTH, PAD, FONT, CELL_HEIGHT] = [296, 16, 14, 30]
const INNER = WIDTH - 2 * PAD

/** Draws a callout's contents with its top left corner at the origin, and returns them with their size. */
export function calloutMarks({ title, blocks, verdict }: Callout): {
  readonly marks: readonly Mark[]
  readonly box: Box
} {
  const marks: Mark[] = []
  let y = PAD - 4
  for (const [i, line] of wrapText(title, INNER / 1.04, 14.5, 2).entries()) {
    marks.push(
      textMark(`callout:title:${i}`, line, { x: PAD, y: y + 15, anchor: 'start', size: 14.5, weight: 680 }),
    )
    y += 20
  }
  y += 6
  for (const [i, block] of blocks.entries()) {
    const id = `callout:${i}`
    marks.push(...(block.kind === 'logs' ? logsMarks(id, block, y) : factMarks(id, block, y)))
    y += block.kind === 'logs' ? 24 + block.rows.length * (CELL_HEIGHT + 6) : block.kind === 'fact' ? 22 : 46
  }
  const lines = wrapText(verdict, (INNER - 12) / 1.05, FONT, 3)
  const banner = { x: PAD, y: y + 6, width: INNER, height: 11 + 18 * lines.length }
  marks.push(
    shapeMark('callout:verdict', boxPath(banner, 4), { fill: 'i1' }),
    ...lines.map((line, i) =>
      textMark(`callout:verdict:${i}`, line, {
        x: WIDTH / 2,
        y: y + 25.5 + 18 * i,
        size: FONT,
        weight: 640,
        fill: 'bg0',
      }),
    ),
  )
  return { marks, box: { x: 0, y: 0, width: WIDTH, height: banner.y + banner.height + PAD - 2 } }
}

function factMarks(id: string, block: Exclude<CalloutBlock, { kind: 'logs' }>, top: number): readonly Mark[] {
  const style = { size: FONT, weight: block.decides ? 680 : 440, fill: block.decides ? 'i1' : 'i2' } as const
  const labelRoom =
    INNER - (block.kind === 'fact' ? estimateTextWidth(block.value, FONT, style.weight) + 6 : 0)
  const label = textMark(`${id}:label`, truncateText(block.label, labelRoom / 1.05, FONT), {
    ...style,
    x: PAD,
    y: top + 14,
    anchor: 'start',
  })
  const value = { ...style, x: WIDTH - PAD, anchor: 'end' } as const
  if (block.kind === 'fact') return [label, textMark(`${id}:value`, block.value, { ...value, y: top + 14 })]
  const room = INNER - estimateTextWidth(block.value, FONT, style.weight) - 8
  const cell = Math.min(15, room / quorumBarWidth(block.bar, 1))
  return [
    label,
    ...quorumBarMarks(`${id}:bar`, block.bar, { x: PAD, y: top + 30 }, cell),
    textMark(`${id}:value`, block.value, { ...value, y: top + 35 }),
  ]
}

function logsMarks(
  id: string,
  { indexes, rows }: Extract<CalloutBlock, { kind: 'logs' }>,
  top: number,
): readonly Mark[] {
  const nameWidth = clamp(Math.max(...rows.map(({ member }) => estimateTextWidth(member, FONT, 680))), 36, 84)
  const left = PAD + nameWidth + 6
  const pitch = (WIDTH - PAD - left + 3) / Math.max(5, indexes.length)
  const center = (column: number): number => left + column * pitch + (pitch - 3) / 2
  const header = indexes.map((index, column) =>
    textMark(`${id}:index:${column}`, index === null ? '…' : String(index), {
      x: center(column),
      y: top + 12,
      size: 12.5,
      mono: true,
      fill: 'i3',
    }),
  )
  const cell = boxPath({ x: (3 - pitch) / 2, y: -CELL_HEIGHT / 2, width: pitch - 3, height: CELL_HEIGHT }, 4)
  const tails = rows.flatMap(({ member, terms, compared, truncatedFrom = Infinity }, row) => {
    const y = top + 19 + row * (CELL_HEIGHT + 6) + CELL_HEIGHT / 2
    // Members' names tend to differ at the end.
    const name = estimateTextWidth(member, FONT, 680) <= nameWidth ? member : `…${member.slice(-7)}`
    const cells = indexes.flatMap((index, column): readonly Mark[] => {
      const [cellId, term, at] = [`${id}:${row}:${column}`, terms[column] ?? null, { x: center(column), y }]
      if (index === null || term === null) return []
      const outline = index === compared ? ({ stroke: 'i1', width: 2.2 } as const) : null
      if (term === 0) return [shapeMark(cellId, cell, { ...at, stroke: 'l3', dash: [3, 3], ...outline })]
      const opacity = outline === null ? 0.6 : 1
      return [
        shapeMark(cellId, cell, { ...at, fill: termFillColor(term), opacity, ...outline }),
        textMark(`${cellId}:term`, `t${term}`, {
          ...at,
          y: y + 5,
          size: 13.5,
          weight: 640,
          fill: outline ? 'i1' : 'i2',
        }),
        ...(index >= truncatedFrom
          ? [shapeMark(`${cellId}:strike`, 'M-14 11L14-11', { ...at, stroke: 'i1', width: 2 })]
          : []),
      ]
    })
    return [
      textMark(`${id}:${row}`, name, { x: PAD, y: y + 5, anchor: 'start', size: FONT, weight: 680 }),
      ...cells,
    ]
  })
  return [...header, ...tails]
}
