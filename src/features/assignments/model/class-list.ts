/** Parses the text in which a teacher has collected a class's submission links. */
import { parseHashParams } from '../../../base/hash-params.ts'
import { err, ok, type Result } from '../../../base/result.ts'
import { shorten } from '../../../base/text.ts'
import { findMessages, type Message, type TablePart } from './class-messages.ts'
import { findDelimiter, findHeader, findNameColumns, parseTable, splitAtHeaders } from './class-table.ts'
import { decodeMailSource, isMailSource, type SourceLine } from './mail-source.ts'
import { cleanName, isAboutHomework, isSameName, nameLinks, readLabels } from './student-names.ts'
import { maskLinks, textOf, type Row } from './submission-links.ts'
import { LINK_HEADING } from './teacher-words.ts'

export const CLASS_LIST_LIMITS = { megabytes: 20, lines: 100_000, rows: 5000 } as const
export const MAX_CLASS_LIST_BYTES = CLASS_LIST_LIMITS.megabytes * 2 ** 20

/** The limit that a list exceeds, or `broken-mail` for a mail's source that cannot be parsed. */
export type ClassListRefusal = keyof typeof CLASS_LIST_LIMITS | 'broken-mail'

/** A future row of the grades: a link, or a student without one. */
export interface ClassListEntry {
  /** Counts from 1. */
  readonly line: number
  /** The name that the list gives, or else the one in the link. May be empty. */
  readonly name: string
  readonly link: string
  /** Why it is not graded: the line has no link, the link's recording was split off from it, or nothing says whose link it is. */
  readonly fault: 'no-link' | 'split-link' | 'unknown-owner' | null
}

/** Every line with text is part of an entry, or else skipped. */
export interface ClassList {
  readonly entries: readonly ClassListEntry[]
  /** Titles, headers and a conversation's other lines. They have no submission, and must be shown to the teacher. */
  readonly skipped: readonly SourceLine[]
}

/** An entry with the rows that it is made from: the one with its name, if that is another, and then its own. */
interface FoundEntry extends Omit<ClassListEntry, 'line'> {
  readonly rows: readonly Row[]
}

const MAX_SKIPPED_LENGTH = 100

/** Parses a plain list, a spreadsheet, a chat or mail. */
export async function parseClassList(text: string): Promise<Result<ClassList, ClassListRefusal>> {
  if (text.length > MAX_CLASS_LIST_BYTES) return err('megabytes')
  const written = text.split('\n', CLASS_LIST_LIMITS.lines + 1).map((one, i) => ({ line: i + 1, text: one }))
  if (written.length > CLASS_LIST_LIMITS.lines) return err('lines')
  const source = isMailSource(text) ? await decodeMailSource(text) : written
  if (source === null) return err('broken-mail')
  if (source.length > CLASS_LIST_LIMITS.lines) return err('lines')
  const lines = maskLinks(
    source.map((one) => one.text),
    CLASS_LIST_LIMITS.rows,
  )
  if (lines === null) return err('rows')
  const found = splitAtHeaders(lines).flatMap((section) => {
    const messages = findMessages(section, findTableParts(section))
    const listed = section.slice(0, section.length - messages.flatMap(({ rows }) => rows).length)
    return [...readList(listed), ...readMessages(messages)]
  })
  if (found.length > CLASS_LIST_LIMITS.rows) return err('rows')
  const used = new Set(found.flatMap(({ rows }) => rows.flatMap(({ indexes }) => indexes)))
  const isSkipped = lines.map((line, i) => hasText(line) && !used.has(i))
  return ok({
    entries: found.map(({ rows, ...entry }) => ({
      line: source[rows.at(-1)?.indexes[0] ?? 0]?.line ?? 0,
      ...entry,
    })),
    skipped: source
      .filter((_, i) => isSkipped[i])
      .map((one) => ({ ...one, text: shorten(one.text.trim(), MAX_SKIPPED_LENGTH) })),
  })
}

function hasText(row: Row): boolean {
  return row.links.length > 0 || /[\p{L}\p{N}]/u.test(textOf(row))
}

/** Returns the lines of a table that begin no row below its header, by index. Empty if there is no header. */
function findTableParts(lines: readonly Row[]): ReadonlyMap<number, TablePart> {
  const delimiter = findDelimiter(lines)
  const rows = delimiter === null ? [] : parseTable(lines, delimiter)
  const firstLink = rows.findIndex(({ links }) => links.length > 0)
  const header = findHeader(rows.slice(0, Math.max(0, firstLink)))
  const parts = rows.flatMap(({ indexes }, i): readonly (readonly [number, TablePart])[] =>
    i <= header
      ? indexes.map((index) => [index, 'header'])
      : indexes.slice(1).map((index) => [index, 'cell']),
  )
  return new Map(header < 0 ? [] : parts)
}

/** Returns an entry for each link, and for each other row that is not a title, a header or the name above a link. */
function readList(lines: readonly Row[]): readonly FoundEntry[] {
  const delimiter = findDelimiter(lines)
  const rows = (delimiter === null ? lines : parseTable(lines, delimiter)).filter(hasText)
  const firstLink = rows.findIndex(({ links }) => links.length > 0)
  const top = firstLink < 0 ? rows : rows.slice(0, firstLink)
  const header = findHeader(top)
  const columns = findNameColumns(top[header]?.cells ?? []) ?? []
  const isNameAbove = (i: number): boolean => delimiter === null && namesNextRow(rows[i], rows[i + 1])
  return rows.flatMap((row, i): readonly FoundEntry[] => {
    if (row.links.length > 0) {
      const above = isNameAbove(i - 1) ? rows.slice(i - 1, i) : []
      return readLinks(row, rows[i + 1], columns).map((entry) =>
        above[0] === undefined ? entry : { ...entry, name: labelOf(above[0]), rows: [...above, row] },
      )
    }
    const isHeading = header >= 0 ? i <= header : i < top.length && isTitle(row)
    if (isHeading || isNameAbove(i)) return []
    return [{ name: readLabels(row, columns)[0] ?? '', link: '', fault: 'no-link', rows: [row] }]
  })
}

function readLinks(row: Row, next: Row | undefined, columns: readonly number[]): readonly FoundEntry[] {
  const names = nameLinks(row, columns)
  const isContinued = [row, next].some((one) => one !== undefined && textOf(one).includes('&r='))
  return row.links.flatMap((link, i): readonly FoundEntry[] => {
    // Markdown and mail repeat a link as its own label.
    if (link === row.links[i - 1] && names[i] === names[i - 1]) return []
    const isSplit = isContinued && !parseHashParams(link).has('r')
    return [{ name: names[i] ?? '', link, fault: isSplit ? 'split-link' : null, rows: [row] }]
  })
}

/** Returns whether a line is a name, and the next one a link without a name of its own. */
function namesNextRow(row: Row | undefined, next: Row | undefined): boolean {
  if (row?.links.length !== 0 || next === undefined || next.links.length === 0) return false
  return (labelOf(next) === '' || LINK_HEADING.test(labelOf(next))) && !isAboutHomework(labelOf(row))
}

/** Returns whether a row is known to be a title. Any other may be a student's, also one with the rest of a link. */
function isTitle(row: Row): boolean {
  const text = textOf(row)
  return (
    row.cells.filter((cell) => cell.trim() !== '').length === 1 &&
    isAboutHomework(text) &&
    !text.includes('=')
  )
}

function labelOf(row: Row): string {
  return readLabels(row, [])[0] ?? ''
}

/** Returns an entry for each submission, and one for each sender who has sent none. */
function readMessages(messages: readonly Message[]): readonly FoundEntry[] {
  const read = messages.map(readMessage)
  /** The addresses of the senders that have an entry, by name. */
  const listed = new Map<string, Set<string>>()
  const list = ({ sender, address }: Message): void =>
    void listed.set(sender, (listed.get(sender) ?? new Set<string>()).add(address))
  const isListed = ({ sender, address }: Message): boolean => {
    const known = listed.get(sender)
    return known !== undefined && (address === '' || known.has('') || known.has(address))
  }
  for (const [i, message] of messages.entries()) if (read[i]?.some(isSubmission)) list(message)
  return messages.flatMap((message, i): readonly FoundEntry[] => {
    const entries = read[i] ?? []
    if (isListed(message)) return entries.filter((entry) => isSubmission(entry) || entry.fault === 'no-link')
    list(message)
    return [
      entries[0] ?? { name: message.sender, link: '', fault: 'no-link', rows: message.rows.slice(0, 1) },
    ]
  })
}

/**
 * Attributes a message's only submission to its sender. Further ones may be a list of others' work, or follow a heading that
 * was not recognized. So each keeps its label, and one with neither a label nor a name inside is not graded.
 */
function readMessage({ sender, rows }: Message): readonly FoundEntry[] {
  const [heading, body] = [rows.slice(0, 1), rows.slice(1)]
  const signatureOf = ({ link }: FoundEntry): string => parseHashParams(link).get('by') ?? ''
  const all = rows
    .flatMap((row, i) => readLinks(row, rows[i + 1], []))
    .map((entry) => ({ ...entry, name: sender, rows: [...heading, ...entry.rows] }))
  const submissions = all.filter(isSubmission)
  if (submissions.length < 2 || submissions.every((one) => isSameName(sender, signatureOf(one)))) return all

  const isName = (label: string): boolean => cleanName(label) !== '' && !isAboutHomework(label)
  const inHeading = heading.flatMap((row) => readLinks(row, body[0], []))
  const listed = [...inHeading, ...readList(body)]
  const [first, last] = [listed.findIndex(isSubmission), listed.findLastIndex(isSubmission)]
  const isList =
    new Set(
      listed
        .filter(isSubmission)
        .map(({ name }) => name)
        .filter(isName),
    ).size > 1
  // Around a list are a greeting and a signature, but `Cy:` or a table's `Cy,,` is a student without a link.
  const isStudent = ({ name, rows: [row] }: FoundEntry, i: number): boolean =>
    isList &&
    isName(name) &&
    ((i > first && i < last) || row?.cells.length !== 1 || /[:：]$/.test(textOf(row).trimEnd()))
  const attribute = (entry: FoundEntry, i: number): FoundEntry | readonly [] => {
    const { name, link, fault } = entry
    if (link === '' && !isStudent(entry, i)) return []
    if (isSameName(name, sender)) return { ...entry, name: sender }
    if (name.startsWith(`${sender}: `)) return entry
    if (isName(name))
      return isSameName(name, signatureOf(entry)) ? entry : { ...entry, name: `${sender}: ${name}` }
    const isKnown = i === first || signatureOf(entry) !== '' || !isSubmission(entry)
    return { ...entry, name: sender, fault: fault ?? (isKnown ? null : 'unknown-owner') }
  }
  return listed.flatMap(attribute)
}

/** Returns whether an entry has a run or the remains of one, unlike a link to the assignment itself. */
function isSubmission({ link, fault }: FoundEntry): boolean {
  const keys = parseHashParams(link)
  return fault === 'split-link' || keys.has('r') || keys.has('inputs')
}
