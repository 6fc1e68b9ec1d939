/** The keys of the URL hash. `docs/url.md` documents each, and `docs/recipes.md` explains how to add one. */
import { LANGS } from '../../../base/lang.ts'
import { MAX_STORY_STEP } from '../../../embed/frame-url.ts'
import { formatLinkFingerprint, parseLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import { decodeRecording, encodeRecording } from '../../../model/recording/recording-link.ts'
import { parseRelease } from '../../../model/releases/releases.ts'
import { PLAYGROUND_VIEWS, VIEW_NAMES } from '../../../model/view.ts'
import type { UiViewState } from '../store/app-state.ts'
import {
  ANSWER,
  type Codec,
  EMBED_PARTS,
  ENCODED_STORY,
  FLAG,
  integerIn,
  LOCK,
  MEMBER,
  MEMBERS,
  NAME,
  oneOf,
  ORIGINS,
  PANEL,
  plain,
  PLAYLIST,
  POSITION,
  SELECTION,
  SPEED,
  TEXT,
  VERSION,
  withUrlError,
} from './codecs.ts'

/**
 * The scope of a setting in the URL. A `display` setting applies on every page. A `screen` setting belongs to a run, so it
 * is set aside along with that run, and a link to a moment includes it.
 */
export type SettingScope = 'display' | 'screen'

export interface UrlKey<T, Default = T | null> {
  /** The key in the URL. */
  readonly name: string
  readonly codec: Codec<T>
  /** The value if the URL lacks the key. It is never written. */
  readonly default: Default
  /** The view setting that has the key's value. Without the key, it has its initial value or the user's preference. */
  readonly sets?: { readonly field: keyof UiViewState; readonly scope: SettingScope }
}

/** Returns a key that `urlHashToDestination` or a page interprets. */
function key<T, const Default = null>(
  name: string,
  codec: Codec<T>,
  absent: Default = null as Default,
): UrlKey<T, Default> {
  return { name, codec, default: absent }
}

/** Returns a key that mirrors a view setting, in both directions. */
function setting<Field extends keyof UiViewState>(
  name: string,
  codec: Codec<NonNullable<UiViewState[NoInfer<Field>]>>,
  field: Field,
  scope: SettingScope,
): UrlKey<NonNullable<UiViewState[Field]>, null> {
  return { name, codec, default: null, sets: { field, scope } }
}

const STEP = plain(integerIn(1, MAX_STORY_STEP))

/** Every key, by the name of its field in `UrlHashParams`, in the order in which a URL has them. */
const URL_KEYS = {
  /** The name of a page that has no keys of its own. */
  page: key('page', NAME),
  /** A playlist page's name, or comma-separated story names. Without `scene`, its first story opens. */
  playlist: key('playlist', PLAYLIST),
  scene: key('scene', NAME),
  lesson: key('lesson', NAME),
  /** With a recording, the link is a user's attempt at the exercise. */
  exercise: key('exercise', NAME),
  /** The version of that exercise. Every attempt has one. */
  exerciseVersion: key('version', plain(integerIn(1, Number.MAX_SAFE_INTEGER))),
  /** A user-written story page, encoded by `compressTextForUrl`. */
  story: key('story', ENCODED_STORY),
  /** One-based. */
  step: key('step', STEP),
  answer: key('answer', ANSWER),
  /** The one-based option of the story's slider. */
  option: key('option', plain(integerIn(1, Number.MAX_SAFE_INTEGER))),
  /** The student who submitted an attempt. */
  author: key('by', TEXT),
  /** Any value other than 0 starts the tour, including an empty one. */
  tour: key('tour', { ...FLAG, parse: (text) => FLAG.parse(text === '0' ? text : '1') }, false),
  demo: key('demo', NAME),

  release: key('release', plain(withUrlError(parseRelease))),
  seed: key('seed', plain(integerIn(0, Number.MAX_SAFE_INTEGER))),
  members: key('members', MEMBERS),
  /** Whether the new run begins with the playground's sample writes. */
  history: key('history', FLAG, false),
  at: key('t', POSITION),
  /** The end of the timeline, if the run has been rewound. */
  playedTo: key('played', POSITION),

  view: key('view', plain(oneOf(VIEW_NAMES))),
  /** The member of a close-up. By default it is the one that the selection names. */
  member: key('member', MEMBER),
  notation: setting('notation', FLAG, 'showsNotation', 'screen'),
  panel: setting('panel', PANEL, 'panel', 'screen'),
  serverLog: setting('server-log', MEMBER, 'serverLog', 'screen'),
  slide: setting('slide', STEP, 'slide', 'screen'),
  /** An entry's term is 0 if the URL omits it, meaning whichever term the member has at that index. */
  selection: setting('select', SELECTION, 'selection', 'screen'),
  speed: key('speed', SPEED),
  play: key('play', FLAG),
  lang: setting('lang', plain(oneOf(LANGS)), 'lang', 'display'),
  theme: setting('theme', plain(oneOf(['light', 'dark', 'auto'])), 'theme', 'display'),
  motion: setting('motion', plain(oneOf(['full', 'reduced'])), 'motion', 'display'),

  /** Makes the page a figure with these parts. The next four keys apply only then: see `embedFromUrl`. */
  embed: key('embed', EMBED_PARTS),
  controls: key('controls', plain(oneOf(['none', 'play', 'full'])), 'full'),
  /** The one-based step at which a clip ends. */
  until: key('until', STEP),
  playground: key('playground', plain(oneOf(PLAYGROUND_VIEWS))),
  lock: key('lock', LOCK),
  present: setting('present', FLAG, 'present', 'display'),
  /** The origins that may make any API call through `postMessage`. */
  allow: key('allow', ORIGINS),

  /** The etcdscope version that wrote the URL, and the fingerprint of the linked moment in that version. */
  engine: key('engine', VERSION),
  expect: key('expect', { parse: withUrlError(parseLinkFingerprint), format: formatLinkFingerprint }),
  /** It is long, so it goes after the keys that a person can read. */
  recording: key('r', { parse: decodeRecording, format: encodeRecording }),
}

export type UrlField = keyof typeof URL_KEYS

type UrlValues = {
  readonly [Field in UrlField]: (typeof URL_KEYS)[Field] extends UrlKey<infer T, infer Default>
    ? T | Default
    : never
}

/** Everything that the URL hash can express. */
export interface UrlHashParams extends UrlValues {
  /** The keys that belong to a feature's page (see `PageSpec.keys`), as text. */
  readonly pageKeys: Readonly<Record<string, string | undefined>>
  /** The `set.key=value` pairs, in URL order. */
  readonly settings: readonly (readonly [key: string, value: string])[]
}

/** The table's rows, for code that treats them all alike. */
export const URL_ROWS = Object.entries(URL_KEYS) as readonly (readonly [UrlField, UrlKey<unknown, unknown>])[]

export const EMPTY_URL_HASH_PARAMS: UrlHashParams = {
  ...(Object.fromEntries(URL_ROWS.map(([field, row]) => [field, row.default])) as UrlValues),
  pageKeys: {},
  settings: [],
}

/** Lists the keys that mirror a view setting, by default of either scope. */
export function listSettingKeys(scope?: SettingScope): readonly (readonly [UrlField, keyof UiViewState])[] {
  return URL_ROWS.flatMap(([field, { sets }]) =>
    sets !== undefined && sets.scope === (scope ?? sets.scope) ? [[field, sets.field] as const] : [],
  )
}

/** Returns the part of a view that URL keys mirror, by default of either scope. */
export function pickUrlSettings(view: Partial<UiViewState>, scope?: SettingScope): Partial<UiViewState> {
  return Object.fromEntries(listSettingKeys(scope).map(([, field]) => [field, view[field]]))
}
