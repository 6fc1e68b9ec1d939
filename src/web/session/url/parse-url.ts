import { getOwn } from '../../../base/get-own.ts'
import { unescapeHash } from '../../../base/hash-params.ts'
import { shorten } from '../../../base/text.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import { LINK_BASE_PREFIX } from '../../../embed/protocol.ts'
import { type LinkParam, migrateLinkParams } from '../../../migrations/link.ts'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import {
  DEFAULT_RECORDING,
  PLAYGROUND_START_POS,
  createPlaygroundRecording,
} from '../../../model/recording/default-recordings.ts'
import { createView, type ViewName } from '../../../model/view.ts'
import type { Name } from '../../../model/name.ts'
import type { Pos } from '../../../model/position.ts'
import { DEFAULT_RELEASE } from '../../../model/releases/releases.ts'
import { parseClusterConfig } from '../../../model/recording/recording-parse.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { UrlError, UserError } from '../../../model/errors/user-error.ts'
import { applyClusterSetting, validateClusterConfig } from '../../../model/recording/settings.ts'
import type { EmbedSettings, UiViewState } from '../store/app-state.ts'
import { createUrlConfig } from './format-url.ts'
import { EMBEDDED_PLAYGROUNDS } from '../../../story/guide/embedded-playgrounds.ts'
import { storyRefFromUrlHash, listPages, parseRoute } from '../pages/pages.ts'
import { EMPTY_URL_HASH_PARAMS, listSettingKeys, URL_ROWS, type UrlHashParams } from './url-keys.ts'

export interface ParsedUrlHash {
  readonly state: UrlHashParams
  /** User-facing errors, one for each unknown key and invalid value. */
  readonly errors: readonly UserError[]
}

/** Enough for the largest recording that a link can hold, even if it cannot be compressed. */
export const MAX_HASH_LENGTH = 2_000_000
const MAX_PARAMETERS = 200

/**
 * Parses a URL hash, with or without `#`. Unknown keys and invalid values yield errors; the other keys
 * still apply. If the hash is too long, none does.
 */
export function parseUrlHash(hash: string): ParsedUrlHash {
  const parts = unescapeHash(hash.replace(/^#/, '')).split('&', MAX_PARAMETERS + 1)
  if (hash.length > MAX_HASH_LENGTH || parts.length > MAX_PARAMETERS)
    return { state: EMPTY_URL_HASH_PARAMS, errors: [{ why: 'long-url' }] }
  let state = EMPTY_URL_HASH_PARAMS
  const errors: UserError[] = []
  const params: LinkParam[] = []
  for (const part of parts) {
    if (part === '') continue
    const equals = part.indexOf('=')
    const key = decode(equals < 0 ? part : part.slice(0, equals))
    const value = decode(equals < 0 ? '' : part.slice(equals + 1))
    if (key === null || value === null) errors.push({ why: 'bad-escape', part: part.slice(0, 40) })
    else params.push([key, value])
  }
  let recordings = 0
  const current = migrateLinkParams(params)
  for (const [key, value] of current) {
    const parse = findParser(key, state)
    if (parse === null) {
      errors.push({ why: 'unknown-url-key', key: shorten(key, MAX_QUOTED_LENGTH) })
      continue
    }
    // A recording can inflate a thousandfold, so a link may have only one.
    const parsed: ReturnType<KeyParser> =
      key === 'r' && ++recordings > 1 ? err({ is: 'broken-link' }) : parseWithoutPunctuation(parse, value)
    if (parsed.ok) state = { ...state, ...parsed.value }
    else errors.push(invalidUrlValue(key, value, parsed.error))
    // A typo in the parts must not turn a locked embed into the full page.
    if (key === 'embed' && state.embed === null) state = { ...state, embed: ['narration'] }
  }
  const has = (name: string): boolean => current.some(([key]) => key === name)
  return { state, errors: has('inputs') && !has('r') ? [{ why: 'cut-url' }] : errors }
}

/** A link in a sentence may take that sentence's punctuation along. It is dropped if the value is invalid with it. */
function parseWithoutPunctuation(parse: KeyParser, value: string): ReturnType<KeyParser> {
  const parsed = parse(value)
  const bare = value.replace(/[^\w-]{1,3}$/, '')
  const retried = parsed.ok || bare === value ? parsed : parse(bare)
  return retried.ok ? retried : parsed
}

/** Returns the fields that one key's value sets. */
type KeyParser = (text: string) => Result<Partial<UrlHashParams>, UrlError>

/** The keys that only inform. The recording determines which rules are `off`, and how many `inputs` there are. */
const INFO_KEYS: Readonly<Record<string, KeyParser>> = {
  v: (text) => (text === '1' ? ok({}) : err({ is: 'other-version' })),
  inputs: () => ok({}),
  off: () => ok({}),
}

/** Every key of the URL hash, except for `set.*` and the keys of features' pages. */
export const URL_KEY_NAMES = [...Object.keys(INFO_KEYS), ...URL_ROWS.map(([, { name }]) => name)]

/** Returns the parser of a key, or null if it is unknown. `before` has the keys that precede it. */
function findParser(key: string, before: UrlHashParams): KeyParser | null {
  const [field, row] = URL_ROWS.find(([, { name }]) => name === key) ?? []
  if (field !== undefined && row !== undefined)
    return (text) => {
      const parsed = row.codec.parse(text)
      return parsed.ok ? ok({ [field]: parsed.value }) : parsed
    }
  if (key.startsWith('set.')) return (text) => ok({ settings: [...before.settings, [key.slice(4), text]] })
  const validate = listPages().find(({ keys = {} }) => Object.hasOwn(keys, key))?.keys?.[key]
  if (validate === undefined) return getOwn(INFO_KEYS, key) ?? null
  return (text) => {
    const checked = validate(text)
    return checked.ok ? ok({ pageKeys: { ...before.pageKeys, [key]: text } }) : checked
  }
}

/** Returns the figure that a URL describes, or null for the full app. Only a story has a clip, and it is never a playground. */
export function embedFromUrl(url: UrlHashParams): EmbedSettings | null {
  const { embed: parts, controls, lock, until, playground } = url
  if (parts === null) return null
  const first = (url.step ?? 1) - 1
  const hasStory = storyRefFromUrlHash(url) !== null
  return {
    parts,
    controls,
    lock,
    ...(hasStory && until !== null && { clip: { first, last: Math.max(first, until - 1) } }),
    ...(url.story !== null && readLinkBase()),
    ...(!hasStory && playground !== null && { playground }),
  }
}

/** Any site can name a window that it opens, but a frame is in the page that vouches for it. */
function readLinkBase(): Pick<EmbedSettings, 'linkBase'> {
  const isVouched =
    typeof window !== 'undefined' && window.top !== window && window.name.startsWith(LINK_BASE_PREFIX)
  return isVouched ? { linkBase: window.name.slice(LINK_BASE_PREFIX.length) } : {}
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
  const playground = embedFromUrl(state)?.playground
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

/** Returns the view. A close-up opens the selected member instead of selecting it, so that its menu stays closed. */
export function stageFromUrl(kind: ViewName, url: UrlHashParams) {
  const { selection } = url
  const stage = createView(kind, findOpenedMember(url) ?? undefined)
  const isOpened = stage.member !== null && url.member === null && selection?.kind === 'member'
  return { stage, selection: isOpened ? null : selection }
}

/** Returns the member that a URL's close-up opens, or null for the default one. */
export function findOpenedMember({ member, selection }: UrlHashParams): Name | null {
  return member ?? (selection !== null && 'member' in selection ? selection.member : null)
}

/** Returns the view settings that a URL has keys for. */
export function viewStateFromUrlHash(url: UrlHashParams): Partial<UiViewState> {
  return Object.fromEntries(
    listSettingKeys().flatMap(([key, field]) => (url[key] === null ? [] : [[field, url[key]]])),
  )
}

function decode(text: string): string | null {
  try {
    return decodeURIComponent(text)
  } catch {
    return null
  }
}
