/** Splits a class list that comes from a chat or from mail into its messages. */
import { cleanName, isAboutHomework, MAX_LABEL_LENGTH } from './student-names.ts'
import { PLACEHOLDER, textOf, type Row } from './submission-links.ts'
import { CHAT_LINE_START, MAIL_SENDER, TIME_IN_SENTENCE, TIMESTAMP } from './teacher-words.ts'

/** Matches the end of a cell, as in a form's rows, which have times too. */
const CELL_BOUNDARY = /[\t;|]|,(?! )/
const MAIL_ADDRESS = /(?<![\w.+-])[\w.+-]+@[\w.-]+/
/** Matches a line that is only `Name <address>`, as above a mail in a browser. */
const MAILBOX = /^[^\d:：<>]+<[^\s<>@]+@[^\s<>]+>\s*$/

export interface Message {
  readonly sender: string
  /** The sender's address in lower case, or '' unless it is a mail that has one. Two students may have the same name. */
  readonly address: string
  /** Its lines up to the next message. The first one names the sender. */
  readonly rows: Row[]
}

/**
 * Returns the messages, which extend to the last row. Each begins with a mail's sender, or with a name that has a time beside
 * or below it. A chat without times has `Name:` above each message.
 * @param isInTable Returns true for a row that can only begin a mail.
 */
export function findMessages(rows: readonly Row[], isInTable: (row: Row) => boolean): readonly Message[] {
  const named = findNameLines(rows)
  const messages: Message[] = []
  let isInMail = false
  for (const row of rows) {
    const [head = ''] = textOf(row).slice(0, MAX_LABEL_LENGTH).split(PLACEHOLDER)
    const from = MAIL_SENDER.exec(head)?.[1] ?? (row.links.length === 0 ? MAILBOX.exec(head)?.[0] : undefined)
    isInMail ||= from !== undefined
    const speaker = (): string =>
      named.has(row) && !isInMail ? cleanName(head) : parseSpeaker(head, isInMail)
    const sender = from !== undefined ? cleanName(from) || from.trim() : isInTable(row) ? '' : speaker()
    const [address = ''] = MAIL_ADDRESS.exec(from?.toLowerCase() ?? '') ?? []
    if (sender === '') messages.at(-1)?.rows.push(row)
    else messages.push({ sender, address, rows: [row] })
  }
  return messages
}

/** Returns the lines that have only a sender's name. One such line proves nothing, so they must be the pattern of the text. */
function findNameLines(rows: readonly Row[]): ReadonlySet<Row> {
  const links = rows.filter((row) => row.links.length > 0).length
  // The line below a time is a message's text, even if the sender's next message follows it.
  const aboveTimes = rows.filter(
    (row, i) => row.links.length === 0 && isTimeLine(rows[i + 1]) && !isTimeLine(rows[i - 1]),
  )
  if (aboveTimes.length > 1 || (aboveTimes[0] === rows[0] && aboveTimes.length > 0))
    return new Set(aboveTimes)
  const beginsParagraph = (i: number): boolean => i === 0 || textOf(rows[i - 1] as Row).trim() === ''
  const withColons = rows.filter(
    (row, i) => beginsParagraph(i) && /[:：]$/.test(textOf(row).trimEnd()) && !isAboutHomework(textOf(row)),
  )
  return new Set(links > 1 && withColons.length >= links ? withColons : [])
}

/** Returns whether a row has a time of day, and no other text. A bare `2:01` marks the same sender's next message instead. */
function isTimeLine(row: Row | undefined): boolean {
  const text = row?.links.length === 0 ? textOf(row).slice(0, MAX_LABEL_LENGTH).trimEnd() : ''
  return /\d:\d/.test(text) && !/^[\d:]+$/.test(text) && !/[\p{L}\p{N}]/u.test(text.replaceAll(TIMESTAMP, ''))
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
