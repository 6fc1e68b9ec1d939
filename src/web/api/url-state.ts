import { fromBase64url } from '../../base/base64url.ts'
import { byteText } from '../../base/byte-text.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import { parseChange } from '../../model/recording/setting-change.ts'
import { pageConfig } from '../../model/recording/config.ts'
import { parseExpected } from '../../model/recording/expected.ts'
import { OPENING } from '../../model/recording/opening.ts'
import type { Pos } from '../../model/position.ts'
import { NEWEST, parseRelease } from '../../model/releases/releases.ts'
import { parsePos } from '../../model/position-text.ts'
import { decodeRecording } from '../../model/recording/decode-recording.ts'
import { RECORDING_VERSION, type Recording } from '../../model/recording/recording.ts'
import type { AddressProblem, Refusal } from '../../model/recording/refusal.ts'
import { applySetting } from '../../model/recording/settings.ts'
import type { EmbedSettings, ViewState, Selection } from '../session/store/app-state.ts'
import { EMBEDDED_LENSES, LENS_IDS } from '../session/store/lenses.ts'
import { NOTHING_SHARED, type ShareState, writeHash } from '../session/store/share-state.ts'
import { STORY_KINDS, type StorySource } from '../../model/story/source.ts'
import { EDITORS } from '../session/route.ts'

export { writeHash }
export type HashState = ShareState

export interface ParsedHash {
  readonly state: HashState
  /** For the console, in one note: keys that mean nothing here. */
  readonly notes: readonly string[]
  /** For the page: one sentence for each value that could not be taken. */
  readonly refusals: readonly Refusal[]
}

/**
 * Where a page begins that opens the Members lens and names no moment: before, etcd refuses each addition, since it counts a
 * connection only after five seconds.
 */
const CONNECTED: Pos = { at: 6_000_000, seq: 0 }

const MOST_MEMBERS = 9
const PARTS: readonly EmbedSettings['parts'][number][] = [...EMBEDDED_LENSES, 'narration', 'tape']

type Mutable<T> = { -readonly [K in keyof T]: T[K] }
type Draft = Mutable<ShareState> & {
  controls: EmbedSettings['controls'] | null
  lock: EmbedSettings['lock']
  signs: 'all' | null
}

/** Of a value in the address. */
type Read<T> = Result<T, AddressProblem>

/** Reads a URL hash, with or without `#`. Unknown keys are noted, bad values refused; the rest stands. */
export function parseHash(hash: string): ParsedHash {
  const draft: Draft = { ...NOTHING_SHARED, settings: [], controls: null, lock: null, signs: null }
  const notes: string[] = []
  const refusals: Refusal[] = []
  for (const part of hash.replace(/^#/, '').split('&')) {
    if (part === '') continue
    const equals = part.indexOf('=')
    const key = decode(equals < 0 ? part : part.slice(0, equals))
    const value = decode(equals < 0 ? '' : part.slice(equals + 1))
    if (key === null || value === null) {
      const broken = part.slice(0, 40)
      refusals.push({ why: 'bad-escape', part: broken })
      continue
    }
    const read =
      (Object.hasOwn(READERS, key) ? READERS[key] : null) ??
      (key.startsWith('set.') ? setting(key.slice(4)) : null)
    if (read === null) {
      notes.push(`"${key.slice(0, 40)}" in the address is unknown and was ignored.`)
      continue
    }
    const refusal = read(draft, value)
    if (refusal !== null) refusals.push(badAddress(key, value.slice(0, 40), refusal))
  }
  const { controls, lock, signs, ...state } = draft
  if (state.embed !== null)
    state.embed = { ...state.embed, controls: controls ?? 'full', lock, ...(signs !== null && { signs }) }
  return { state, notes, refusals }
}

function badAddress(key: string, value: string, problem: AddressProblem): Refusal {
  return { why: 'bad-address', key, value, problem }
}

/** The run that an address means, first found wins: `r`, `seed`/`members`/`set.*`, the opening. */
export function chooseRun(state: HashState): {
  readonly recording: Recording
  readonly at: Pos | null
  readonly notes: readonly string[]
  readonly refusals: readonly Refusal[]
} {
  const { release, seed, members, settings } = state
  const made = release !== null || seed !== null || members !== null || settings.length > 0
  const notes: string[] = []
  const refusals: Refusal[] = []
  if (state.recording !== null) {
    if (made)
      notes.push('"release", "seed", "members" and "set" in the address were ignored: its recording decides.')
    return { recording: state.recording, at: state.at, notes, refusals }
  }
  const at = state.at ?? (state.lens === 'members' ? CONNECTED : null)
  if (!made) return { recording: OPENING, at, notes, refusals }
  let config = pageConfig(members ?? 5, release ?? NEWEST)
  for (const [key, value] of settings) {
    const next = applySetting(config, key, value)
    if (next.ok) config = next.value
    else refusals.push(badAddress(`set.${key}`, value, { is: 'words', text: next.error }))
  }
  const recording: Recording = { version: RECORDING_VERSION, seed: seed ?? 1, config, inputs: [] }
  return { recording, at, notes, refusals }
}

/** The story that an address names; null for none. */
export function sourceIn(state: HashState): StorySource | null {
  const list = state.playlist === null ? {} : { list: state.playlist }
  for (const kind of STORY_KINDS) {
    const id = state[kind]
    if (id !== null) return { kind, id, ...(kind !== 'story' && list) }
  }
  return state.playlist === null ? null : { kind: 'scene', id: '', ...list }
}

/** The look that an address asks for; absent parts are the reader's own. */
export function viewOf(state: HashState): Partial<ViewState> {
  const view: Mutable<Partial<ViewState>> = {}
  if (state.lens !== null) view.lens = state.lens
  if (state.selection !== null) view.selection = state.selection
  if (state.lang !== null) view.lang = state.lang
  if (state.theme !== null) view.theme = state.theme
  if (state.motion !== null) view.motion = state.motion
  if (state.embed !== null) view.embed = state.embed
  if (state.present) view.present = true
  return view
}

type Reader = (draft: Draft, value: string) => AddressProblem | null

function into<T>(parse: (text: string) => Read<T>, store: (draft: Draft, value: T) => void): Reader {
  return (draft, text) => {
    const parsed = parse(text)
    if (!parsed.ok) return parsed.error
    store(draft, parsed.value)
    return null
  }
}

const READERS: Readonly<Record<string, Reader>> = {
  __proto__: null as never,
  v: (_draft, value) => (value === '1' ? null : { is: 'other-version' }),
  page: into(parseName, (draft, value) => (draft.page = value)),
  create: into(oneOf(EDITORS), (draft, value) => (draft.editor = value)),
  by: into(ok, (draft, value) => (draft.author = value)),
  revealed: into(parseWords(parsePos), (draft, value) => (draft.revealedAt = value)),
  tour: into(ok, (draft, value) => (draft.tour = value.match(/[a-z-]{1,30}/g)?.slice(0, 50) ?? [])),
  scene: into(parseName, (draft, value) => (draft.scene = value)),
  playlist: into(parseNames, (draft, value) => (draft.playlist = value)),
  lesson: into(parseName, (draft, value) => (draft.lesson = value)),
  exercise: into(parseName, (draft, value) => (draft.exercise = value)),
  drill: into(parseName, (draft, value) => (draft.drill = value)),
  story: into(parseStory, (draft, value) => (draft.story = value)),
  step: into(wholeIn(1, 99), (draft, value) => (draft.step = value)),
  r: into(decodeRecording, (draft, value) => (draft.recording = value)),
  t: into(parseWords(parsePos), (draft, value) => (draft.at = value)),
  lens: into(oneOf(LENS_IDS), (draft, value) => (draft.lens = value)),
  select: into(parseSelection, (draft, value) => (draft.selection = value)),
  release: into(parseWords(parseRelease), (draft, value) => (draft.release = value)),
  // For people; the recording itself decides.
  off: () => null,
  seed: into(wholeIn(0, Number.MAX_SAFE_INTEGER), (draft, value) => (draft.seed = value)),
  members: into(wholeIn(1, MOST_MEMBERS), (draft, value) => (draft.members = value)),
  speed: into(parseSpeed, (draft, value) => (draft.speed = value)),
  play: into(oneOf(['0', '1']), (draft, value) => (draft.play = value === '1')),
  lang: into(oneOf(['en', 'zh']), (draft, value) => (draft.lang = value)),
  theme: into(oneOf(['paper', 'night', 'auto']), (draft, value) => (draft.theme = value)),
  motion: into(oneOf(['full', 'reduced']), (draft, value) => (draft.motion = value)),
  embed: into(parseEmbed, (draft, value) => (draft.embed = value)),
  controls: into(oneOf(['none', 'play', 'full']), (draft, value) => (draft.controls = value)),
  lock: into(oneOf(['act', 'seek', '1']), (draft, value) => (draft.lock = value === '1' ? 'all' : value)),
  signs: into(oneOf(['all']), (draft, value) => (draft.signs = value)),
  present: into(oneOf(['0', '1']), (draft, value) => (draft.present = value === '1')),
  again: into(parseWords(parseChange), (draft, value) => (draft.compared = value)),
  engine: into(parseEngine, (draft, value) => (draft.engine = value)),
  expect: into(parseWords(parseExpected), (draft, value) => (draft.expect = value)),
  allow: into(parseOrigins, (draft, value) => (draft.allow = value)),
}

function setting(key: string): Reader {
  return (draft, value) => {
    draft.settings = [...draft.settings, [key, value]]
    return null
  }
}

function oneOf<const T extends string>(options: readonly T[]): (text: string) => Read<T> {
  return (text) => {
    const found = options.find((option) => option === text)
    return found === undefined ? refuse({ is: 'not-one-of', options }) : ok(found)
  }
}

function wholeIn(low: number, high: number): (text: string) => Read<number> {
  return (text) => {
    const value = /^\d{1,16}$/.test(text) ? Number(text) : Number.NaN
    return value >= low && value <= high ? ok(value) : refuse({ is: 'not-whole', least: low, most: high })
  }
}

/** Of one of our pages. Whether there is one is known when the guide has come. */
function parseName(text: string): Read<string> {
  return /^[\w-]{1,80}$/.test(text)
    ? ok(text)
    : refuse({ is: 'words', text: 'it is a name, like two-leaders' })
}

function parseNames(text: string): Read<string> {
  return (
    text
      .split(',')
      .map(parseName)
      .find((name) => !name.ok) ?? ok(text)
  )
}

/** Only its letters are looked at here: it is read when it is played. */
function parseStory(text: string): Read<string> {
  return /^[\w-]+$/.test(text) ? ok(text) : refuse({ is: 'broken-link' })
}

function parseSpeed(text: string): Read<'director' | number> {
  if (text === 'director') return ok(text)
  const value = /^\d{1,4}(\.\d{1,6})?$/.test(text) ? Number(text) : Number.NaN
  return value >= 0.001 && value <= 100 ? ok(value) : refuse({ is: 'no-speed' })
}

/** A reader that says in words what is wrong. */
function parseWords<T>(parse: (text: string) => Result<T>): (text: string) => Read<T> {
  return (text) => {
    const read = parse(text)
    return read.ok ? read : refuse({ is: 'words', text: read.error })
  }
}

function parseEngine(text: string): Read<string> {
  return /^[\w.+-]{1,40}$/.test(text)
    ? ok(text)
    : refuse({ is: 'words', text: 'it is a version, like 0.1.0' })
}

export function parseSelection(text: string): Read<Selection> {
  const parts = text.split(':')
  const [kind = '', a = '', b = '', c = ''] = parts
  const name = /^[A-Za-z0-9._-]{1,64}$/
  const whole = /^\d{1,15}$/
  if (kind === 'wall' && parts.length === 1) return ok({ kind: 'wall' })
  if (kind === 'member' && parts.length === 2 && name.test(a)) return ok({ kind: 'member', member: a })
  if (kind === 'client' && parts.length === 2 && name.test(a)) return ok({ kind: 'client', client: a })
  if (kind === 'link' && parts.length === 3 && name.test(a) && name.test(b)) return ok({ kind: 'link', a, b })
  if (kind === 'msg' && parts.length === 2 && whole.test(a)) return ok({ kind: 'message', id: Number(a) })
  if (kind === 'event' && parts.length === 2 && whole.test(a)) return ok({ kind: 'event', id: Number(a) })
  if (
    kind === 'entry' &&
    parts.length >= 3 &&
    parts.length <= 4 &&
    name.test(a) &&
    whole.test(b) &&
    /^\d{0,15}$/.test(c)
  ) {
    return ok({ kind: 'entry', member: a, index: Number(b), term: Number(c) })
  }
  const bytes = kind === 'key' && parts.length === 2 ? fromBase64url(a) : null
  if (bytes !== null) return ok({ kind: 'key', key: byteText(bytes) })
  const file = /^file:([A-Za-z0-9._-]{1,64}):(member\/[A-Za-z0-9./_-]{1,200})(?:@(\d{1,15}))?$/.exec(text)
  if (file !== null) {
    const [, member = '', path = '', offset] = file
    return ok({ kind: 'file', member, path, offset: offset === undefined ? null : Number(offset) })
  }
  return refuse({ is: 'no-selection' })
}

function parseEmbed(text: string): Read<EmbedSettings> {
  const [first, ...rest] = text.split(/[+ ]/)
  if (first !== 'stage') return refuse({ is: 'no-stage' })
  const parts: EmbedSettings['parts'][number][] = []
  for (const part of rest) {
    const known = oneOf(PARTS)(part)
    if (!known.ok) return refuse({ is: 'no-parts', parts: PARTS })
    if (!parts.includes(known.value)) parts.push(known.value)
  }
  return ok({ parts, controls: 'full', lock: null })
}

function parseOrigins(text: string): Read<readonly string[]> {
  const origins = text.split(',')
  const bad = origins.find((origin) => !/^https?:\/\/[A-Za-z0-9.[\]:-]+$/.test(origin))
  return bad === undefined ? ok(origins) : refuse({ is: 'no-origin', origin: bad.slice(0, 40) })
}

function decode(text: string): string | null {
  try {
    return decodeURIComponent(text)
  } catch {
    return null
  }
}
