/** Splits a class list that comes from a chat or from mail into its messages. */
import { cleanName, isAboutHomework, MAX_LABEL_LENGTH } from './student-names.ts'
import { PLACEHOLDER, textOf, type Row } from './submission-links.ts'
import { CHAT_LINE_START, MAIL_SENDER, TIME_IN_SENTENCE, TIMESTAMP } from './teacher-words.ts'

/** Matches the end of a cell, as in a form's rows, which have times too. */
const CELL_BOUNDARY = /[\t;|]|,(?! )/
const MAIL_ADDRESS = /(?<![\w.+-])[\w.+-]+@[\w.-]+/
/** Matches a line that is only `Name <address>`, as above a mail in a browser. */
const MAILBOX = /^[\p{L}\p{N}][^\t;:：<>]*<[^\s<>@]+@[^\s<>]+>\s*$/u

export interface Message {
  readonly sender: string
  /** The sender's address in lower case, or '' unless it is a mail that has one. Two students may have the same name. */
  readonly address: string
  /** Its lines up to the next message. The first one names the sender. */
  readonly rows: Row[]
}

/** The part of a table that a line is in: down to its `header`, or a further line of a `cell`. */
export type TablePart = 'header' | 'cell'

/**
 * Returns the messages, which extend to the last row. Each begins with a mail's sender, or with a name that has a time beside
 * or below it. A chat without times has `Name:` above each message.
 *
 * In doubt, a line begins a message. A false sender leaves the true one without a link, which the teacher sees. A missed one
 * would give a link to the sender before it.
 */
export function findMessages(
  rows: readonly Row[],
  tableParts: ReadonlyMap<number, TablePart>,
): readonly Message[] {
  const [aboveTimes, withColons] = [findNamesAboveTimes(rows), findNamesWithColons(rows)]
  const messages: Message[] = []
  let isInMail = false
  for (const [i, row] of rows.entries()) {
    const [head = ''] = textOf(row).slice(0, MAX_LABEL_LENGTH).split(PLACEHOLDER)
    const [part, last] = [tableParts.get(row.indexes[0] ?? -1), messages.at(-1)]
    const from =
      part === 'cell' ? undefined : (MAIL_SENDER.exec(head)?.[1] ?? (isMailbox(rows, i) ? head : undefined))
    isInMail ||= from !== undefined
    const findSpeaker = (): string => {
      // One name above a time, in the middle of a list, does not make it a chat.
      const isChat = i === 0 || last !== undefined || aboveTimes.size > 1
      const isMailHeader = isInMail && (last?.rows.length === 1 || /[:：]/.test(head))
      const isName = (aboveTimes.has(row) && isChat && !isMailHeader) || (withColons.has(row) && !isInMail)
      return isName ? cleanName(head) : parseSpeaker(head, isInMail)
    }
    const sender =
      from !== undefined ? cleanName(from) || from.trim() : part === undefined ? findSpeaker() : ''
    const [address = ''] = MAIL_ADDRESS.exec(from?.toLowerCase() ?? '') ?? []
    if (sender === '') last?.rows.push(row)
    else messages.push({ sender, address, rows: [row] })
  }
  return messages
}

/** Returns whether a row is the `Name <address>` above a mail, rather than a list's student or one of several recipients. */
function isMailbox(rows: readonly Row[], i: number): boolean {
  const [before = '', own = '', after = ''] = [i - 1, i, i + 1].map((k) =>
    rows[k]?.cells.join('').slice(0, MAX_LABEL_LENGTH),
  )
  return MAILBOX.test(own) && !/[,;]\s?$/.test(before) && !/@|\S\s*\uFFFF/.test(after)
}

function findNamesAboveTimes(rows: readonly Row[]): ReadonlySet<Row> {
  const isBare = (row: Row | undefined): boolean => /^[\d:]+\s?$/.test(row?.cells[0] ?? '')
  const times = rows.filter(isTimeLine)
  // Where the first time is longer, a bare `2:01` marks the same sender's next message.
  const headings = new Set(
    isBare(times[0]) && times[0] === rows[1] ? times : times.filter((row) => !isBare(row)),
  )
  // The line below a time is a message's text, even if the sender's next message follows it.
  return new Set(
    rows.filter(
      (row, i) =>
        row.links.length === 0 && headings.has(rows[i + 1] as Row) && !headings.has(rows[i - 1] as Row),
    ),
  )
}

/** Returns the lines like `Ada:`, if most links have one at the start of their paragraph. Fewer are a list's headings. */
function findNamesWithColons(rows: readonly Row[]): ReadonlySet<Row> {
  const isName = (row: Row): boolean => /[:：]$/.test(textOf(row).trimEnd()) && !isAboutHomework(textOf(row))
  const paragraphs = rows.filter(
    (row, i) => isName(row) && (i === 0 || textOf(rows[i - 1] as Row).trim() === ''),
  )
  const links = rows.filter((row) => row.links.length > 0)
  return new Set(paragraphs.length > Math.max(1, links.length / 2) ? rows.filter(isName) : [])
}

/** Returns whether a row has a time of day, and no other text. */
function isTimeLine(row: Row): boolean {
  const text = row.links.length === 0 ? textOf(row).slice(0, MAX_LABEL_LENGTH) : ''
  return /\d:\d/.test(text) && !/[\p{L}\p{N}]/u.test(text.replaceAll(TIMESTAMP, ''))
}

/** Returns the name beside a message's time, as in `[10:32] Ada: hi` or `Ada 10:32`, or '' for any other line. */
function parseSpeaker(text: string, isInMail: boolean): string {
  // A mail's text has names beside times too, as above a quotation.
  if (isInMail && !CHAT_LINE_START.test(text)) return ''
  const [heading = ''] = text
    .replaceAll(TIMESTAMP, (time) => (time.includes(':') ? '\n' : ' '))
    .split(/[:：]/)
  const sentence = text.split(/\D[:：]/, 1).join('')
  return heading.includes('\n') && !TIME_IN_SENTENCE.test(sentence) && !CELL_BOUNDARY.test(heading)
    ? cleanName(heading)
    : ''
}
