/** Splits a class list that comes from a chat or from mail into its messages. */
import { cleanName, isAboutHomework, MAX_LABEL_LENGTH } from './student-names.ts'
import { PLACEHOLDER, textOf, type Row } from './submission-links.ts'
import { MAIL_SENDER, TIME_IN_SENTENCE, TIMESTAMP } from './teacher-words.ts'

/** Matches the end of a cell, as in a form's rows, which have times too. */
const CELL_BOUNDARY = /[\t;|]|,(?! )/
const MAIL_ADDRESS = /(?<![\w.+-])[\w.+-]+@[\w.-]+/
/** A longer line is a sentence. */
const MAX_NAME_LENGTH = 60

export interface Message {
  readonly sender: string
  /** The sender's mail address, or ''. Two students may have the same name. */
  readonly address: string
  /** Its lines up to the next message. The first one names the sender. */
  readonly rows: Row[]
}

/**
 * Returns the messages, which extend to the last row. Each begins with a mail's `From:`, or with a name that has a time beside
 * or below it. A chat without times has `Name:` above each message.
 * @param mayBegin Returns false for a row that is known to be part of a table.
 */
export function findMessages(rows: readonly Row[], mayBegin: (row: Row) => boolean): readonly Message[] {
  const timed = splitAtSenders(rows, (head, i, isInMail) => {
    if (!mayBegin(rows[i] as Row)) return ''
    const [, from] = MAIL_SENDER.exec(head) ?? []
    if (from !== undefined) return cleanName(from) || from.trim()
    // The line below a time is a message's text, even if the sender's next message follows it.
    if (isTimeLine(rows[i + 1]) && !isTimeLine(rows[i - 1])) return parseNameLine(rows[i] as Row)
    // A mail's text has names beside times too, as above a quotation.
    return isInMail && !/^\W*\d.*\D[:：]/.test(head) ? '' : parseSpeaker(head)
  })
  if (timed.length > 0) return timed
  const untimed = splitAtSenders(rows, (head, i) =>
    /[:：]\s*$/.test(head) && mayBegin(rows[i] as Row) ? parseNameLine(rows[i] as Row) : '',
  )
  // Fewer such lines are the headings of a list's groups.
  const linked = untimed.filter((message) => message.rows.some(({ links }) => links.length > 0))
  return 2 * linked.length > rows.filter(({ links }) => links.length > 0).length ? untimed : []
}

/** @param findSender Returns the sender that a row names, or ''. `head` is its text before any link. */
function splitAtSenders(
  rows: readonly Row[],
  findSender: (head: string, index: number, isInMail: boolean) => string,
): readonly Message[] {
  const messages: Message[] = []
  let isInMail = false
  for (const [i, row] of rows.entries()) {
    const [head = ''] = textOf(row).slice(0, MAX_LABEL_LENGTH).split(PLACEHOLDER)
    const sender = findSender(head, i, isInMail)
    if (sender === '') messages.at(-1)?.rows.push(row)
    else {
      const [address = ''] = MAIL_ADDRESS.exec(head) ?? []
      isInMail ||= address !== '' || MAIL_SENDER.test(head)
      messages.push({ sender, address, rows: [row] })
    }
  }
  return messages
}

/** Returns whether a row has a time of day, and no other text. */
function isTimeLine(row: Row | undefined): boolean {
  const text = row?.links.length === 0 ? textOf(row).slice(0, MAX_LABEL_LENGTH) : ''
  return text.includes(':') && /\d/.test(text) && !/[\p{L}\p{N}]/u.test(text.replaceAll(TIMESTAMP, ''))
}

/** Returns the name on a line of its own, or '' if the line is a sentence or a remark. */
function parseNameLine(row: Row): string {
  const name = row.links.length > 0 ? '' : cleanName(textOf(row))
  const isName = /\p{L}/u.test(name) && name.length <= MAX_NAME_LENGTH && !/[?!？！]/.test(name)
  return isName && !isAboutHomework(name) ? name : ''
}

/** Returns the name beside a message's time, as in `[10:32] Ada: hi` or `Ada 10:32`, or '' for any other line. */
function parseSpeaker(text: string): string {
  const [heading = ''] = text
    .replaceAll(TIMESTAMP, (time) => (time.includes(':') ? '\n' : ' '))
    .split(/[:：]/)
  const sentence = text.split(/\D[:：]/, 1).join('')
  const isHeading = heading.includes('\n') && !TIME_IN_SENTENCE.test(sentence) && !CELL_BOUNDARY.test(heading)
  return isHeading ? cleanName(heading) : ''
}
