import type { MemberView } from '../../model/protocol/view/world.ts'
import { boxPath, formatCoord, type Box } from './geometry.ts'
import { shapeMark, textMark, type Mark, type TextMark } from './mark.ts'
import type { StageLayer } from '../../model/protocol/view/layers.ts'
import { estimateTextWidth } from './text-width.ts'

interface KeyListFrame extends Box {
  readonly rows: number
  readonly size: number
}

/** Key list geometry at scale 1, relative to the disc's center: alone, and with room for the member's name. */
const ALONE: KeyListFrame = { x: -43.7, y: -46.6, width: 87.4, height: 93.2, rows: 5, size: 13.7 }
const NAMED: KeyListFrame = { x: -38.4, y: -22.6, width: 76.8, height: 63, rows: 4, size: 12.3 }
/** Key lists that also show values use the disc's full width. */
const PAIRS: KeyListFrame = { x: -56, y: -31.5, width: 112, height: 63, rows: 3, size: 13.7 }
const NAMED_PAIRS: KeyListFrame = { ...PAIRS, x: -50, y: -20, width: 100, height: 57, size: 11.6 }
/** On a disc too small for a framed list, keys are drawn directly on the disc. */
const UNFRAMED: KeyListFrame = { x: -80, y: -44, width: 160, height: 88, rows: 2, size: 13.7 }
const NAMED_UNFRAMED: KeyListFrame = { ...UNFRAMED, y: -18, height: 56, rows: 1 }
/** On-screen font sizes of a key list in pixels: the preferred size if three rows fit, and the minimum. */
const FONT_SIZE = { usual: 14, least: 11.5 }
/** A framed list must be wide enough for a key of this length. */
const SAMPLE_KEY = 'bread'
/** Row height as a multiple of the font size. */
const LEADING = 1.16
const EDGE = 0.11

export interface KeyListDrawParams {
  readonly member: Pick<MemberView, 'name' | 'status' | 'list'>
  readonly k: number
  readonly layers: readonly StageLayer[]
  /** Keys written by the user, which are drawn in bold. */
  readonly userKeys: readonly string[]
}

function chooseFrame(layers: readonly StageLayer[], k: number): KeyListFrame {
  const isNamed = layers.includes('name')
  const frame = layers.includes('value') ? (isNamed ? NAMED_PAIRS : PAIRS) : isNamed ? NAMED : ALONE
  const holds = estimateTextWidth(SAMPLE_KEY, FONT_SIZE.least / k, 440, true) <= frame.width * (1 - 2 * EDGE)
  return holds ? frame : isNamed ? NAMED_UNFRAMED : UNFRAMED
}

/** Draws a member's key list: the most recently written keys, below a count of the earlier ones. */
export function keyListMarks({ member, k, layers, userKeys }: KeyListDrawParams): readonly Mark[] {
  const id = `member:${member.name}:list`
  const { items, more } = member.list
  const frame = chooseFrame(layers, k)
  const isUnframed = frame === UNFRAMED || frame === NAMED_UNFRAMED
  const { rows: maxRows, size: usual, ...box } = frame
  const room = box.width * (1 - 2 * EDGE)
  const fitting = Math.min(
    box.height / (3 * LEADING),
    room / estimateTextWidth(SAMPLE_KEY, 1, 440, true) - 0.01,
  )
  const size = Math.max(usual, FONT_SIZE.least / k, Math.min(FONT_SIZE.usual / k, fitting))
  const rows = Math.min(maxRows, Math.max(1, Math.floor((box.height + 0.5) / (size * LEADING))))
  const high = box.height / rows
  const down = member.status === 'down'
  const rules = Array.from(
    { length: rows - 1 },
    (_, i) => `M${formatCoord(box.x)} ${formatCoord(box.y + high * (i + 1))}h${formatCoord(box.width)}`,
  )
  // With only one row, show the newest key instead of the count.
  const hidden = rows > 1 && items.length + more > rows ? items.length + more - rows + 1 : 0
  const shown = items.slice(hidden > 0 ? 1 - rows : -rows)
  const row = (part: string, content: string, i: number, look: Partial<TextMark> = {}): Mark =>
    textMark(`${id}:${part}`, content, {
      x: isUnframed ? 0 : box.x + box.width * EDGE,
      y: box.y + high * (i + 0.5) + size * 0.36,
      anchor: isUnframed ? 'middle' : 'start',
      mono: true,
      size,
      weight: 440,
      fill: down ? 'i3' : 'i2',
      z: 26,
      ...look,
    })
  const background = [
    shapeMark(id, boxPath(box, 2.7), {
      z: 24,
      fill: down ? null : 'bg2',
      stroke: down ? 'l2' : 'l3',
      width: Math.max(0.9, 1.1 / k),
    }),
    shapeMark(`${id}:rules`, rules.join(''), { z: 25, stroke: down ? 'l1' : 'l2', width: 0.7 / k }),
  ]
  return [
    ...(isUnframed ? [] : background),
    ...(hidden > 0 ? [row('more', `+ ${hidden}`, 0, { fill: 'i3' })] : []),
    ...shown.flatMap(({ key, value, unconfirmed }, i) => {
      const at = i + (hidden > 0 ? 1 : 0)
      const bold = { weight: 700, ...(down ? {} : { fill: 'i1' as const }) }
      // Lessons do not explain unconfirmed keys, so do not dim them there.
      const faint = unconfirmed && !layers.includes('value') ? { fill: 'i4' as const } : {}
      const word = { ...(userKeys.includes(key) ? bold : {}), ...faint }
      if (!layers.includes('value') || value === '')
        return [row(`word:${key}`, truncateMonospaceToWidth(key, room, size), at, word)]
      // If key and value do not both fit, show only the value instead of truncating both.
      const fits = !isUnframed && estimateTextWidth(`${key} ${value}`, size, 440, true) <= room
      const place: Partial<TextMark> = fits
        ? { x: box.x + box.width * (1 - EDGE), anchor: 'end' }
        : { x: 0, anchor: 'middle' }
      const valueMark = row(`value:${key}`, truncateMonospaceToWidth(value, room, size), at, {
        ...place,
        ...bold,
        ...faint,
      })
      return fits ? [row(`word:${key}`, key, at, faint), valueMark] : [valueMark]
    }),
  ]
}

/** Truncates monospace text with an ellipsis to fit a width in pixels. */
export function truncateMonospaceToWidth(word: string, maxWidth: number, size: number): string {
  if (estimateTextWidth(word, size, 440, true) <= maxWidth) return word
  const characters = Array.from(word)
  while (characters.length > 1 && estimateTextWidth(`${characters.join('')}…`, size, 440, true) > maxWidth)
    characters.pop()
  return `${characters.join('')}…`
}
