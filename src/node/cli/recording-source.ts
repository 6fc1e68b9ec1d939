import { parseHashParams } from '../../base/hash-params.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { playStory } from '../../sim/story/play-story.ts'
import { findStoryMarkdown, listUnknownPlaylistNames } from '../../story/guide/guide.ts'
import { formatStoryError } from '../../story/page/page.ts'
import { STORY_KINDS } from '../../story/story-ref.ts'
import type { PlayedStory } from '../../story/story.ts'
import { migrateLinkParams } from '../../migrations/link.ts'
import { readGuide, readSession } from '../read-guide.ts'
import { readTextFile } from '../read-text-file.ts'
import { type ClusterConfig, defaultAppClusterConfig } from '../../model/recording/config.ts'
import type { Pos } from '../../model/position.ts'
import { formatUrlError, formatUserError } from '../../model/errors/user-error-text.ts'
import { decodeRecording } from '../../model/recording/recording-link.ts'
import { limitToCut, RECORDING_VERSION, type Recording } from '../../model/recording/recording.ts'
import { parseRecordingText } from '../../model/recording/recording-parse.ts'
import { DEFAULT_RELEASE, parseRelease } from '../../model/releases/releases.ts'
import {
  parseMemberList,
  applyClusterSetting,
  validateClusterConfig,
} from '../../model/recording/settings.ts'
import { POSITION } from '../../web/session/url/codecs.ts'
import { URL_KEY_NAMES } from '../../web/session/url/parse-url.ts'

/** A recording given on the command line, and the position that its link names, if any. */
export interface LoadedRecordingArg {
  readonly recording: Recording
  readonly at: Pos | null
  /** Warnings about parts of the link or the recording that were ignored. */
  readonly notes?: readonly string[]
}

/** Loads a recording from a CLI argument: a link, the bare value of its `r` parameter, or the path of a JSON file. */
export function loadRecordingArg(text: string): Result<LoadedRecordingArg> {
  const loaded = fromArg(text)
  if (!loaded.ok) return loaded
  const { cut, ...recording } = loaded.value.recording
  if (cut === undefined) return loaded
  const { at, notes = [] } = loaded.value
  const note = formatUserError({ why: 'recording-cut', cut })
  return ok({ recording, at: limitToCut(at, cut), notes: [...notes, note] })
}

function fromArg(text: string): Result<LoadedRecordingArg> {
  const hash = text.indexOf('#')
  if (hash >= 0) return fromHash(text.slice(hash + 1))
  if (/^(v=1&|r=)/.test(text)) return fromHash(text)
  const file = readTextFile(text)
  if (file.ok) return fromJson(text, file.value)
  if (/^[A-Za-z0-9_-]{40,}$/.test(text)) return fromLink(text, null)
  return file
}

function fromJson(path: string, text: string): Result<LoadedRecordingArg> {
  const recording = parseRecordingText(text)
  return recording.ok ? ok({ recording: recording.value, at: null }) : err(`${path}: ${recording.error}`)
}

function fromHash(hash: string): Result<LoadedRecordingArg> {
  const keys = new Map(migrateLinkParams([...parseHashParams(`#${hash}`)]))
  const notes = [...keys.keys()]
    .filter((key) => !URL_KEY_NAMES.includes(key) && !key.startsWith('set.'))
    .map((key) => `"${key.slice(0, 40)}" in the link is unknown and was ignored`)
  const version = keys.get('v') ?? '1'
  if (version !== '1') return err(`this link is of version ${version}; this etcdscope reads version 1`)
  const t = keys.get('t')
  const at = t === undefined ? ok(null) : POSITION.parse(t)
  if (!at.ok) return err(`t: ${formatUrlError(at.error)}`)
  const r = keys.get('r')
  if (r !== undefined) {
    const linked = fromLink(r, at.value)
    return linked.ok ? ok({ ...linked.value, notes }) : linked
  }
  const staged = fromGuide(keys)
  const list = keys.get('playlist')
  for (const name of list === undefined ? [] : listUnknownPlaylistNames(readGuide('en'), list))
    notes.push(`there is no story "${name.slice(0, 40)}", so the playlist skips it`)
  if (staged !== null) return staged.ok ? ok({ ...staged.value, notes }) : staged
  const recording = fromSettings(keys)
  return recording.ok ? ok({ recording: recording.value, at: at.value, notes }) : recording
}

function fromLink(r: string, at: Pos | null): Result<LoadedRecordingArg> {
  const recording = decodeRecording(r)
  return recording.ok ? ok({ recording: recording.value, at }) : err(formatUrlError(recording.error))
}

/** Parses a string of digits as the app does. Returns NaN for anything else. */
function parseDigits(text: string): number {
  return /^\d{1,16}$/.test(text) ? Number(text) : Number.NaN
}

/** Resolves the story step or assignment start that the URL parameters name. Returns null if they name no story. */
function fromGuide(keys: ReadonlyMap<string, string>): Result<LoadedRecordingArg> | null {
  const options = { seed: parseDigits(keys.get('seed') ?? '1') }
  if (!Number.isSafeInteger(options.seed)) return err('seed is a whole number from 0')
  const kind = STORY_KINDS.find((key) => keys.has(key))
  const list = keys.get('playlist')
  if (kind === undefined && list === undefined) return null
  const id = kind === undefined ? '' : (keys.get(kind) ?? '')
  const page = findStoryMarkdown(readGuide('en'), {
    kind: kind ?? 'scene',
    id,
    ...(list !== undefined && { list }),
  })
  if (!page.ok) return page
  const played = playStory(page.value.text, { ...options, readSession })
  return played.ok
    ? atStep(played.value, parseDigits(keys.get('step') ?? '1'))
    : err(formatStoryError(played.error))
}

/** Returns the recording and position of a story step, numbered from 1 as in URLs. */
function atStep({ runs, steps, task }: PlayedStory, number: number): Result<LoadedRecordingArg> {
  const step = steps[number - 1]
  const run = step === undefined ? undefined : runs[step.run]
  if (step === undefined || run === undefined) return err(`step is a number from 1 to ${steps.length}`)
  return ok({ recording: run.recording, at: task?.begins ?? step.pos })
}

/**
 * Builds a recording from the `release`, `seed`, `members` and `set.*` URL parameters. Defaults to five members, like
 * the app.
 */
function fromSettings(keys: ReadonlyMap<string, string>): Result<Recording> {
  const settings = [...keys].filter(([key]) => key.startsWith('set.'))
  const named = keys.get('release')
  const release = parseRelease(named ?? DEFAULT_RELEASE)
  if (!release.ok) return err(`release: ${release.error}`)
  if (named === undefined && !keys.has('seed') && !keys.has('members') && settings.length === 0)
    return err('this link names no run')
  const members = parseMemberList(keys.get('members') ?? '5')
  const seed = parseDigits(keys.get('seed') ?? '1')
  if (!members.ok) return members
  if (!Number.isSafeInteger(seed) || seed < 0) return err('seed is a whole number from 0')
  let config: ClusterConfig = { ...defaultAppClusterConfig(1, release.value), initialCluster: members.value }
  for (const [key, value] of settings) {
    const changed = applyClusterSetting(config, key.slice(4), value)
    if (!changed.ok) return changed
    config = changed.value
  }
  const error = validateClusterConfig(config)
  return error === null ? ok({ version: RECORDING_VERSION, seed, config, inputs: [] }) : err(error)
}
