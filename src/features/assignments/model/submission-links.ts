/** Finds submission links in text from a spreadsheet, a chat or mail. */
import { LinkifyIt } from 'linkify-it'

import { parseHashParams } from '../../../base/hash-params.ts'
import { decodeRecording } from '../../../model/recording/recording-link.ts'

/** A spreadsheet's row, or a line as a single cell. Each of its links is replaced with `PLACEHOLDER`. */
export interface Row {
  /** The indexes of its lines. */
  readonly indexes: readonly number[]
  readonly cells: readonly string[]
  readonly links: readonly string[]
}

/** A noncharacter, which keeps a link's commas from being read as delimiters. */
export const PLACEHOLDER = '\uFFFF'

/** A link, and the range of its line that it takes. */
interface FoundLink {
  readonly link: string
  readonly from: number
  readonly to: number
}

/** The page opens no longer link. */
const MAX_LINK_LENGTH = 2_000_000

const linkify = new LinkifyIt({ fuzzyLink: true, fuzzyEmail: false, maxLength: MAX_LINK_LENGTH })
// A bare hash, such as `#exercise=pre-vote`, is a link too. Neither it nor a file's URL has a host.
for (const prefix of ['#', 'file:/'])
  linkify.add(prefix, {
    validate: (text, pos, { re }) => {
      const path = re.get_path_validator()
      path.lastIndex = pos - 1
      return (path.exec(text)?.[0].length ?? 1) - 1
    },
  })

/** Matches the parameters that can end a link, and the `&` that follows if they do not. */
const LAST_PARAMETER =
  /[#&;](?:(?:r|story|exercise|version|play)=[\w%-]+|expect=[^\s,]{1,80},\d+,\d+(?:,solved)?)(?=(&?))/g

/** Returns a row for each line, which is empty for the rest of a wrapped link. Null if there are too many links. */
export function maskLinks(source: readonly string[], maxLinks: number): readonly Row[] | null {
  const rows: Row[] = []
  let count = 0
  while (rows.length < source.length) {
    const text = separateLinks((source[rows.length] ?? '').replaceAll(/[\uFFFF\uFEFF\u200B]/g, ''))
    const found = findLinks(text)
    count += found.length
    if (count > maxLinks) return null
    const between = [...found, { from: text.length }].map(({ from }, i) =>
      text.slice(found[i - 1]?.to ?? 0, from),
    )
    const last = found.at(-1)
    // A line break can leave a link's punctuation outside of it.
    const tail = between.at(-1)?.trim() ?? ''
    const pieces = last === undefined ? [] : findWrappedPieces(last.link + tail, source, rows.length + 1)
    const rest = pieces.length === 0 ? '' : tail + pieces.join('')
    if (rest !== '') between[found.length] = ''
    const links = found.map((one) => (one === last ? one.link + rest : one.link))
    // The parser drops the character after a closing quote, so a placeholder must not be there.
    rows.push({ indexes: [rows.length], cells: [between.join(` ${PLACEHOLDER} `)], links })
    for (const _ of pieces) rows.push({ indexes: [rows.length], cells: [''], links: [] })
  }
  return rows
}

export function textOf({ cells }: Row): string {
  return cells.join('')
}

/**
 * Puts spaces around the links of a line. A URL may contain commas and Chinese, so only its own parameters show where
 * one ends that touches other text. Also restores the `+` of a position that form decoding has turned into a space.
 */
function separateLinks(line: string): string {
  return line
    .replaceAll(/([#&;]t=[\d.]+s) (?=\d+&)/g, '$1+')
    .replaceAll(LAST_PARAMETER, (found, next) => (next === '&' ? found : `${found} `))
    .replaceAll(/(?<!\/)(?:https?|file):\/\//gi, ' $&')
}

/** Returns the links of a line from `separateLinks` whose hash has parameters. Any other URL is ordinary text. */
function findLinks(line: string): readonly FoundLink[] {
  return (linkify.match(line) ?? []).flatMap(({ raw, index, lastIndex }) => {
    const link = [raw, ...listRedirectTargets(raw)].find((one) => /#\w+(?:=|%3D)/i.test(one))
    return link === undefined ? [] : [{ link, from: index, to: lastIndex }]
  })
}

/** Returns the values of a URL's query, where Outlook's and Gmail's redirects keep the original link. */
function listRedirectTargets(url: string): readonly string[] {
  return [...new URLSearchParams(url.split('?', 2)[1]).values()]
}

/** A mail program wraps no shorter line. */
const MIN_WRAPPED_LENGTH = 50

/**
 * Returns the pieces that complete a link which a mail program has wrapped, one for each line from `next` on. There are
 * none unless they turn a link without a valid recording into one that has it.
 */
function findWrappedPieces(link: string, lines: readonly string[], next: number): readonly string[] {
  const pieces: string[] = []
  do {
    const [, piece] = /^[> ]*([\w%&=!'+,./:;@~-]+)>? *$/.exec(lines[next + pieces.length] ?? '') ?? []
    if (piece === undefined) break
    pieces.push(piece)
  } while ((pieces.at(-1)?.length ?? 0) >= MIN_WRAPPED_LENGTH)
  if (pieces.length === 0 || hasRecording(link)) return []
  // A short last line may be the next word instead.
  return [pieces.slice(0, -1), pieces].find((some) => hasRecording(link + some.join(''))) ?? []
}

function hasRecording(link: string): boolean {
  const recording = parseHashParams(link).get('r')
  return recording !== null && decodeRecording(recording).ok
}
