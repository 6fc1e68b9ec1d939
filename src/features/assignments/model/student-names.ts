/** Tells students' names from the other text of a class list. */

/** Matches a date or a time of day, as chat programs and forms write them. */
const TIMESTAMP =
  /\d{1,4}[./年-]\d{1,2}[./月-]\d{1,4}日?|(?:(?:today|yesterday) at |[上下]午)?\d{1,2}:\d\d(?::\d\d)?(?:\s?[ap]m\b)?(?: (?:GMT|UTC)\S{0,6})?/gi
/** Matches the words that show a text to be about the homework. */
const PROSE =
  /\b(?:my (?:link|run|work|attempt)|mine|here|links?|solutions?|homework|submissions?|assignment|answer|thanks|thank you)\b|我的|这是|老师|谢谢|作业|链接|答案|提交/i
const MAIL_SENDER = /^[> ]*(?:From|发件人)[:：](.*)/
const NAME_HEADING =
  /^(?:(?:student|full|first|last|given|family|your) )?(?:name|surname)$|^(?:student|who|姓名|名字|学生|学生姓名)$/i
const LINK_HEADING = /\b(?:link|url|submission)s?\b|链接/i
/** Longer text has no name at its far end. */
const MAX_LABEL_LENGTH = 300

const SEPARATORS = ' ,;:|*>–—-，；：。、“”'

/** Returns the speaker of a chat message, or else the text without list markers, times, addresses and punctuation. */
export function cleanName(text: string): string {
  const plain = text
    .slice(0, MAX_LABEL_LENGTH)
    .normalize('NFC')
    .split(/\s+/)
    .filter((word) => !/\w@\w|:\/\//.test(word))
    .join(' ')
    .replaceAll(TIMESTAMP, ' ')
    .replaceAll(/["[\]]|\( *\)|^ ?\d{1,4}[.)、]|(?<!\S)•/g, ' ')
    .replaceAll(/ +/g, ' ')
  const [speaker = ''] = trim(plain).split(/[:：]/)
  return trim(speaker)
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

/** Returns whether a line could be nothing but a name. */
export function looksLikeName(text: string): boolean {
  return /^[\p{L}\p{M} .'’·-]{1,60}$/u.test(cleanName(text)) && !isProse(text) && !/[:：]/.test(text)
}

/** Returns whether a spreadsheet's cell can be part of a name, unlike a number or a timestamp. */
export function isNameCell(cell: string): boolean {
  const name = cleanName(cell)
  return /\p{L}/u.test(name) && !isProse(name)
}

export function hasTimestamp(text: string): boolean {
  return text.slice(0, MAX_LABEL_LENGTH).search(TIMESTAMP) >= 0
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
  const isHeader = columns.length > 0 || headings.some((heading) => LINK_HEADING.test(heading))
  return isHeader && headings.filter((heading) => heading !== '').length > 1 ? columns : null
}
