/** Recognizes students' names and headings in a teacher's text, whichever language the page is in. */

/** Matches a date or a time of day, as chat programs and forms write them. */
const TIMESTAMP =
  /(?<!\d)(?:\d{4}[./年-]\d\d?[./月-]\d\d?日?|\d\d?[./-]\d\d?[./-](?:\d\d){1,2})(?!\d)|(?:(?:today|yesterday) at |[上下]午)?\d{1,2}:\d\d(?::\d\d)?(?:\s?[ap]m\b)?(?: (?:GMT|UTC)\S{0,6})?/gi
/** Matches the words that show a text to be about the homework. */
const PROSE =
  /\b(?:my (?:link|run|work|attempt)|mine|here|links?|solutions?|homework|submissions?|assignment|answer|thanks|thank you)\b|我的|这是|老师|谢谢|作业|链接|答案|提交/i
const MAIL_SENDER = /^[> ]*(?:From|发件人)[:：](.*)/
const NAME_HEADING =
  /^(?:(?:student|full|first|last|given|family|your) )?(?:name|surname)$|^(?:student|who|姓名|名字|学生|学生姓名)$/i
const LINK_HEADING =
  /^(?:(?:your|submission|solution|homework|assignment|etcdscope) )*(?:link|url|submission)s?$|^(?:作业|提交)?链接$/i
/** Matches the value of a form's name field, as in `Name: Ada, link:`. */
const NAME_FIELD =
  /(?:\bname|姓名) ?[:：](.{1,80}?)(?:[ ,;，；](?:[^ ,;，；]*[:：]|(?:link|url|(?:作业)?链接)$)|$)/i
const TITLE =
  /\b(?:homework|hw\d*|assignments?|exercises?|submissions|solutions|links|week|lab|due|class|course|raft|etcd)\b|作业|实验|练习|名单|第.{1,4}[周次]/i
/** Matches the words that note a student's missing work. */
const ABSENCE = /\b(?:no|not|missing|late|sick|absent)\b|[未没缺补]/i
/** Matches a time that is part of a sentence. */
const TIME_IN_SENTENCE = /(?<!(?:today|yesterday|\d,?) )\b(?:at|by|until|before|after|around|due) \d/i
/** Matches a mail's header field or greeting. */
const MAIL_TEXT =
  /^[> ]*(?:(?:Date|Sent|To|Cc|Subject|日期|发送时间|收件人|抄送|主题)[:：]|(?:Hi|Hello|Dear|Thanks)\b)/
/** Matches the heading of an assignment's solution. */
export const SOLUTION_HEADING =
  /^(?:(?:the|a|my|model|sample|reference) )*(?:solution|answer)s?\b|^(?:参考|标准)?(?:解答|答案|解法|题解)/i
/** Longer text has no name at its far end. */
const MAX_LABEL_LENGTH = 300

const SEPARATORS = ' ,;:|*>–—-，；：。、“”'

/** Returns a label without times, addresses and remarks. Of a chat message, returns the speaker. */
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
  return hasTimestamp(text)
    ? first
    : parts.filter((part) => part !== '' && !isProse(part)).join(': ') || first
}

/** Returns a label without its list marker and the punctuation around it. */
export function tidyLabel(text: string): string {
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

/** Returns whether a text is a remark, such as "here is my solution", and so must not replace the name in a link. */
export function isProse(text: string): boolean {
  return PROSE.test(text)
}

/** Returns whether a text could be nothing but a name. */
export function looksLikeName(text: string): boolean {
  return /^[\p{L}\p{M} .'’·-]{1,60}$/u.test(text) && !isProse(text)
}

/** Returns whether a line is known to be a title. Any other line may be a student's. */
export function isTitle(text: string): boolean {
  const start = text.slice(0, MAX_LABEL_LENGTH)
  return TITLE.test(start) && !ABSENCE.test(start)
}

/** Returns whether a line of a mailed list is a header field, a greeting or a title, rather than a student. */
export function isMailText(line: string): boolean {
  return MAIL_TEXT.test(line) || isTitle(line)
}

export function isLinkHeading(label: string): boolean {
  return LINK_HEADING.test(label)
}

/** Returns whether a spreadsheet's cell can be part of a name, unlike a number or a timestamp. */
export function isNameCell(cell: string): boolean {
  const name = cleanName(cell)
  return /\p{L}/u.test(name) && !isProse(name)
}

function hasTimestamp(text: string): boolean {
  return text.slice(0, MAX_LABEL_LENGTH).search(TIMESTAMP) >= 0
}

/** Returns whether a line is a chat message with its time and speaker, such as `[10:32] Ada: hi`. */
export function isChatLine(text: string): boolean {
  return hasTimestamp(text) && /^\W*\d.*\D[:：]/.test(text.slice(0, MAX_LABEL_LENGTH))
}

/** Returns the name in a chat message's heading, such as `Ada 10:32`. Null for any other line. */
export function parseChatHeading(line: string): string | null {
  const isHeading =
    hasTimestamp(line) && !/\D[:：]/.test(line) && !TIME_IN_SENTENCE.test(line) && !isTitle(line)
  return isHeading ? cleanName(line) || null : null
}

/** Returns the name in a mail's `From:` line, or else its address. Null for any other line. */
export function parseMailSender(line: string): string | null {
  const [, sender] = MAIL_SENDER.exec(line) ?? []
  return sender === undefined ? null : cleanName(sender) || sender.trim()
}

/** Returns the columns that a header row labels as names, or null if the row is not a header. */
export function findNameColumns(cells: readonly string[]): readonly number[] | null {
  const headings = cells.map((cell) => cleanName(cell.replaceAll('_', ' ')))
  const columns = headings.flatMap((heading, i) => (NAME_HEADING.test(heading) ? [i] : []))
  const isHeader = columns.length > 0 || headings.some(isLinkHeading)
  return isHeader && headings.filter((heading) => heading !== '').length > 1 ? columns : null
}
