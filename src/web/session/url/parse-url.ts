import { fromBase64url, toBinaryString } from '../../../base/bytes.ts'
import { getOwn } from '../../../base/get-own.ts'
import { shorten } from '../../../base/text.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import { MAX_NAME_LENGTH } from '../../../model/input/member-name.ts'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import { parseLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import {
  DEFAULT_RECORDING,
  PLAYGROUND_START_POS,
  createPlaygroundRecording,
} from '../../../model/recording/default-recordings.ts'
import { MAX_RUN_MICROS, type Pos, parsePos } from '../../../model/position.ts'
import { DEFAULT_RELEASE, parseRelease } from '../../../model/releases/releases.ts'
import { decodeRecording } from '../../../model/recording/recording-link.ts'
import { parseClusterConfig } from '../../../model/recording/recording-parse.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { UrlError, UserError } from '../../../model/errors/user-error.ts'
import {
  formatMemberList,
  parseMemberList,
  applyClusterSetting,
  validateClusterConfig,
} from '../../../model/recording/settings.ts'
import {
  type EmbedSettings,
  type UiViewState,
  type AppSelection,
  EMBEDDABLE_PANEL_IDS,
  PANEL_IDS,
} from '../store/app-state.ts'
import { createUrlConfig, EMPTY_URL_HASH_PARAMS, type UrlHashParams } from './format-url.ts'
import { MAX_STORY_STEP } from '../../../embed/frame-url.ts'
import { EMBEDDED_PLAYGROUNDS } from '../../../story/guide/embedded-playgrounds.ts'
import { LANGS } from '../../../base/lang.ts'
import { storyRefFromUrlHash, listPages, parseRoute } from '../pages/pages.ts'
import { PLAYGROUND_VIEWS, type PlaygroundView, VIEW_NAMES } from '../../../model/view.ts'

export interface ParsedUrlHash {
  readonly state: UrlHashParams
  /** Console warnings about unknown keys. */
  readonly warnings: readonly string[]
  /** User-facing errors, one for each invalid value. */
  readonly errors: readonly UserError[]
}

const EMBED_PARTS: readonly EmbedSettings['parts'][number][] = [
  ...EMBEDDABLE_PANEL_IDS,
  'narration',
  'timeline',
]

type Mutable<T> = { -readonly [K in keyof T]: T[K] }
type Draft = Mutable<UrlHashParams> & {
  controls: EmbedSettings['controls'] | null
  lock: EmbedSettings['lock']
  until: number | null
  playground: PlaygroundView | null
}

/** Result of parsing one value from the URL hash. */
type UrlParseResult<T> = Result<T, UrlError>

/** Enough for the largest recording that a link can hold, even if it cannot be compressed. */
export const MAX_HASH_LENGTH = 2_000_000
const MAX_PARAMETERS = 200

/**
 * Parses a URL hash, with or without `#`. Unknown keys yield warnings and invalid values yield errors; the other keys
 * still apply. If the hash is too long, none does.
 */
export function parseUrlHash(hash: string): ParsedUrlHash {
  const parts = hash.replace(/^#/, '').split('&', MAX_PARAMETERS + 1)
  if (hash.length > MAX_HASH_LENGTH || parts.length > MAX_PARAMETERS)
    return { state: EMPTY_URL_HASH_PARAMS, warnings: [], errors: [{ why: 'long-url' }] }
  const draft: Draft = {
    ...EMPTY_URL_HASH_PARAMS,
    settings: [],
    controls: null,
    lock: null,
    until: null,
    playground: null,
  }
  const warnings: string[] = []
  const errors: UserError[] = []
  let recordings = 0
  for (const part of parts) {
    if (part === '') continue
    const equals = part.indexOf('=')
    const key = decode(equals < 0 ? part : part.slice(0, equals))
    const value = decode(equals < 0 ? '' : part.slice(equals + 1))
    if (key === null || value === null) {
      const broken = part.slice(0, 40)
      errors.push({ why: 'bad-escape', part: broken })
      continue
    }
    const read = getOwn(KEY_PARSERS, key) ?? (key.startsWith('set.') ? setting(key.slice(4)) : pageKey(key))
    if (read === null) {
      warnings.push(`"${key.slice(0, 40)}" in the URL is unknown and was ignored.`)
      continue
    }
    // A recording can inflate a thousandfold, so a link may have only one.
    const problem: UrlError | null =
      key === 'r' && ++recordings > 1 ? { is: 'broken-link' } : read(draft, value)
    if (problem === null) continue
    errors.push(invalidUrlValue(key, value, problem))
    // A typo in the parts must not turn a locked embed into the full page.
    if (key === 'embed') draft.embed ??= { parts: ['narration'], controls: 'full', lock: null }
  }
  const { controls, lock, until, playground, ...state } = draft
  if (state.embed !== null) {
    const first = (state.step ?? 1) - 1
    const hasStory = storyRefFromUrlHash(state) !== null
    state.embed = {
      ...state.embed,
      controls: controls ?? 'full',
      lock,
      ...(hasStory && until !== null && { clip: { first, last: Math.max(first, until - 1) } }),
      ...(!hasStory && playground !== null && { playground }),
    }
  }
  return { state, warnings, errors }
}

/** The longest text that an error quotes, including the ellipsis. */
const MAX_QUOTED_LENGTH = 41

/** Builds the error for an invalid value. Its length is bounded, although a parser's message may quote the value. */
export function invalidUrlValue(key: string, value: string, problem: UrlError): UserError {
  const bounded =
    problem.is === 'message'
      ? {
          ...problem,
          text: problem.text.replace(/[^\s"]+/g, (word) => shorten(word, MAX_QUOTED_LENGTH)).slice(0, 600),
        }
      : problem
  return {
    why: 'bad-url',
    key: shorten(key, MAX_QUOTED_LENGTH),
    value: shorten(value, MAX_QUOTED_LENGTH),
    problem: bounded,
  }
}

/**
 * Selects the run that a URL describes. In order of precedence: `r`, then `seed`/`members`/`set.*`, then the default
 * recording.
 */
export function resolveRunFromUrlHash(state: UrlHashParams): {
  readonly recording: Recording
  readonly at: Pos | null
  readonly warnings: readonly string[]
  readonly errors: readonly UserError[]
} {
  const { release, seed, members, settings } = state
  const isCustom = release !== null || seed !== null || members !== null || settings.length > 0
  const warnings: string[] = []
  if (state.recording !== null) {
    if (isCustom)
      warnings.push(
        '"release", "seed", "members" and "set" in the URL were ignored, because its recording takes precedence.',
      )
    return { recording: state.recording, at: state.at, warnings, errors: [] }
  }
  // Embeds and explicit seeds show the first election, and a story loads its own run.
  const isPlayground = state.embed === null && parseRoute(state).page !== 'story'
  const named = findNamedPlayground(state)
  const startsSettled = isPlayground && (!isCustom || state.history || named !== null)
  const playground = state.embed?.playground
  const at = state.at ?? (startsSettled || playground !== undefined ? PLAYGROUND_START_POS : null)
  if (!isCustom) {
    const recording =
      playground === undefined ? DEFAULT_RECORDING : EMBEDDED_PLAYGROUNDS[playground].recording
    return { recording, at, warnings, errors: [] }
  }
  if (named !== null) return { recording: named, at, warnings, errors: [] }
  const { config, rejected } = applyUrlSettings(
    createUrlConfig(members, release ?? DEFAULT_RELEASE),
    settings,
  )
  const recording = { ...createPlaygroundRecording(seed ?? 1, config), ...(!state.history && { inputs: [] }) }
  return { recording, at, warnings, errors: rejected }
}

/** Returns the playground's run with the URL's member names, or null unless they are all that the URL says about the run. */
function findNamedPlayground({ release, seed, members, settings }: UrlHashParams): Recording | null {
  const names = settings.at(-1)?.[1] ?? members ?? ''
  if (release !== null || seed !== null || /^\d*$/.test(names) || settings.some(([key]) => key !== 'members'))
    return null
  const config = applyClusterSetting(DEFAULT_RECORDING.config, 'members', names)
  return config.ok ? createPlaygroundRecording(DEFAULT_RECORDING.seed, config.value) : null
}

/** Applies the `set.*` keys in order, and rejects those with which the cluster could not start. */
function applyUrlSettings(
  base: ClusterConfig,
  settings: UrlHashParams['settings'],
): { readonly config: ClusterConfig; readonly rejected: readonly UserError[] } {
  const applyAll = (
    start: ClusterConfig,
    list: typeof settings,
    check: (config: ClusterConfig) => Result<unknown>,
  ) => {
    let config = start
    const [skipped, rejected]: [(typeof settings)[number][], UserError[]] = [[], []]
    for (const [key, value] of list) {
      const next = applyClusterSetting(config, key, value)
      const checked = next.ok ? check(next.value) : next
      if (!checked.ok) {
        skipped.push([key, value])
        rejected.push(invalidUrlValue(`set.${key}`, value, { is: 'message', text: checked.error }))
      } else if (next.ok) config = next.value
    }
    return { config, skipped, rejected }
  }
  const together = applyAll(base, settings, ok)
  if (checkConfig(together.config).ok) return together
  // A setting can depend on a later one, as `electionMs` does on `heartbeatMs`, so each gets a second try.
  const first = applyAll(base, settings, checkConfig)
  return applyAll(first.config, first.skipped, checkConfig)
}

/** Validates a configuration, in etcd's wording where it has one. */
function checkConfig(config: ClusterConfig): Result<unknown> {
  const problem = validateClusterConfig(config)
  return problem === null ? parseClusterConfig(config) : err(problem)
}

/** Returns the view settings given in the URL. Omitted settings keep the user's preferences. */
export function viewStateFromUrlHash(state: UrlHashParams): Partial<UiViewState> {
  const view: Mutable<Partial<UiViewState>> = {}
  if (state.panel !== null) view.panel = state.panel
  if (state.selection !== null) view.selection = state.selection
  if (state.lang !== null) view.lang = state.lang
  if (state.theme !== null) view.theme = state.theme
  if (state.motion !== null) view.motion = state.motion
  if (state.embed !== null) view.embed = state.embed
  if (state.present) view.present = true
  return view
}

type KeyParser = (draft: Draft, value: string) => UrlError | null

function keyParser<T>(
  parse: (text: string) => UrlParseResult<T>,
  store: (draft: Draft, value: T) => void,
): KeyParser {
  return (draft, text) => {
    const parsed = parse(text)
    if (!parsed.ok) return parsed.error
    store(draft, parsed.value)
    return null
  }
}

const KEY_PARSERS: Readonly<Record<string, KeyParser>> = {
  v: (_draft, value) => (value === '1' ? null : { is: 'other-version' }),
  page: keyParser(parseName, (draft, value) => (draft.page = value)),
  by: keyParser(ok, (draft, value) => (draft.author = value)),
  tour: keyParser(ok, (draft, value) => (draft.tour = value !== '0')),
  demo: keyParser(parseName, (draft, value) => (draft.demo = value)),
  scene: keyParser(parseName, (draft, value) => (draft.scene = value)),
  playlist: keyParser(parseNames, (draft, value) => (draft.playlist = value)),
  lesson: keyParser(parseName, (draft, value) => (draft.lesson = value)),
  exercise: keyParser(parseName, (draft, value) => (draft.exercise = value)),
  story: keyParser(parseStory, (draft, value) => (draft.story = value)),
  step: keyParser(integerIn(1, MAX_STORY_STEP), (draft, value) => (draft.step = value)),
  option: keyParser(integerIn(1, Number.MAX_SAFE_INTEGER), (draft, value) => (draft.option = value)),
  r: keyParser(decodeRecording, (draft, value) => (draft.recording = value)),
  t: keyParser(parsePosInRun, (draft, value) => (draft.at = value)),
  view: keyParser(oneOf(VIEW_NAMES), (draft, value) => (draft.view = value)),
  history: keyParser(oneOf(['0', '1']), (draft, value) => (draft.history = value === '1')),
  notation: keyParser(oneOf(['0', '1']), (draft, value) => (draft.notation = value === '1')),
  panel: keyParser(
    (text) => oneOf(PANEL_IDS)(text === 'log' ? 'server-log' : text),
    (draft, value) => (draft.panel = value),
  ),
  select: keyParser(parseSelectionParam, (draft, value) => (draft.selection = value)),
  release: keyParser(withUrlError(parseRelease), (draft, value) => (draft.release = value)),
  // Informational only: the recording determines which rules are off.
  off: () => null,
  seed: keyParser(integerIn(0, Number.MAX_SAFE_INTEGER), (draft, value) => (draft.seed = value)),
  members: keyParser(
    withUrlError(parseMemberList),
    (draft, initialCluster) => (draft.members = formatMemberList({ initialCluster })),
  ),
  speed: keyParser(parseSpeed, (draft, value) => (draft.speed = value)),
  play: keyParser(oneOf(['0', '1']), (draft, value) => (draft.play = value === '1')),
  lang: keyParser(oneOf(LANGS), (draft, value) => (draft.lang = value)),
  theme: keyParser(oneOf(['light', 'dark', 'auto']), (draft, value) => (draft.theme = value)),
  motion: keyParser(oneOf(['full', 'reduced']), (draft, value) => (draft.motion = value)),
  embed: keyParser(parseEmbed, (draft, value) => (draft.embed = value)),
  controls: keyParser(oneOf(['none', 'play', 'full']), (draft, value) => (draft.controls = value)),
  lock: keyParser(
    oneOf(['act', 'seek', '1']),
    (draft, value) => (draft.lock = value === '1' ? 'all' : value),
  ),
  until: keyParser(integerIn(1, MAX_STORY_STEP), (draft, value) => (draft.until = value)),
  playground: keyParser(oneOf(PLAYGROUND_VIEWS), (draft, value) => (draft.playground = value)),
  present: keyParser(oneOf(['0', '1']), (draft, value) => (draft.present = value === '1')),
  engine: keyParser(parseEngine, (draft, value) => (draft.engine = value)),
  expect: keyParser(withUrlError(parseLinkFingerprint), (draft, value) => (draft.expect = value)),
  allow: keyParser(parseOrigins, (draft, value) => (draft.allow = value)),
}

/** Every key of the URL hash, except for `set.*` and the keys of features' pages. */
export const URL_KEYS = Object.keys(KEY_PARSERS)

function setting(key: string): KeyParser {
  return (draft, value) => {
    draft.settings = [...draft.settings, [key, value]]
    return null
  }
}

/** Returns the parser of a key that a page declares, or null if none does. */
function pageKey(key: string): KeyParser | null {
  const validate = listPages().find(({ keys = {} }) => Object.hasOwn(keys, key))?.keys?.[key]
  if (validate === undefined) return null
  return (draft, value) => {
    const checked = validate(value)
    if (!checked.ok) return checked.error
    draft.pageKeys = { ...draft.pageKeys, [key]: value }
    return null
  }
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

/** Validates the syntax of a guide page id. Whether the page exists is checked once the guide has loaded. */
function parseName(text: string): UrlParseResult<string> {
  return /^[\w-]{1,80}$/.test(text)
    ? ok(text)
    : err({ is: 'message', text: 'expected a name, like two-leaders' })
}

function parseNames(text: string): UrlParseResult<string> {
  return (
    text
      .split(',')
      .map(parseName)
      .find((name) => !name.ok) ?? ok(text)
  )
}

/** Validates only the character set of an encoded story. The story is decoded when it is played. */
function parseStory(text: string): UrlParseResult<string> {
  return text === '' || /[^\w-]/.test(text) ? err({ is: 'broken-link' }) : ok(text)
}

function parsePosInRun(text: string): UrlParseResult<Pos> {
  const pos = withUrlError(parsePos)(text)
  return pos.ok && pos.value.at > MAX_RUN_MICROS ? err({ is: 'too-late' }) : pos
}

function parseSpeed(text: string): UrlParseResult<'auto' | number> {
  if (text === 'auto') return ok(text)
  const value = /^\d{1,4}(\.\d{1,6})?$/.test(text) ? Number(text) : Number.NaN
  return value >= 0.001 && value <= 100 ? ok(value) : err({ is: 'no-speed' })
}

/** Adapts a parser that fails with a message into one that fails with a `UrlError`. */
function withUrlError<T>(parse: (text: string) => Result<T>): (text: string) => UrlParseResult<T> {
  return (text) => {
    const read = parse(text)
    return read.ok ? read : err({ is: 'message', text: read.error })
  }
}

function parseEngine(text: string): UrlParseResult<string> {
  return /^[\w.+-]{1,40}$/.test(text)
    ? ok(text)
    : err({ is: 'message', text: 'expected a version, like 1.0.0' })
}

function parseSelectionParam(text: string): UrlParseResult<AppSelection> {
  const parts = text.split(':')
  const [kind = '', a = '', b = '', c = ''] = parts
  const name = new RegExp(`^[\\w.-]{1,${MAX_NAME_LENGTH}}$`)
  const digits = /^\d{1,15}$/
  if (kind === 'member' && parts.length === 2 && name.test(a)) return ok({ kind: 'member', member: a })
  if (kind === 'member' && parts.length === 3 && name.test(a) && b === 'state')
    return ok({ kind: 'member', member: a, showsState: true })
  if (kind === 'client' && parts.length === 2 && name.test(a)) return ok({ kind: 'client', client: a })
  if (kind === 'link' && parts.length === 3 && name.test(a) && name.test(b)) return ok({ kind: 'link', a, b })
  if (kind === 'msg' && parts.length === 2 && digits.test(a)) return ok({ kind: 'message', id: Number(a) })
  if (kind === 'event' && parts.length === 2 && digits.test(a)) return ok({ kind: 'event', id: Number(a) })
  if (
    kind === 'entry' &&
    parts.length >= 3 &&
    parts.length <= 4 &&
    name.test(a) &&
    digits.test(b) &&
    /^\d{0,15}$/.test(c)
  ) {
    return ok({ kind: 'entry', member: a, index: Number(b), term: Number(c) })
  }
  const bytes = kind === 'key' && parts.length === 2 ? fromBase64url(a) : null
  if (bytes !== null) return ok({ kind: 'key', key: toBinaryString(bytes) })
  const file = /^file:([^:]+):(member\/[A-Za-z0-9./_-]{1,200})(?:@(\d{1,15}))?$/.exec(text)
  if (file !== null && name.test(a)) {
    const [, member = '', path = '', offset] = file
    return ok({ kind: 'file', member, path, offset: offset === undefined ? null : Number(offset) })
  }
  return err({ is: 'no-selection' })
}

function parseEmbed(text: string): UrlParseResult<EmbedSettings> {
  const [first, ...rest] = text.split(/[+ ]/)
  if (first !== 'stage') return err({ is: 'no-stage' })
  const parts: EmbedSettings['parts'][number][] = []
  for (const name of rest) {
    const known = oneOf(EMBED_PARTS)(name === 'log' ? 'server-log' : name)
    if (!known.ok) return err({ is: 'no-parts', parts: EMBED_PARTS })
    if (!parts.includes(known.value)) parts.push(known.value)
  }
  return ok({ parts, controls: 'full', lock: null })
}

function parseOrigins(text: string): UrlParseResult<readonly string[]> {
  const origins = text.split(',')
  const bad = origins.find((origin) => !/^https?:\/\/[A-Za-z0-9.[\]:-]+$/.test(origin) || !isValidUrl(origin))
  return bad === undefined ? ok(origins) : err({ is: 'no-origin', origin: bad.slice(0, 40) })
}

/** Like `URL.canParse`, which Safari 16 lacks. */
function isValidUrl(text: string): boolean {
  try {
    return new URL(text).host !== ''
  } catch {
    return false
  }
}

function decode(text: string): string | null {
  try {
    return decodeURIComponent(text)
  } catch {
    return null
  }
}
