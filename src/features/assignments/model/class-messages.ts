/** Splits a class list that comes from a chat or from mail into its messages. */
import { cleanName, MAX_LABEL_LENGTH } from './student-names.ts'
import { PLACEHOLDER, textOf, type Row } from './submission-links.ts'
import { MAIL_SENDER, TIME_IN_SENTENCE, TIMESTAMP } from './teacher-words.ts'

/** Matches the end of a cell, as in a form's rows, which have times too. */
const CELL_BOUNDARY = /[\t;|]|,(?! )/

export interface Message {
  readonly sender: string
  /** Its lines up to the next message. The first one names the sender. */
  readonly rows: Row[]
}

export function findMessages(rows: readonly Row[]): readonly Message[] {
  const messages: Message[] = []
  let isInMail = false
  for (const row of rows) {
    const [head = ''] = textOf(row).slice(0, MAX_LABEL_LENGTH).split(PLACEHOLDER)
    const [, from] = MAIL_SENDER.exec(head) ?? []
    isInMail ||= from !== undefined
    // A mail's text has names beside times too, as above a quotation.
    const speaker = isInMail && !/^\W*\d/.test(head) ? '' : parseSpeaker(head)
    const sender = from === undefined ? speaker : cleanName(from) || from.trim()
    if (sender === '') messages.at(-1)?.rows.push(row)
    else messages.push({ sender, rows: [row] })
  }
  return messages
}

/** Returns the name beside a message's time, as in `[10:32] Ada: hi` or `Ada 10:32`, or '' for any other line. */
function parseSpeaker(text: string): string {
  const [heading = ''] = text
    .replaceAll(TIMESTAMP, (time) => (time.includes(':') ? '\n' : ' '))
    .split(/[:：]/)
  const sentence = text.split(/\D[:：]/, 1).join('')
  return heading.includes('\n') && !TIME_IN_SENTENCE.test(sentence) && !CELL_BOUNDARY.test(heading)
    ? cleanName(heading)
    : ''
}
