/** Parses the text in which a teacher has collected a class's submission links. */
import { parseHashParams } from '../../../base/hash-params.ts'
import { err, ok, type Result } from '../../../base/result.ts'
import { shorten } from '../../../base/text.ts'
import { findTableRows } from './class-table.ts'
import { decodeMailSource, isMailSource, type SourceLine } from './mail-source.ts'
import { getAddress, maskCutLinks, maskLinks, PLACEHOLDER, type MaskedLine } from './submission-links.ts'

export const CLASS_LIST_LIMITS = { megabytes: 20, lines: 100_000, rows: 5000 } as const
export const MAX_CLASS_LIST_BYTES = CLASS_LIST_LIMITS.megabytes * 2 ** 20

/** The limit that a list exceeds, or `broken-mail` for a mail's source that cannot be parsed. */
export type ClassListRefusal = keyof typeof CLASS_LIST_LIMITS | 'broken-mail'

/** A future row of the grades: a link, however often it occurs, or a spreadsheet's student without one. */
export interface ClassListEntry {
  /** The line of its first occurrence. Counts from 1. */
  readonly line: number
  /** Empty for a student without a link. */
  readonly link: string
  /** The different labels of its occurrences, as written. */
  readonly labels: readonly string[]
  /** Whether a label is from a spreadsheet's name columns. The rest of a line may be any remark. */
  readonly isLabelName: boolean
  /** Whether one of its occurrences has no label. */
  readonly occursUnlabeled: boolean
}

/** Every line with text is part of an entry, or else skipped. */
export interface ClassList {
  readonly entries: readonly ClassListEntry[]
  /** The lines that have no link and are not a spreadsheet's student. They must be shown to the teacher. */
  readonly skipped: readonly SourceLine[]
}

const MAX_LABEL_LENGTH = 200
const MAX_SKIPPED_LENGTH = 100
const WORD = /[\p{L}\p{N}]/u
/** The characters that set a label off from its link. */
const SEPARATORS = ' ,;:|>–—-，；：、'
const OPENERS = '([<"\'*`“（【「'
const CLOSERS = ')]"\'*`”）】」.!?。！？'

/** Parses the texts of one class, each of which may be a plain list, a spreadsheet, a chat, mail or a mix of them. */
export async function parseClassList(
  ...texts: readonly string[]
): Promise<Result<ClassList, ClassListRefusal>> {
  const files: (readonly MaskedLine[])[] = []
  for (const text of texts) {
    const lines = await readLines(text)
    if (!lines.ok) return lines
    files.push(lines.value)
  }
  const addresses = new Set(files.flat().flatMap(({ links }) => links.map(getAddress)))
  const lists = files.map((lines) => parseLines(lines, addresses))
  if (lists.some(({ entries }) => entries.length > CLASS_LIST_LIMITS.rows)) return err('rows')
  return ok({
    entries: mergeIdenticalLinks(lists.flatMap(({ entries }) => entries)),
    skipped: lists.flatMap(({ skipped }) => skipped),
  })
}

async function readLines(text: string): Promise<Result<readonly MaskedLine[], ClassListRefusal>> {
  if (text.length > MAX_CLASS_LIST_BYTES) return err('megabytes')
  const written = text.split('\n', CLASS_LIST_LIMITS.lines + 1).map((one, i) => ({ line: i + 1, text: one }))
  if (written.length > CLASS_LIST_LIMITS.lines) return err('lines')
  const source = isMailSource(text) ? await decodeMailSource(text) : written
  if (source === null) return err('broken-mail')
  if (source.length > CLASS_LIST_LIMITS.lines) return err('lines')
  const lines = maskLinks(source, CLASS_LIST_LIMITS.rows)
  return lines === null ? err('rows') : ok(lines)
}

/** Returns an entry for each occurrence of a link. `addresses` are those of the class's links. */
function parseLines(lines: readonly MaskedLine[], addresses: ReadonlySet<string>): ClassList {
  const rows = new Map(findTableRows(lines).flatMap((row) => row.lines.map((one) => [one, row] as const)))
  const skipped: SourceLine[] = []
  const entries = lines.flatMap((written): readonly ClassListEntry[] => {
    const row = rows.get(written)
    const one = maskCutLinks(written, addresses)
    const name = tidyLabel(row?.name ?? '')
    const isMissing =
      row?.lines[0] === written && [one, ...row.lines].every(({ links }) => links.length === 0)
    if (one.links.length === 0 && row === undefined && WORD.test(one.text))
      skipped.push({ line: one.line, text: shorten(one.text.trim(), MAX_SKIPPED_LENGTH) })
    const labels = name === '' && (isMissing || one.links.length > 0) ? readLabels(one) : []
    return (isMissing ? [''] : one.links).map((link, i) => {
      const label = name || (labels[i] ?? '')
      const occursUnlabeled = label === ''
      return {
        line: one.line,
        link,
        labels: occursUnlabeled ? [] : [label],
        isLabelName: name !== '',
        occursUnlabeled,
      }
    })
  })
  return { entries, skipped }
}

/** Returns each link's label: the rest of its line. Several links share a line as in `Ada LINK Bo LINK`, or `LINK Ada LINK Bo`. */
function readLabels({ text }: MaskedLine): readonly string[] {
  const parts = text
    .replaceAll(/\[([^[\]]*)\]\(\uFFFF\)/g, `$1 ${PLACEHOLDER}`)
    .split(PLACEHOLDER)
    .map((part, i, all) => trimLabel(part, i > 0, i < all.length - 1))
  const labels = parts[0] === '' ? parts.slice(1) : [...parts.slice(0, -2), parts.slice(-2).join(' ').trim()]
  return labels.map((label) => label || (labels.find((other) => other !== '') ?? ''))
}

/** Removes the brackets and quotes of the links before and after a text, and then the separators at its ends. */
function trimLabel(text: string, isAfterLink: boolean, isBeforeLink: boolean): string {
  const letters = text.replaceAll(/\s/g, ' ').split('')
  const from = letters.findIndex((letter) => !(SEPARATORS + (isAfterLink ? CLOSERS : '')).includes(letter))
  const end = letters.findLastIndex((letter) => !isBeforeLink || !OPENERS.includes(letter))
  const to = letters.findLastIndex((letter, i) => i <= end && !SEPARATORS.includes(letter))
  const label = tidyLabel(text.slice(from, to + 1))
  // The quotes of a cell are not part of it.
  return WORD.test(label) ? label.replace(/^"([^"]*)"?$|^([^"]*)"$/, '$1$2') : ''
}

function tidyLabel(text: string): string {
  return shorten(text.replaceAll(/\s+/g, ' ').trim(), MAX_LABEL_LENGTH).normalize('NFC')
}

/** Merges the entries whose links have the same parameters, whichever site they point to and however they were escaped. */
function mergeIdenticalLinks(entries: readonly ClassListEntry[]): readonly ClassListEntry[] {
  const groups = Map.groupBy(entries, ({ link }, i) => (link === '' ? i : String(parseHashParams(link))))
  return [...groups.values()].map((same) => ({
    ...(same[0] as ClassListEntry),
    labels: [...new Set(same.flatMap(({ labels }) => labels))],
    isLabelName: same.some(({ isLabelName }) => isLabelName),
    occursUnlabeled: same.some(({ occursUnlabeled }) => occursUnlabeled),
  }))
}
