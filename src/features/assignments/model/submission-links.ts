/** Finds submission links in text from a spreadsheet, a chat or mail. */
import { LinkifyIt } from 'linkify-it'

import { parseHashParams } from '../../../base/hash-params.ts'
import { decodeRecording } from '../../../model/recording/recording-link.ts'

/** A link, and the range of its line that it takes. */
export interface FoundLink {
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

/**
 * Puts spaces around the links of a line. A URL may contain commas and Chinese, so only its own parameters show where
 * one ends that touches other text. Also restores the `+` of a position that form decoding has turned into a space.
 */
export function separateLinks(line: string): string {
  return line
    .replaceAll(/([#&;]t=[\d.]+s) (?=\d+&)/g, '$1+')
    .replaceAll(LAST_PARAMETER, (found, next) => (next === '&' ? found : `${found} `))
    .replaceAll(/(?<!\/)(?:https?|file):\/\//gi, ' $&')
}

/** Returns the links of a line from `separateLinks` whose hash has parameters. Any other URL is ordinary text. */
export function findLinks(line: string): readonly FoundLink[] {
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
export function findWrappedPieces(link: string, lines: readonly string[], next: number): readonly string[] {
  const pieces: string[] = []
  do {
    const [, piece] = /^[> ]*([\w%&=+,.:;-]+)>? *$/.exec(lines[next + pieces.length] ?? '') ?? []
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
