import { formatHashParams } from '../../../base/hash-params.ts'
import { getStoryVersion, type StoryUrlRef } from '../../../story/story-ref.ts'
import { type Pos, posAtEndOfInstant, type SimMicros } from '../../../model/position.ts'
import type { ShareLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import {
  type ClusterConfig,
  getDisabledSafetyRules,
  defaultAppClusterConfig,
} from '../../../model/recording/config.ts'
import type { ReleaseName } from '../../../model/releases/releases.ts'
import { type Recording, ETCDSCOPE_VERSION } from '../../../model/recording/recording.ts'
import { type EmbedSettings, type AppState, DEFAULT_PANEL, type UiViewState } from '../store/app-state.ts'
import { DEFAULT_RECORDING, createPlaygroundRecording } from '../../../model/recording/default-recordings.ts'
import { formatMemberList, changedSettings, applyClusterSetting } from '../../../model/recording/settings.ts'
import {
  EMPTY_URL_HASH_PARAMS,
  listSettingKeys,
  URL_ROWS,
  type SettingScope,
  type UrlField,
  type UrlHashParams,
} from './url-keys.ts'
import type { StoryState } from '../story/story-state.ts'
import { DEFAULT_VIEW_STATE } from '../store/initial-state.ts'

/** Serializes the state to a URL hash, without the leading `#`. */
export function formatUrlHash(state: UrlHashParams): string {
  const params = new URLSearchParams({ v: '1' })
  for (const [field, row] of URL_ROWS) {
    for (const [name, text] of listKeysBefore(field, state)) params.append(name, text)
    if (state[field] !== row.default) params.append(row.name, row.codec.format(state[field]))
  }
  return formatHashParams(params)
}

/** Returns the keys that have no row in the table, at the places where they read best. */
function listKeysBefore(
  field: UrlField,
  { pageKeys, settings, recording }: UrlHashParams,
): readonly (readonly [string, string])[] {
  if (field === 'playlist')
    return Object.entries(pageKeys).flatMap(([name, text]) =>
      text === undefined ? [] : [[name, text] as const],
    )
  // A link that has this key but has lost its end, where the recording is, can say so.
  if (field === 'release' && recording !== null) return [['inputs', String(recording.inputs.length)]]
  if (field === 'history') return settings.map(([name, text]) => [`set.${name}`, text])
  // The disabled rules cannot be read in the encoded recording.
  const off = field === 'recording' && recording !== null ? getDisabledSafetyRules(recording.config) : []
  return off.length > 0 ? [['off', off.join(',')]] : []
}

/**
 * Returns the URL hash of a story at a zero-based step, such as `scene=figure-8&step=2`. Omits the first step and
 * includes any playlist, and the slider's option if the user has chosen one.
 */
export function formatStoryUrlHash(
  { kind, id, list, version }: StoryUrlRef,
  step = 0,
  sliderIndex: number | null = null,
): string {
  return formatHashParams({
    ...(list !== undefined && { playlist: list }),
    [kind]: id,
    ...(version !== undefined && { version: String(version) }),
    ...(step > 0 && Number.isFinite(step) && { step: String(step + 1) }),
    ...(sliderIndex !== null && { option: String(sliderIndex + 1) }),
  })
}

/** Returns the URL keys for the settings of a scope that differ from their defaults. */
export function settingsToUrlFields(
  view: UiViewState,
  scope: SettingScope,
  isDefault = (field: keyof UiViewState): boolean => view[field] === DEFAULT_VIEW_STATE[field],
): Partial<UrlHashParams> {
  return Object.fromEntries(
    listSettingKeys(scope).map(([key, field]) => [key, isDefault(field) ? null : view[field]]),
  )
}

/** Returns the URL keys for the view and its settings. In a close-up, the selection names the opened member if it can. */
export function viewToUrlFields(view: UiViewState): Partial<UrlHashParams> {
  const { stage, selection } = view
  const namesMember =
    selection !== null &&
    selection.kind !== 'member' &&
    'member' in selection &&
    selection.member === stage.member
  return {
    ...settingsToUrlFields(view, 'screen'),
    view: stage.kind === 'cluster' ? null : stage.kind,
    ...(stage.kind !== 'logs' && { notation: null }),
    ...(stage.member !== null &&
      selection === null && { selection: { kind: 'member', member: stage.member } }),
    ...(selection !== null && !namesMember && { member: stage.member }),
  }
}

/** Returns the quiz answer or what-if that a story shows, for the URL key `answer`. */
export function getAnswerKey({ context: { answer, part } }: StoryState): UrlHashParams['answer'] {
  return answer === null ? null : { answer, part }
}

/** Returns the end of the playground's timeline if that is after `at`, or else null. */
export function findPlayedTo(
  { route, run, view }: Pick<AppState, 'route' | 'run' | 'view'>,
  at: SimMicros,
): Pos | null {
  return route.page === 'playground' && view.embed === null && run.seenTo > at
    ? posAtEndOfInstant(run.seenTo)
    : null
}

/** The inverse of `embedFromUrl`, except for a clip's first step. */
function embedToUrlFields({
  parts,
  controls,
  lock,
  clip,
  playground,
}: EmbedSettings): Partial<UrlHashParams> {
  return {
    embed: parts,
    controls,
    lock,
    until: clip === undefined ? null : clip.last + 1,
    playground: playground ?? null,
  }
}

/** Returns the URL keys against which a recording is replayed: the task that it attempts, and its fingerprint. */
export function replayToUrlFields(
  task: StoryUrlRef | null,
  expect: ShareLinkFingerprint | null,
): Partial<UrlHashParams> {
  return {
    ...(task !== null && { [task.kind]: task.id, exerciseVersion: getStoryVersion(task) }),
    ...(expect !== null && { engine: ETCDSCOPE_VERSION, expect }),
  }
}

/**
 * Returns the URL hash that opens one exact moment, paused. `task` is the assignment that the run attempts, and
 * `expect` the moment's fingerprint and `author` its student, if known.
 */
export function formatMomentUrlHash(
  { view, route, run }: Pick<AppState, 'view' | 'route' | 'run'>,
  recording: Recording,
  at: Pos,
  task: StoryUrlRef | null = null,
  expect: ShareLinkFingerprint | null = null,
  author: string | null = null,
): string {
  const { panel, embed, present, isDetailsOpen } = view
  return formatUrlHash({
    ...EMPTY_URL_HASH_PARAMS,
    ...replayToUrlFields(task, expect),
    author,
    recording,
    at,
    playedTo: findPlayedTo({ view, route, run }, at.at),
    ...viewToUrlFields(view),
    panel: (route.page === 'playground' && embed === null ? isDetailsOpen : panel !== DEFAULT_PANEL)
      ? panel
      : null,
    ...(embed !== null && embedToUrlFields(embed)),
    present: present || null,
    play: false,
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
