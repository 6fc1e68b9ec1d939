/** Finds students' names in the text around their links. */
import { parseHashParams } from '../../../base/hash-params.ts'
import { normalizeStudentName } from '../../../model/raft-logs/exercise.ts'
import { PLACEHOLDER, type Row } from './submission-links.ts'
import { HOMEWORK_WORD, NAME_FIELD, TIMESTAMP } from './teacher-words.ts'

/** Longer text has no name at its far end. */
export const MAX_LABEL_LENGTH = 300

const SEPARATORS = ' ,;:|*>–—-，；：。、“”'

/** Returns the name for each link of a row: its label, or the name in the link, or else any text near it. */
export function nameLinks(row: Row, columns: readonly number[]): readonly string[] {
  const labels = readLabels(row, columns)
  return row.links.map((link, i) => {
    const label = (link === row.links[i - 1] && labels[i] === '' ? labels[i - 1] : labels[i]) ?? ''
    const isName = columns.length > 0 || !isAboutHomework(label)
    return (isName ? label : '') || (parseHashParams(link).get('by') ?? '') || label || (labels[0] ?? '')
  })
}

/**
 * Returns the text that labels each link of a row. For a row without a link, returns the one label. An address or a
 * date is the label if there is nothing else.
 */
export function readLabels(row: Row, columns: readonly number[]): readonly string[] {
  const labels = readLabelsWith(cleanName, row, columns)
  return labels.some((label) => label !== '') ? labels : readLabelsWith(tidyLabel, row, columns)
}

function readLabelsWith(
  clean: (text: string) => string,
  { cells, links }: Row,
  columns: readonly number[],
): readonly string[] {
  const named = columns.map((column) => clean(cells[column]?.replaceAll(PLACEHOLDER, '') ?? '')).join(' ')
  if (named.trim() !== '') return Array<string>(Math.max(1, links.length)).fill(named.trim())
  const candidates = columns.length > 0 ? [] : cells.filter(isNameCell)
  // A list may have nothing but student numbers.
  const hasName =
    columns.length > 0 ||
    candidates.some((cell) => !cell.includes(PLACEHOLDER) || cell.trim() !== PLACEHOLDER)
  const kept = cells.filter((cell) => !hasName || cell.includes(PLACEHOLDER) || candidates.includes(cell))
  const parts = kept.join(' ').split(PLACEHOLDER).map(clean)
  if (links.length < 2 && cells.length > 1) return [parts.join(' ').trim()]
  const labels = parts[0] === '' && parts.length > 1 ? parts.slice(1) : parts
  return labels.slice(0, Math.max(1, links.length))
}

/** Returns a label without times, addresses and remarks. */
export function cleanName(text: string): string {
  const plain = tidyLabel(
    text
      .slice(0, MAX_LABEL_LENGTH)
      .split(/\s+/)
      .filter((word) => !/\w@\w|:\/\//.test(word))
      .join(' ')
      .replaceAll(TIMESTAMP, ' '),
  )
  const parts = (NAME_FIELD.exec(plain)?.[1] ?? plain).split(/[:：]/).map(trim)
  const [first = ''] = parts
  // Either side of a colon can be the name: `Ada: done`, or `Group 1: Ada`.
  return parts.filter((part) => part !== '' && !isAboutHomework(part)).join(': ') || first
}

/** Returns a label without its list marker and the punctuation around it. */
function tidyLabel(text: string): string {
  return trim(
    text
      .slice(0, MAX_LABEL_LENGTH)
      .normalize('NFC')
      .replaceAll(/\s+/g, ' ')
      .replaceAll(/["[\]]|\( *\)|^ ?\d{1,4}(?:[)、]|\.(?!\d))|(?<!\S)•/g, ' ')
      .replaceAll(/ +/g, ' '),
  )
}

/** Trims separators, and the brackets and punctuation of a link before or after the text. */
function trim(text: string): string {
  const letters = text.split('')
  const from = letters.findIndex((letter) => !`${SEPARATORS})）】」.!?！？\``.includes(letter))
  const to = letters.findLastIndex((letter) => !`${SEPARATORS}(（【「<\``.includes(letter))
  return from < 0 ? '' : text.slice(from, to + 1)
}

/** Returns whether a name in a list is the one that a student has signed, with the family name first or last. */
export function isSameName(listed: string, signed: string): boolean {
  const words = listed.slice(0, MAX_LABEL_LENGTH).split(/[\s,]+/)
  const wanted = normalizeStudentName(signed.replaceAll(',', ''))
  return words.some(
    (_, i) => normalizeStudentName([...words.slice(i), ...words.slice(0, i)].join('')) === wanted,
  )
}

/** Returns whether a text is a title or a remark, such as "here is my solution", rather than a name. */
export function isAboutHomework(text: string): boolean {
  return HOMEWORK_WORD.test(text)
}

/** Returns whether a spreadsheet's cell can be part of a name, unlike a number or a timestamp. */
function isNameCell(cell: string): boolean {
  const name = cleanName(cell)
  return /\p{L}/u.test(name) && !isAboutHomework(name)
}
