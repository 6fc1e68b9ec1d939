import type { Lang } from '../../../base/lang.ts'
import { toBase64url } from '../../../base/base64url.ts'
import { bytesOfText } from '../../../base/byte-text.ts'
import { printChange, type SettingChange } from '../../../model/recording/setting-change.ts'
import { encodeRecording } from '../../../model/recording/encode-recording.ts'
import type { StorySource } from '../../../model/story/source.ts'
import type { Pos } from '../../../model/position.ts'
import { printExpected, ETCDSCOPE_VERSION, type Expected } from '../../../model/recording/expected.ts'
import { missingRules } from '../../../model/recording/missing-rules.ts'
import { printPos } from '../../../model/position-text.ts'
import type { Release } from '../../../model/releases/releases.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { EmbedSettings, AppState, Selection, SpeedChoice, ThemeChoice } from './app-state.ts'
import type { LensId } from './lenses.ts'
import type { EditorId } from '../route.ts'

/** What an address may say: the keys of its hash, each null (or empty) when it is not there. */
export interface ShareState {
  /** The name of a page that has no keys of its own. */
  readonly page: string | null
  readonly editor: EditorId | null
  readonly recording: Recording | null
  /** Of the guide: `scene=figure-8`, or `lesson=who-may-lead&step=3`. */
  readonly scene: string | null
  /** Stories in a row, of which `scene` is one: a page of links, or names with commas; without it the first is meant. */
  readonly playlist: string | null
  readonly lesson: string | null
  /** With a recording it is somebody's attempt at it. */
  readonly exercise: string | null
  readonly drill: string | null
  /** Somebody's own page, as `encodeText` writes it. */
  readonly story: string | null
  /** Counted from 1. */
  readonly step: number | null
  /** The student who submitted an attempt. */
  readonly author: string | null
  /** When the user lifted the cover of a drill. */
  readonly revealedAt: Pos | null
  /** The steps of the tour that were shown, or null if the tour is not running. */
  readonly tour: readonly string[] | null
  readonly release: Release | null
  readonly seed: number | null
  readonly members: number | null
  /** `set.key=value`, in the order they stood. */
  readonly settings: readonly (readonly [key: string, value: string])[]
  readonly at: Pos | null
  readonly lens: LensId | null
  /** An entry's term is 0 where the address does not name it: whichever the member has there. */
  readonly selection: Selection | null
  readonly speed: SpeedChoice | null
  readonly play: boolean | null
  readonly lang: Lang | null
  readonly theme: ThemeChoice | null
  readonly motion: 'full' | 'reduced' | null
  readonly embed: EmbedSettings | null
  readonly present: boolean
  readonly compared: SettingChange | null
  /** The version that wrote the address, and what its moment showed there. */
  readonly engine: string | null
  readonly expect: Expected | null
  /** Origins that may send any call by `postMessage`. */
  readonly allow: readonly string[]
}

export const NOTHING_SHARED: ShareState = {
  page: null,
  editor: null,
  author: null,
  revealedAt: null,
  tour: null,
  recording: null,
  scene: null,
  playlist: null,
  lesson: null,
  exercise: null,
  drill: null,
  story: null,
  step: null,
  release: null,
  seed: null,
  members: null,
  settings: [],
  at: null,
  lens: null,
  selection: null,
  speed: null,
  play: null,
  lang: null,
  theme: null,
  motion: null,
  embed: null,
  present: false,
  compared: null,
  engine: null,
  expect: null,
  allow: [],
}

/** The hash, without `#`, that says this and nothing else. */
export function writeHash(state: ShareState): string {
  const out: string[] = ['v=1']
  const say = (key: string, value: string | number | null): void => {
    if (value !== null) out.push(`${key}=${escapeValue(String(value))}`)
  }
  say('page', state.page)
  say('create', state.editor)
  say('playlist', state.playlist)
  say('scene', state.scene)
  say('lesson', state.lesson)
  say('exercise', state.exercise)
  say('drill', state.drill)
  say('story', state.story)
  say('step', state.step)
  say('by', state.author)
  say('revealed', state.revealedAt === null ? null : printPos(state.revealedAt))
  say('tour', state.tour?.join(',') ?? null)
  say('release', state.release)
  say('seed', state.seed)
  say('members', state.members)
  for (const [key, value] of state.settings) say(`set.${key}`, value)
  say('t', state.at === null ? null : printPos(state.at))
  say('lens', state.lens)
  say('select', state.selection === null ? null : printSelection(state.selection))
  say('speed', state.speed)
  say('play', state.play === null ? null : Number(state.play))
  say('lang', state.lang)
  say('theme', state.theme)
  say('motion', state.motion)
  if (state.embed !== null) {
    say('embed', ['stage', ...state.embed.parts].join('+'))
    if (state.embed.controls !== 'full') say('controls', state.embed.controls)
    if (state.embed.signs !== undefined) say('signs', state.embed.signs)
    if (state.embed.lock !== null) say('lock', state.embed.lock === 'all' ? 1 : state.embed.lock)
  }
  if (state.present) say('present', 1)
  say('again', state.compared === null ? null : printChange(state.compared))
  if (state.allow.length > 0) say('allow', state.allow.join(','))
  say('engine', state.engine)
  say('expect', state.expect === null ? null : printExpected(state.expect))
  // Read by people: what the recording goes without cannot be seen in its letters.
  const off = state.recording === null ? [] : missingRules(state.recording.config)
  if (off.length > 0) say('off', off.join(','))
  // Last, because it is long: what a person reads of an address stands before it.
  say('r', state.recording === null ? null : encodeRecording(state.recording))
  return out.join('&')
}

/** `scene=figure-8&step=2`: the first step needs no number. A scene that is followed by others in a playlist names it. */
export function storyHash(source: StorySource, step: number): string {
  const name = `${source.list === undefined ? '' : `playlist=${source.list}&`}${source.kind}=${source.id}`
  return step === 0 ? name : `${name}&step=${step + 1}`
}

/** Percent-encodes only what would end a value or an address. */
function escapeValue(text: string): string {
  return text.replace(/[^A-Za-z0-9\-_.~:+,/@!*']/gu, (character) => encodeURIComponent(character))
}

export function printSelection(selection: Selection): string {
  switch (selection.kind) {
    case 'member':
      return `member:${selection.member}`
    case 'link':
      return `link:${selection.a}:${selection.b}`
    case 'message':
      return `msg:${selection.id}`
    case 'client':
      return `client:${selection.client}`
    case 'wall':
      return 'wall'
    case 'entry':
      return `entry:${selection.member}:${selection.index}`
    case 'file':
      return `file:${selection.member}:${selection.path}${selection.offset === null ? '' : `@${selection.offset}`}`
    case 'event':
      return `event:${selection.id}`
    case 'key':
      return `key:${toBase64url(bytesOfText(selection.key))}`
  }
}

/**
 * Of one exact moment: the receiver begins there and plays on by hand. `task`: what the run is an attempt at; `expect`: what the
 * moment shows, where that is known.
 */
export function hashOf(
  { view, route }: Pick<AppState, 'view' | 'route'>,
  recording: Recording,
  at: Pos,
  task: StorySource | null = null,
  expect: Expected | null = null,
): string {
  const { lens, selection, embed, present } = view
  return writeHash({
    ...NOTHING_SHARED,
    ...(task !== null && { [task.kind]: task.id }),
    recording,
    at,
    lens: lens === 'log' ? null : lens,
    selection,
    embed,
    present,
    compared: route.page === 'compare' ? route.change : null,
    play: false,
    ...(expect === null ? {} : { engine: ETCDSCOPE_VERSION, expect }),
  })
}
