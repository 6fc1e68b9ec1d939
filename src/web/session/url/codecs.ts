/** How the values of URL keys are written and read. */
import { fromBase64url, fromBinaryString, toBase64url, toBinaryString } from '../../../base/bytes.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import type { UrlError } from '../../../model/errors/user-error.ts'
import { MAX_NAME_LENGTH } from '../../../model/input/member-name.ts'
import { MAX_RUN_MICROS, type Pos, formatPos, parsePos } from '../../../model/position.ts'
import { formatMemberList, parseMemberList } from '../../../model/recording/settings.ts'
import type { PlaybackSpeed } from '../../../playback/playhead.ts'
import {
  type AppSelection,
  type EmbedSettings,
  EMBEDDABLE_PANEL_IDS,
  PANEL_IDS,
  type Lock,
  PARTIAL_LOCKS,
} from '../store/app-state.ts'
import {
  fitsPlaylistLimits,
  isOwnStory,
  pageNameToStoryRef,
  PLAYLIST_LIMITS,
} from '../../../story/story-ref.ts'

type UrlParseResult<T> = Result<T, UrlError>

/** `parse` accepts whatever `format` returns, and gives the value back. Both work on text without percent-encoding. */
export interface Codec<T> {
  parse(text: string): UrlParseResult<T>
  format(value: T): string
}

/** Returns the codec of a value that is written as `String` writes it. */
export function plain<T extends string | number>(parse: Codec<T>['parse']): Codec<T> {
  return { parse, format: String }
}

/** Returns a parser for a URL value that must be one of `options`. */
export function oneOf<const T extends string>(options: readonly T[]): (text: string) => UrlParseResult<T> {
  return (text) => {
    const found = options.find((option) => option === text)
    return found === undefined ? err({ is: 'not-one-of', options }) : ok(found)
  }
}

/** Returns a parser for a URL value that must be an integer from `low` to `high`, inclusive. */
export function integerIn(low: number, high: number): (text: string) => UrlParseResult<number> {
  return (text) => {
    const value = /^\d{1,16}$/.test(text) ? Number(text) : Number.NaN
    return value >= low && value <= high ? ok(value) : err({ is: 'not-integer', min: low, max: high })
  }
}

/** Adapts a parser that fails with a message into one that fails with a `UrlError`. */
export function withUrlError<T>(parse: (text: string) => Result<T>): (text: string) => UrlParseResult<T> {
  return (text) => {
    const read = parse(text)
    return read.ok ? read : err({ is: 'message', text: read.error })
  }
}

export const FLAG: Codec<boolean> = {
  parse: (text) => {
    const digit = oneOf(['0', '1'])(text)
    return digit.ok ? ok(digit.value === '1') : digit
  },
  format: (isSet) => (isSet ? '1' : '0'),
}

export const TEXT = plain<string>(ok)

/** The ID of a page. Whether the page exists is checked once the guide has loaded. */
export const NAME = plain<string>((text) =>
  /^[\w-]{1,80}$/.test(text) ? ok(text) : err({ is: 'message', text: 'expected a name, like two-leaders' }),
)

/** One or more `NAME`s or user-written stories, separated by commas. */
export const PLAYLIST = plain<string>((text) => {
  const { ownStories, length } = PLAYLIST_LIMITS
  if (!fitsPlaylistLimits(text))
    return err({
      is: 'message',
      text: `expected at most ${ownStories} stories of your own, and ${length} characters`,
    })
  const parseName = (name: string) =>
    isOwnStory(name) ? ENCODED_STORY.parse(pageNameToStoryRef(name).id) : NAME.parse(name)
  return (
    text
      .split(',')
      .map(parseName)
      .find((name) => !name.ok) ?? ok(text)
  )
})

/** Only the character set is checked. The story is decoded when it is played. */
export const ENCODED_STORY = plain<string>((text) =>
  text === '' || /[^\w-]/.test(text) ? err({ is: 'broken-link' }) : ok(text),
)

const MEMBER_NAME = new RegExp(`^[\\w.-]{1,${MAX_NAME_LENGTH}}$`)

export const MEMBER = plain<string>((text) =>
  MEMBER_NAME.test(text) ? ok(text) : err({ is: 'message', text: 'expected a member, like n2' }),
)

/** A step's quiz answer or what-if, and the caption within it. The URL counts from 1, as in `2` or `2.3`, and the value from 0. */
export const ANSWER: Codec<{ readonly answer: number; readonly part: number }> = {
  parse: (text) => {
    const match = /^([1-9]\d{0,2})(?:\.([1-9]\d{0,2}))?$/.exec(text)
    if (match === null) return err({ is: 'message', text: 'expected a number, like 2 or 2.3' })
    return ok({ answer: Number(match[1]) - 1, part: Number(match[2] ?? 1) - 1 })
  },
  format: ({ answer, part }) => (part === 0 ? `${answer + 1}` : `${answer + 1}.${part + 1}`),
}

/** The number of members, or their names. */
export const MEMBERS = plain<string>((text) => {
  const initialCluster = withUrlError(parseMemberList)(text)
  return initialCluster.ok ? ok(formatMemberList({ initialCluster: initialCluster.value })) : initialCluster
})

export const POSITION: Codec<Pos> = {
  parse: (text) => {
    const pos = withUrlError(parsePos)(text)
    return pos.ok && pos.value.at > MAX_RUN_MICROS ? err({ is: 'too-late' }) : pos
  },
  format: formatPos,
}

export const SPEED = plain<PlaybackSpeed>((text) => {
  if (text === 'auto') return ok(text)
  const value = /^\d{1,4}(\.\d{1,6})?$/.test(text) ? Number(text) : Number.NaN
  return value >= 0.001 && value <= 100 ? ok(value) : err({ is: 'no-speed' })
})

export const VERSION = plain<string>((text) =>
  /^[\w.+-]{1,40}$/.test(text) ? ok(text) : err({ is: 'message', text: 'expected a version, like 1.0.0' }),
)

export const PANEL = plain(oneOf(PANEL_IDS))

const EMBED_PART_NAMES = [...EMBEDDABLE_PANEL_IDS, 'narration', 'timeline'] as const

/** The parts of a figure besides its stage, as in `stage+disk`. */
export const EMBED_PARTS: Codec<EmbedSettings['parts']> = {
  parse: (text) => {
    const [first, ...rest] = text.split(/[+ ]/)
    if (first !== 'stage') return err({ is: 'no-stage' })
    const parts = new Set<EmbedSettings['parts'][number]>()
    for (const name of rest) {
      const known = oneOf(EMBED_PART_NAMES)(name)
      if (!known.ok) return err({ is: 'no-parts', parts: EMBED_PART_NAMES })
      parts.add(known.value)
    }
    return ok([...parts])
  },
  format: (parts) => ['stage', ...parts].join('+'),
}

/** `1` locks everything. */
export const LOCK: Codec<Lock> = {
  parse: (text) => {
    const name = oneOf([...PARTIAL_LOCKS, '1'])(text)
    return name.ok ? ok(name.value === '1' ? 'all' : name.value) : name
  },
  format: (lock) => (lock === 'all' ? '1' : lock),
}

export const ORIGINS: Codec<readonly string[]> = {
  parse: (text) => {
    const origins = text.split(',')
    const bad = origins.find(
      (origin) => !/^https?:\/\/[A-Za-z0-9.[\]:-]+$/.test(origin) || !URL.canParse(origin),
    )
    return bad === undefined ? ok(origins) : err({ is: 'no-origin', origin: bad.slice(0, 40) })
  },
  format: (origins) => origins.join(','),
}

export const SELECTION: Codec<AppSelection> = { parse: parseSelection, format: formatSelection }

function parseSelection(text: string): UrlParseResult<AppSelection> {
  const parts = text.split(':')
  const [kind = '', a = '', b = '', c = ''] = parts
  const name = MEMBER_NAME
  const digits = /^\d{1,15}$/
  if (kind === 'member' && parts.length === 2 && name.test(a)) return ok({ kind: 'member', member: a })
  if (kind === 'member' && parts.length === 3 && name.test(a) && b === 'state')
    return ok({ kind: 'member', member: a, showsState: true })
  if (kind === 'client' && parts.length === 2 && name.test(a)) return ok({ kind: 'client', client: a })
  if (kind === 'link' && parts.length === 3 && name.test(a) && name.test(b)) return ok({ kind: 'link', a, b })
  if (kind === 'msg' && parts.length === 2 && digits.test(a)) return ok({ kind: 'message', id: Number(a) })
  const entry =
    kind === 'entry' && parts.length <= 4 && name.test(a) && digits.test(b) ? parseEntryDetail(c) : null
  if (entry !== null) return ok({ kind: 'entry', member: a, index: Number(b), term: 0, ...entry })
  const bytes = kind === 'key' && parts.length === 2 ? fromBase64url(a) : null
  if (bytes !== null) return ok({ kind: 'key', key: toBinaryString(bytes) })
  const file = /^file:([^:]+):([\w./-]{1,200})(?:@(\d{1,15}))?$/.exec(text)
  if (file !== null && name.test(a)) {
    const [, member = '', path = '', offset] = file
    return ok({ kind: 'file', member, path, offset: offset === undefined ? null : Number(offset) })
  }
  return err({ is: 'no-selection' })
}

type EntrySelection = Extract<AppSelection, { kind: 'entry' }>

/** Parses what may follow an entry's index: its term, `card`, or the revision that was clicked, as in `rev5` and `rev5.1`. */
function parseEntryDetail(text: string): Partial<EntrySelection> | null {
  if (/^\d{0,15}$/.test(text)) return { term: Number(text) }
  if (text === 'card') return { showsCard: true }
  const [, revision, sub] = /^rev(\d{1,15})(?:\.(\d{1,15}))?$/.exec(text) ?? []
  if (revision === undefined) return null
  return { revision: Number(revision), ...(sub !== undefined && { sub: Number(sub) }) }
}

function formatEntryDetail({ revision, sub, showsCard }: EntrySelection): string {
  if (revision === undefined) return showsCard === true ? ':card' : ''
  return `:rev${revision}${sub === undefined ? '' : `.${sub}`}`
}

function formatSelection(selection: AppSelection): string {
  switch (selection.kind) {
    case 'member':
      return `member:${selection.member}${selection.showsState === true ? ':state' : ''}`
    case 'link':
      return `link:${selection.a}:${selection.b}`
    case 'message':
      return `msg:${selection.id}`
    case 'client':
      return `client:${selection.client}`
    case 'entry':
      return `entry:${selection.member}:${selection.index}${formatEntryDetail(selection)}`
    case 'file':
      return `file:${selection.member}:${selection.path}${selection.offset === null ? '' : `@${selection.offset}`}`
    case 'key':
      return `key:${toBase64url(fromBinaryString(selection.key))}`
  }
}
