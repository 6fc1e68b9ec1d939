/**
 * Finds submission links in any text. A general link finder cannot tell where one ends, because a link may contain commas
 * and apostrophes, and may touch Chinese text. Its own parameters can.
 */
import { parseHashParams } from '../../../base/hash-params.ts'
import { decodeRecording } from '../../../model/recording/recording-link.ts'
import type { SourceLine } from './mail-source.ts'

/** Stands for a link in a line's text. It is a noncharacter. */
export const PLACEHOLDER = '\uFFFF'

/** A line in which each link is replaced with `PLACEHOLDER`, so that a link's commas are not read as delimiters. */
export interface MaskedLine extends SourceLine {
  readonly links: readonly string[]
}

/** Matches the start of a link's hash, or a recording that has lost that start. */
const LINK_START = /#(?=(?:v|exercise|story)(?:=|%3D))|&(?=r=[\w-]{20})/gi

/** Matches one parameter with the separator before it. The first alternative that fits applies. */
const PARAMETER = new RegExp(
  `[#&](?:amp;){0,9}(?:${[
    // Encoded data.
    /(?:r|story|exercise)=[\w%-]*/,
    // Some programs decode a name, or turn the `+` of a position into a space.
    /(?:by=[^&#\t]{0,1000}|t=[\d.]+s \d+)(?=&(?:amp;){0,9}\w+=)/,
    /[\w.-]{1,64}=[^\s&#]{0,1000}(?=&(?:amp;){0,9}[\w.-]{1,64}=)/,
    // The last value leaves out the punctuation of its sentence. A hash may also be percent-encoded as a whole.
    /[\w.-]{1,64}(?:=|%3D)[\w%+-]*(?:(?:[.:'](?=[\w%])|,(?=\d|solved))[\w%+-]+){0,99}/,
  ]
    .map(({ source }) => source)
    .join('|')})`,
  'iy',
)

/** A mail program wraps no shorter line. */
const MIN_WRAPPED_LENGTH = 50
const MAX_ADDRESS_LENGTH = 2000

/** Masks the links of each line. A link that a mail program has wrapped is joined, in its first line. Null if there are too many. */
export function maskLinks(lines: readonly SourceLine[], maxLinks: number): readonly MaskedLine[] | null {
  const masked: MaskedLine[] = []
  let count = 0
  for (let i = 0; i < lines.length; i++) {
    const { line, text } = lines[i] as SourceLine
    const own = maskLine(text, maxLinks)
    count += own.links.length
    if (count > maxLinks) return null
    const pieces = own.links.length === 0 ? [] : listWrappedPieces(lines, i + 1)
    // A short last line may be the next word instead of the link's end.
    const joined = (pieces.length === 0 || endsInRecording(own) ? [] : [pieces.slice(0, -1), pieces])
      .map((some) => ({ taken: some.length, ...maskLine(text.trimEnd() + some.join(''), maxLinks) }))
      .find((one) => one.links.length === own.links.length && endsInRecording(one))
    masked.push({ line, text: (joined ?? own).text, links: (joined ?? own).links })
    i += joined?.taken ?? 0
  }
  return masked
}

/** Returns a URL without its query, its hash and a final slash. */
export function getAddress(url: string): string {
  return url.replace(/\/?[?#].*|\/$/s, '')
}

/** In a line without links, masks each URL with one of `addresses`. It is a link that was cut off before its parameters. */
export function maskCutLinks(line: MaskedLine, addresses: ReadonlySet<string>): MaskedLine {
  if (line.links.length > 0) return line
  const links: string[] = []
  const text = line.text.replaceAll(/https?:\/\/[\w.:/~%-]{0,2000}[\w/](?:[?#][\w=&%#-]*)?/gi, (url) => {
    if (!addresses.has(getAddress(url))) return url
    links.push(url)
    return PLACEHOLDER
  })
  return { ...line, text, links }
}

function maskLine(written: string, maxLinks: number): Omit<MaskedLine, 'line'> {
  const line = written
    .replaceAll(/[\uFFFF\uFEFF\u200B]/g, '')
    .replaceAll(/https?:\/\/[^\s<>"|,;()]+/gi, unwrapRedirect)
  const links: string[] = []
  let [text, done] = ['', 0]
  for (const { index } of line.matchAll(LINK_START)) {
    if (links.length > maxLinks) break
    if (index < done) continue
    const from = index - measureAddress(line.slice(Math.max(done, index - MAX_ADDRESS_LENGTH), index))
    text += line.slice(done, from) + PLACEHOLDER
    done = findHashEnd(line, index)
    links.push(line.slice(from, done).replace(/([&;]t=[\d.]+s) /, '$1+'))
  }
  return { text: text + line.slice(done), links }
}

function findHashEnd(line: string, start: number): number {
  let end = start
  PARAMETER.lastIndex = start
  while ((end === start || line[end] === '&') && PARAMETER.test(line)) end = PARAMETER.lastIndex
  return end
}

/** Returns the length of the page's address at the end of a text. It is 0 before a bare hash, such as `#exercise=pre-vote`. */
function measureAddress(text: string): number {
  const word = text.split(/[\s<>"]/).at(-1) ?? ''
  const scheme = [...word.matchAll(/https?:\/\/|file:\//gi)].at(-1)
  if (scheme !== undefined) return word.length - scheme.index
  const bare = word.split(/[^\w.:/~%-]/).at(-1) ?? ''
  return bare.includes('/') ? bare.length : 0
}

/** Returns the link in a URL's query, where Outlook's and Gmail's redirects keep it, or else the URL. */
function unwrapRedirect(url: string): string {
  const [, query] = url.split('#', 1).join('').split('?', 2)
  return [...new URLSearchParams(query).values()].find((value) => /#(?:v|exercise|story)=/.test(value)) ?? url
}

/** Returns the lines from `next` on that may continue a link, without their quotation marks. */
function listWrappedPieces(lines: readonly SourceLine[], next: number): readonly string[] {
  const pieces: string[] = []
  for (;;) {
    const piece = (lines[next + pieces.length]?.text ?? '').replace(/^[> ]+/, '').trimEnd()
    if (piece === '' || piece.includes('#')) return pieces
    pieces.push(piece)
    if (piece.length < MIN_WRAPPED_LENGTH || piece.includes(' ')) return pieces
  }
}

function endsInRecording({ links }: Pick<MaskedLine, 'links'>): boolean {
  const recording = parseHashParams(links.at(-1) ?? '').get('r')
  return recording !== null && decodeRecording(recording).ok
}
