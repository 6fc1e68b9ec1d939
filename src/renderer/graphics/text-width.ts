import { WEIGHT } from './measures.ts'

/**
 * Advance widths of the ASCII characters from space onward, in thousandths of an em, for Inter at the regular weight with
 * tabular figures. Lets labels be placed without a DOM.
 */
const ADVANCES: readonly number[] = [
  '278 291 472 634 643 984 646 302 366 366 505 663 291 460 291 362 640 640 640 640 640 640 640 640',
  '640 640 291 305 663 663 663 515 969 708 655 731 722 602 590 747 744 270 572 675 565 905 754 765',
  '639 766 645 643 647 743 708 1013 686 682 631 366 314 366 472 458 326 563 613 572 613 584 333 615',
  '593 244 244 551 244 878 593 601 613 613 393 530 329 593 564 820 548 564 554 429 335 429 663',
].flatMap((row) => row.split(' ').map(Number))

const FIRST = 32

/** Estimates the width in pixels of a line of text, erring on the wide side. */
export function estimateTextWidth(
  text: string,
  size: number,
  weight: number = WEIGHT.regular,
  mono = false,
): number {
  let thousandths = 0
  for (const letter of text) thousandths += advance(letter, mono)
  return (thousandths * size * (weight > WEIGHT.regular && !mono ? 1.05 : 1)) / 1000
}

function advance(letter: string, mono: boolean): number {
  if (letter > '\u2e7f') return 1000
  return mono ? 1000 * MONO_CHAR_EMS : (ADVANCES[letter.charCodeAt(0) - FIRST] ?? 640)
}

/** Returns whether text fits `width` pixels. Stops at the first letter that doesn't, because a value can be megabytes long. */
function fitsWidth(text: string, width: number, size: number, mono: boolean): boolean {
  let thousandths = 0
  for (const letter of text) {
    thousandths += advance(letter, mono)
    if ((thousandths * size) / 1000 > width) return false
  }
  return width >= 0
}

/** Shortens text with an ellipsis until it fits `width` pixels. */
export function truncateText(text: string, width: number, size: number, mono = false): string {
  if (fitsWidth(text, width, size, mono)) return text
  let [kept, room] = ['', width - estimateTextWidth('…', size, WEIGHT.regular, mono)]
  for (const letter of text) {
    room -= estimateTextWidth(letter, size, WEIGHT.regular, mono)
    if (room < 0) break
    kept += letter
  }
  return `${kept}…`
}

/** Breaks text into at most `maxLines` lines of `width` pixels, at spaces where possible. */
export function wrapText(
  text: string,
  width: number,
  size: number,
  maxLines: number,
  mono = false,
): readonly string[] {
  const line = truncateText(text, width, size, mono)
  if (line === text || maxLines <= 1) return [line]
  const space = text.lastIndexOf(' ', line.length)
  const end = space >= line.length / 3 && space > 0 ? space : Math.max(1, line.length - 1)
  return [text.slice(0, end), ...wrapText(text.slice(end).trimStart(), width, size, maxLines - 1, mono)]
}

/** The width of a monospace character, in ems. */
export const MONO_CHAR_EMS = 0.6

/** How far below a point the baseline must be for text to look centered on it, in ems. */
export const BASELINE_EMS = 0.35
