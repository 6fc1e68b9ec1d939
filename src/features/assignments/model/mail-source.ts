/** A line of a class list, with its number in the file. */
export interface SourceLine {
  /** Counts from 1. */
  readonly line: number
  readonly text: string
}

/** Matches the headers that only a mail's source has (RFC 2045). */
const MIME_HEADER = /^(?:MIME-Version|Content-Transfer-Encoding):/im

/** Matches the position before each message of an mbox file (RFC 4155). The sender and the date may be missing. */
const MBOX_SEPARATOR = /^(?=From (?:$|\S+ +(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) ))/m

/** Returns whether a text is an `.eml` or `.mbox` file, in which names and links are encoded. */
export function isMailSource(text: string): boolean {
  return MIME_HEADER.test(text)
}

/**
 * Returns the lines that a mail program would show: for each message, its sender, its text and the names of its
 * attachments. They all have the number of the message's first line. Returns null if a message cannot be parsed.
 */
export async function decodeMailSource(source: string): Promise<readonly SourceLine[] | null> {
  const { default: parser } = await import('postal-mime')
  const messages: (readonly SourceLine[])[] = []
  let next = 1
  for (const message of source.split(MBOX_SEPARATOR)) {
    const line = next
    next += message.split('\n').length - 1
    const mail = await parser.parse(message.trimStart()).catch(() => null)
    if (mail?.from === undefined || hasFurtherSource(message)) return null
    const { from, text, html, attachments } = mail
    const sender = `From: ${from.name} ${from.address ?? ''}`
    // A link whose label is not its address may be missing from the plain text.
    const body = text === undefined || (!text.includes('#') && html?.includes('#v=') === true) ? html : text
    const shown = [sender, body ?? '', ...attachments.map(({ filename }) => filename ?? '')].join('\n')
    messages.push(shown.split(/\r?\n/).map((one) => ({ line, text: one })))
  }
  return messages.flat()
}

/** Returns whether `.eml` files were joined into one. A parser would take the later ones for the end of the first. */
function hasFurtherSource(message: string): boolean {
  const headers = message.split(/\n\r?\n/).filter((block) => /^From:/m.test(block) && MIME_HEADER.test(block))
  return headers.length > 1 + (message.match(/^Content-Type: *message\/rfc822/gim)?.length ?? 0)
}
