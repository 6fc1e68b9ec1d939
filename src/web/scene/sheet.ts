import type { MemberView } from '../../model/protocol/view/world.ts'
import { boxPath, n, type Box } from './geometry.ts'
import { shape, text, type Mark, type TextMark } from './mark.ts'
import type { Sign } from '../../model/protocol/view/signs.ts'
import { textWidth } from './text-width.ts'

interface Sheet extends Box {
  readonly rows: number
  readonly size: number
}

/** A list alone on its disc, and one that leaves room for a name: at k = 1, round 0,0. */
const ALONE: Sheet = { x: -43.7, y: -46.6, width: 87.4, height: 93.2, rows: 5, size: 13.7 }
const NAMED: Sheet = { x: -38.4, y: -22.6, width: 76.8, height: 63, rows: 4, size: 12.3 }
/** Keys with their values take what width a disc has. */
const PAIRS: Sheet = { x: -56, y: -31.5, width: 112, height: 63, rows: 3, size: 13.7 }
const NAMED_PAIRS: Sheet = { ...PAIRS, x: -50, y: -20, width: 100, height: 57, size: 11.6 }
/** A disc that is too small for a sheet has its words on itself. */
const BARE: Sheet = { x: -80, y: -44, width: 160, height: 88, rows: 2, size: 13.7 }
const NAMED_BARE: Sheet = { ...BARE, y: -18, height: 56, rows: 1 }
/** Letters of a list on the screen, in px: so large where three rows have room, and never smaller than the least. */
const LETTERS = { usual: 14, least: 11.5 }
/** A sheet holds at least a word of this length. */
const SHORT = 'bread'
/** A row is so much higher than its letters. */
const LEADING = 1.16
const EDGE = 0.11

export interface SheetInput {
  readonly member: Pick<MemberView, 'name' | 'status' | 'list'>
  readonly k: number
  readonly signs: readonly Sign[]
  /** Keys that the reader wrote: they stand out. */
  readonly own: readonly string[]
}

function sheetOf(signs: readonly Sign[], k: number): Sheet {
  const isNamed = signs.includes('name')
  const sheet = signs.includes('value') ? (isNamed ? NAMED_PAIRS : PAIRS) : isNamed ? NAMED : ALONE
  const holds = textWidth(SHORT, LETTERS.least / k, 440, true) <= sheet.width * (1 - 2 * EDGE)
  return holds ? sheet : isNamed ? NAMED_BARE : BARE
}

/** The list on a server: the words written last, and above them how many there are before. */
export function sheetMarks({ member, k, signs, own }: SheetInput): readonly Mark[] {
  const id = `member:${member.name}:list`
  const { words, more } = member.list
  const sheet = sheetOf(signs, k)
  const isBare = sheet === BARE || sheet === NAMED_BARE
  const { rows: most, size: usual, ...box } = sheet
  const room = box.width * (1 - 2 * EDGE)
  const fitting = Math.min(box.height / (3 * LEADING), room / textWidth(SHORT, 1, 440, true) - 0.01)
  const size = Math.max(usual, LETTERS.least / k, Math.min(LETTERS.usual / k, fitting))
  const rows = Math.min(most, Math.max(1, Math.floor((box.height + 0.5) / (size * LEADING))))
  const high = box.height / rows
  const down = member.status === 'down'
  const rules = Array.from(
    { length: rows - 1 },
    (_, i) => `M${n(box.x)} ${n(box.y + high * (i + 1))}h${n(box.width)}`,
  )
  // A single row is the newest word's.
  const hidden = rows > 1 && words.length + more > rows ? words.length + more - rows + 1 : 0
  const shown = words.slice(hidden > 0 ? 1 - rows : -rows)
  const row = (part: string, words_: string, i: number, look: Partial<TextMark> = {}): Mark =>
    text(`${id}:${part}`, words_, {
      x: isBare ? 0 : box.x + box.width * EDGE,
      y: box.y + high * (i + 0.5) + size * 0.36,
      anchor: isBare ? 'middle' : 'start',
      mono: true,
      size,
      weight: 440,
      fill: down ? 'i3' : 'i2',
      z: 26,
      ...look,
    })
  const paper = [
    shape(id, boxPath(box, 2.7), {
      z: 24,
      fill: down ? null : 'bg2',
      stroke: down ? 'l2' : 'l3',
      width: Math.max(0.9, 1.1 / k),
    }),
    shape(`${id}:rules`, rules.join(''), { z: 25, stroke: down ? 'l1' : 'l2', width: 0.7 / k }),
  ]
  return [
    ...(isBare ? [] : paper),
    ...(hidden > 0 ? [row('more', `+ ${hidden}`, 0, { fill: 'i3' })] : []),
    ...shown.flatMap(({ key, value, pale }, i) => {
      const at = i + (hidden > 0 ? 1 : 0)
      const bold = { weight: 700, ...(down ? {} : { fill: 'i1' as const }) }
      // A lesson has no word for that.
      const faint = pale && !signs.includes('value') ? { fill: 'i4' as const } : {}
      const word = { ...(own.includes(key) ? bold : {}), ...faint }
      if (!signs.includes('value') || value === '')
        return [row(`word:${key}`, cut(key, room, size), at, word)]
      // Half a key and half a value say nothing.
      const fits = !isBare && textWidth(`${key} ${value}`, size, 440, true) <= room
      const place: Partial<TextMark> = fits
        ? { x: box.x + box.width * (1 - EDGE), anchor: 'end' }
        : { x: 0, anchor: 'middle' }
      const said = row(`value:${key}`, cut(value, room, size), at, { ...place, ...bold, ...faint })
      return fits ? [row(`word:${key}`, key, at, faint), said] : [said]
    }),
  ]
}

/** As much of a word as there is room for. */
export function cut(word: string, room: number, size: number): string {
  if (textWidth(word, size, 440, true) <= room) return word
  const letters = Array.from(word)
  while (letters.length > 1 && textWidth(`${letters.join('')}…`, size, 440, true) > room) letters.pop()
  return `${letters.join('')}…`
}
