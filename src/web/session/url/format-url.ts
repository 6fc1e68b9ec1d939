import { formatHashParams } from '../../../base/hash-params.ts'
import type { Lang } from '../../../base/lang.ts'
import { toBase64url, fromBinaryString } from '../../../base/bytes.ts'
import { encodeRecording } from '../../../model/recording/recording-link.ts'
import type { StoryUrlRef } from '../../../story/story-ref.ts'
import { type Pos, formatPos } from '../../../model/position.ts'
import {
  formatLinkFingerprint,
  type ShareLinkFingerprint,
} from '../../../model/recording/link-fingerprint.ts'
import {
  type ClusterConfig,
  getDisabledSafetyRules,
  defaultAppClusterConfig,
} from '../../../model/recording/config.ts'
import type { EtcdRelease, ReleaseName } from '../../../model/releases/releases.ts'
import { type Recording, ETCDSCOPE_VERSION } from '../../../model/recording/recording.ts'
import type { PlaybackSpeed } from '../../../playback/playhead.ts'
import {
  type EmbedSettings,
  type AppState,
  type AppSelection,
  type ThemeSetting,
  DEFAULT_PANEL,
  type PanelId,
} from '../store/app-state.ts'
import { DEFAULT_RECORDING, createPlaygroundRecording } from '../../../model/recording/default-recordings.ts'
import { formatMemberList, changedSettings, applyClusterSetting } from '../../../model/recording/settings.ts'
import type { ViewName } from '../../../model/view.ts'

/** Everything that the URL hash can express. A field is null or empty when its key is absent. */
export interface UrlHashParams {
  /** The name of a page that has no keys of its own. */
  readonly page: string | null
  /** The keys that belong to a feature's page (see `PageSpec.keys`), as text. */
  readonly pageKeys: Readonly<Record<string, string | undefined>>
  readonly recording: Recording | null
  /** Id of a guide scene, as in `scene=figure-8`. Lessons work the same way: `lesson=votes&step=3`. */
  readonly scene: string | null
  /**
   * Playlist that contains `scene`: a playlist page's name or comma-separated story names. Without `scene`, its first
   * story opens.
   */
  readonly playlist: string | null
  readonly lesson: string | null
  /** Id of an exercise. With a recording, the link is a user's attempt at it. */
  readonly exercise: string | null
  /** A user-written story page, encoded by `compressTextForUrl`. */
  readonly story: string | null
  /** One-based story step. */
  readonly step: number | null
  /** One-based option of the story's slider. */
  readonly option: number | null
  /** The student who submitted an attempt. */
  readonly author: string | null
  /** Whether to start the tour. */
  readonly tour: boolean
  /** The demo to play. It has a cluster of its own. */
  readonly demo: string | null
  readonly release: EtcdRelease | null
  readonly seed: number | null
  /** The number of members, or their names. */
  readonly members: string | null
  /** The `set.key=value` pairs, in URL order. */
  readonly settings: readonly (readonly [key: string, value: string])[]
  /** Whether the new run begins with the playground's sample writes. */
  readonly history: boolean
  readonly at: Pos | null
  /** With `inside` or a close-up, the selection names the member whose storage is shown. */
  readonly view: ViewName | null
  /** Whether the Logs view uses the Raft paper's notation. */
  readonly notation: boolean
  readonly panel: PanelId | null
  /** The selection. An entry's term is 0 if the URL omits it, meaning whichever term the member has at that index. */
  readonly selection: AppSelection | null
  readonly speed: PlaybackSpeed | null
  readonly play: boolean | null
  readonly lang: Lang | null
  readonly theme: ThemeSetting | null
  readonly motion: 'full' | 'reduced' | null
  readonly embed: EmbedSettings | null
  readonly present: boolean
  /** The etcdscope version that wrote the URL, and the fingerprint of the linked moment in that version. */
  readonly engine: string | null
  readonly expect: ShareLinkFingerprint | null
  /** Origins that may make any API call through `postMessage`. */
  readonly allow: readonly string[]
}

export const EMPTY_URL_HASH_PARAMS: UrlHashParams = {
  page: null,
  pageKeys: {},
  author: null,
  tour: false,
  demo: null,
  recording: null,
  scene: null,
  playlist: null,
  lesson: null,
  exercise: null,
  story: null,
  step: null,
  option: null,
  release: null,
  seed: null,
  members: null,
  settings: [],
  history: false,
  at: null,
  view: null,
  notation: false,
  panel: null,
  selection: null,
  speed: null,
  play: null,
  lang: null,
  theme: null,
  motion: null,
  embed: null,
  present: false,
  engine: null,
  expect: null,
  allow: [],
}

/** Serializes the state to a URL hash, without the leading `#`. */
export function formatUrlHash(state: UrlHashParams): string {
  const params = new URLSearchParams({ v: '1' })
  const add = (key: string, value: string | number | null): void => {
    if (value !== null) params.append(key, String(value))
  }
  add('page', state.page)
  for (const [key, value] of Object.entries(state.pageKeys)) add(key, value ?? null)
  add('playlist', state.playlist)
  add('scene', state.scene)
  add('lesson', state.lesson)
  add('exercise', state.exercise)
  add('story', state.story)
  add('step', state.step)
  add('option', state.option)
  add('by', state.author)
  if (state.tour) add('tour', 1)
  add('demo', state.demo)
  add('release', state.release)
  add('seed', state.seed)
  add('members', state.members)
  for (const [key, value] of state.settings) add(`set.${key}`, value)
  if (state.history) add('history', 1)
  add('t', state.at === null ? null : formatPos(state.at))
  add('view', state.view)
  if (state.notation) add('notation', 1)
  add('panel', state.panel)
  add('select', state.selection === null ? null : formatSelectionParam(state.selection))
  add('speed', state.speed)
  add('play', state.play === null ? null : Number(state.play))
  add('lang', state.lang)
  add('theme', state.theme)
  add('motion', state.motion)
  if (state.embed !== null) {
    add('embed', ['stage', ...state.embed.parts].join('+'))
    if (state.embed.controls !== 'full') add('controls', state.embed.controls)
    if (state.embed.clip !== undefined) add('until', state.embed.clip.last + 1)
    add('playground', state.embed.playground ?? null)
    if (state.embed.lock !== null) add('lock', state.embed.lock === 'all' ? 1 : state.embed.lock)
  }
  if (state.present) add('present', 1)
  if (state.allow.length > 0) add('allow', state.allow.join(','))
  add('engine', state.engine)
  add('expect', state.expect === null ? null : formatLinkFingerprint(state.expect))
  // Informational: disabled rules are not readable in the encoded recording.
  const off = state.recording === null ? [] : getDisabledSafetyRules(state.recording.config)
  if (off.length > 0) add('off', off.join(','))
  // The recording is long, so it goes after the human-readable keys.
  add('r', state.recording === null ? null : encodeRecording(state.recording))
  return formatHashParams(params)
}

/**
 * Returns the URL hash of a story at a zero-based step, such as `scene=figure-8&step=2`. Omits the first step and
 * includes any playlist, and the slider's option if the user has chosen one.
 */
export function formatStoryUrlHash(
  { kind, id, list }: StoryUrlRef,
  step = 0,
  sliderIndex: number | null = null,
): string {
  return formatHashParams({
    ...(list !== undefined && { playlist: list }),
    [kind]: id,
    ...(step > 0 && Number.isFinite(step) && { step: String(step + 1) }),
    ...(sliderIndex !== null && { option: String(sliderIndex + 1) }),
  })
}

export function formatSelectionParam(selection: AppSelection): string {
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
      return `entry:${selection.member}:${selection.index}`
    case 'file':
      return `file:${selection.member}:${selection.path}${selection.offset === null ? '' : `@${selection.offset}`}`
    case 'event':
      return `event:${selection.id}`
    case 'key':
      return `key:${toBase64url(fromBinaryString(selection.key))}`
  }
}

/** Returns the URL keys for the view and the selection. Inside, a selection that does not name the opened member gives way to it. */
export function viewToUrlFields({
  stage: { kind, member },
  showsNotation,
  selection,
}: AppState['view']): Pick<UrlHashParams, 'view' | 'notation' | 'selection'> {
  const notation = showsNotation && kind === 'logs'
  if (member === null) return { view: kind === 'cluster' ? null : kind, notation, selection }
  const namesMember = selection !== null && 'member' in selection && selection.member === member
  return {
    view: kind,
    notation,
    selection: namesMember ? selection : { kind: 'member', member },
  }
}

/**
 * Returns the URL hash that opens one exact moment, paused. `task` is the assignment that the run attempts, and
 * `expect` the moment's fingerprint, if known.
 */
export function formatMomentUrlHash(
  { view, route }: Pick<AppState, 'view' | 'route'>,
  recording: Recording,
  at: Pos,
  task: StoryUrlRef | null = null,
  expect: ShareLinkFingerprint | null = null,
): string {
  const { panel, embed, present, isDetailsOpen } = view
  return formatUrlHash({
    ...EMPTY_URL_HASH_PARAMS,
    ...(task !== null && { [task.kind]: task.id }),
    recording,
    at,
    panel: (route.page === 'playground' && embed === null ? isDetailsOpen : panel !== DEFAULT_PANEL)
      ? panel
      : null,
    ...viewToUrlFields(view),
    embed,
    present,
    play: false,
    ...(expect === null ? {} : { engine: ETCDSCOPE_VERSION, expect }),
  })
}

/** Returns the config to which a URL's `set.*` keys apply. */
export function createUrlConfig(members: string | null, release: ReleaseName): ClusterConfig {
  const config = defaultAppClusterConfig(5, release)
  const named = applyClusterSetting(config, 'members', members ?? '5')
  return named.ok ? named.value : config
}

/** Returns the shortest URL keys for a run. Without actions it needs no recording: its seed and settings are enough. */
export function runToUrlFields(recording: Recording): Partial<UrlHashParams> {
  const { seed, config, inputs, typed } = recording
  const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other)
  if (typed !== undefined) return { recording }
  if (
    seed === DEFAULT_RECORDING.seed &&
    isSame(config, DEFAULT_RECORDING.config) &&
    isSame(inputs, DEFAULT_RECORDING.inputs)
  )
    return {}
  const members = config.logs === undefined ? formatMemberList(config) : String(config.initialCluster.length)
  const history = inputs.length > 0
  if (history && !isSame(inputs, createPlaygroundRecording(seed, config).inputs)) return { recording }
  let rebuilt = createUrlConfig(members, config.release)
  const settings = changedSettings(config, rebuilt)
  for (const [key, text] of settings) {
    const next = applyClusterSetting(rebuilt, key, text)
    if (next.ok) rebuilt = next.value
  }
  return isSame(config, rebuilt)
    ? { release: config.release, seed, members, settings, history }
    : { recording }
}
