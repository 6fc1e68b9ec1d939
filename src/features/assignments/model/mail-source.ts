import { decodeText } from '../../../base/decode-text.ts'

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

/** How deep mail may be attached to other mail. */
const MAX_FORWARDS = 10

/** Returns whether a text is an `.eml` or `.mbox` file, in which names and links are encoded. */
export function isMailSource(text: string): boolean {
  return MIME_HEADER.test(text)
}

/**
 * Returns the lines that a mail program would show, which all have the number of their message's first line. Returns null
 * if a message cannot be parsed.
 */
export async function decodeMailSource(source: string): Promise<readonly SourceLine[] | null> {
  const messages: (readonly SourceLine[])[] = []
  let next = 1
  for (const message of source.split(MBOX_SEPARATOR)) {
    const line = next
    next += message.split('\n').length - 1
    const shown = hasFurtherSource(message)
      ? null
      : await decodeMessage(message.trimStart()).catch(() => null)
    if (shown === null) return null
    messages.push(shown.split(/\r?\n/).map((text) => ({ line, text })))
  }
  return messages.flat()
}

/** Returns a message's sender, its text, and its attachments: mail and text files whole, and others by name. Throws if it is not mail. */
async function decodeMessage(source: string | ArrayBuffer | Uint8Array, depth = 0): Promise<string> {
  const { default: parser } = await import('postal-mime')
  const { from, text, html = '', attachments } = await parser.parse(source)
  if (from === undefined || depth > MAX_FORWARDS) throw new Error('not a mail')
  // A link whose label is not its address may be missing from the plain text.
  const isPlain = text !== undefined && (text.includes('#v=') || !html.includes('#v='))
  const parts = [`From: ${from.name} ${from.address ?? ''}`, isPlain ? text : htmlToLines(html)]
  for (const { filename, mimeType, content } of attachments) {
    parts.push(filename ?? '')
    if (mimeType === 'message/rfc822') parts.push(await decodeMessage(content, depth + 1))
    else if (mimeType.startsWith('text/') && typeof content !== 'string')
      parts.push(decodeText(new Uint8Array(content)) ?? '')
  }
  return parts.join('\n')
}

/** Replaces each anchor with its address, because its text may be shortened, and every other tag with a line break. */
function htmlToLines(html: string): string {
  return html
    .split(/<\/a>/i)
    .map((part) => part.replace(/<a\s[^<>]{0,1000}?href="([^"]*)"[^]*/i, '\n$1\n'))
    .join('')
    .replaceAll(/<[^<>]*>/g, '\n')
}

/** Returns whether `.eml` files were joined into one. A parser would take the later ones for the end of the first. */
function hasFurtherSource(message: string): boolean {
  const headers = message.split(/\n\r?\n/).filter((block) => /^From:/m.test(block) && MIME_HEADER.test(block))
  return headers.length > 1 + (message.match(/^Content-Type: *message\/rfc822/gim)?.length ?? 0)
}
