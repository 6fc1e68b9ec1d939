import { writeFileSync } from 'node:fs'

import { formatHashParams } from '../../base/hash-params.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { DEFAULT_EMBED_PARTS } from '../../embed/element/frame-url.ts'
import {
  formatSnippet,
  playgroundAttributes,
  SNIPPET_FORMAT_IDS,
  type SnippetFormat,
} from '../../embed/element/snippet.ts'
import { parseUrlHash } from '../../web/api/url-state.ts'
import { formatLinkFingerprint, ETCDSCOPE_VERSION } from '../../model/recording/link-fingerprint.ts'
import { encodeRecording } from '../../model/recording/encode-recording.ts'
import { getDisabledSafetyRules } from '../../model/recording/disabled-rules.ts'
import type { Pos } from '../../model/position.ts'
import { parsePos, formatPos } from '../../model/position-text.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { formatUserError } from '../../model/recording/user-error-text.ts'
import { findStoryMarkdown } from '../../model/story/guide.ts'
import { compressTextForUrl } from '../../model/recording/text-link.ts'
import { getFlag, type ParsedArgs } from './args.ts'
import { usageError, type CommandIo } from './io.ts'
import { readGuide } from './read-guide.ts'
import { renderLinkPoster } from './link-poster.ts'
import { readTextFile } from './recording-source.ts'
import { executeCliRunPlan, parseCliRunPlan } from './run.ts'
import { linkFingerprintAt } from './fingerprint-at.ts'

/** Flags that map to URL parameters of the same name. */
const VIEW_FLAGS = ['embed', 'controls', 'lock', 'select', 'panel', 'lang', 'theme'] as const
const STORY_FLAGS = ['scene', 'lesson', 'exercise'] as const
const STEP_FLAGS = ['step', 'until'] as const

type UrlParams = Readonly<Record<string, string>>

/** Runs `etcdscope link`: prints the URL of a moment in a run, or a snippet that embeds it. */
export async function shareLinkCommand(args: ParsedArgs, io: CommandIo): Promise<number> {
  const run = playgroundParams(args) ?? storyParams(args) ?? runParams(args)
  if (!run.ok) return usageError(io, run.error)
  // The view goes after the story or the position, and before a long recording.
  const first = Object.fromEntries(Object.entries(run.value).slice(0, 't' in run.value ? 2 : 1))
  const hash = formatHashParams({ ...first, ...flagsToParams(args, VIEW_FLAGS), ...run.value })
  const [error] = parseUrlHash(hash).errors
  if (error !== undefined) return usageError(io, formatUserError(error))
  const base = getFlag(args, 'base') ?? ''
  const link = `${base}#${hash}`
  const { flags } = args
  const format = SNIPPET_FORMAT_IDS.find((one) => flags.has(one))
  const snippet =
    format !== undefined || flags.has('picture')
      ? await buildSnippet(args, format ?? 'html', hash, run.value)
      : ok('')
  if (!snippet.ok) return usageError(io, snippet.error)
  if (flags.has('json')) io.out(`${JSON.stringify({ link })}\n`)
  else if (format !== undefined) io.out(`${snippet.value}\n`)
  else io.out(`${getFlag(args, 'picture') ?? link}\n`)
  return 0
}

/**
 * Builds the snippet, and writes the `--picture` file. The snippet includes a poster unless the site has one: that
 * file, or else a data URL.
 */
async function buildSnippet(
  args: ParsedArgs,
  format: SnippetFormat,
  hash: string,
  run: UrlParams,
): Promise<Result<string>> {
  const picture = await renderLinkPoster(hash)
  if (!picture.ok) return picture
  const file = getFlag(args, 'picture')
  try {
    if (file !== null) writeFileSync(file, picture.value.svg)
  } catch {
    return err(`${file ?? ''} cannot be written`)
  }
  const [view, story] = [getFlag(args, 'playground'), storyFile(args)]
  const isStory = story !== null || STORY_FLAGS.some((kind) => args.flags.has(kind))
  const attributes = new Map(view === null ? [] : playgroundAttributes(view))
  if (story !== null) attributes.set('src', story)
  else if (!isStory && view === null) attributes.set('href', `#${formatHashParams(run)}`)
  for (const key of [...STORY_FLAGS, ...(isStory ? STEP_FLAGS : []), ...VIEW_FLAGS]) {
    const value = getFlag(args, key)
    if (value !== null && key !== 'panel') attributes.set(key === 'embed' ? 'parts' : key, value)
  }
  const isPrebuilt =
    ['scene', 'lesson', 'playground'].some((key) => attributes.has(key)) && !attributes.has('select')
  const poster = file === null && isPrebuilt ? null : { ...picture.value, src: file ?? picture.value.src }
  return ok(formatSnippet(format, { site: getFlag(args, 'base') ?? '', attributes, poster }))
}

/** Returns the URL parameters for `--playground`, which exists only as an embed, or null without that flag. */
function playgroundParams(args: ParsedArgs): Result<UrlParams> | null {
  const view = getFlag(args, 'playground')
  if (view === null) return null
  if (storyFile(args) !== null || STORY_FLAGS.some((kind) => args.flags.has(kind)))
    return err('--playground cannot be combined with a story')
  return ok({
    playground: view,
    ...(!args.flags.has('embed') && { embed: DEFAULT_EMBED_PARTS }),
    ...(!args.flags.has('controls') && { controls: 'play' }),
  })
}

/** Returns a URL parameter for each of these flags that is given. */
function flagsToParams(args: ParsedArgs, keys: readonly string[]): UrlParams {
  return Object.fromEntries(
    keys.filter((key) => args.flags.has(key)).map((key) => [key, getFlag(args, key) ?? '']),
  )
}

function storyFile({ positional: [given] }: ParsedArgs): string | null {
  return given?.endsWith('.md') === true ? given : null
}

/** Returns the URL parameters for a story given by id or as a Markdown file, or null if the arguments name none. */
function storyParams(args: ParsedArgs): Result<UrlParams> | null {
  const step = flagsToParams(args, STEP_FLAGS)
  const file = storyFile(args)
  if (file !== null) {
    const text = readTextFile(file)
    return text.ok ? ok({ story: compressTextForUrl(text.value), ...step }) : text
  }
  const kind = STORY_FLAGS.find((one) => args.flags.has(one))
  if (kind === undefined) return null
  const id = getFlag(args, kind) ?? ''
  const found = findStoryMarkdown(readGuide('en'), { kind, id })
  if (!found.ok) return found
  return ok({ [kind]: id, ...step })
}

function runParams(args: ParsedArgs): Result<UrlParams> {
  if (args.positional.length === 0 && !args.flags.has('script') && !args.flags.has('seed'))
    return err('link needs --script FILE, --scene NAME, --seed N, a story or a recording')
  const plan = parseCliRunPlan(args)
  if (!plan.ok) return plan
  const ends = new Map<number, Pos>()
  const { recording } = executeCliRunPlan(plan.value, (line, pos) => ends.set(line, pos))
  const at = resolvePosition(getFlag(args, 'at'), ends, plan.value.until ?? recording.end ?? null)
  if (!at.ok) return at
  return ok(recordingToUrlParams(recording, at.value))
}

/**
 * Returns the URL parameters that open a recording at `at`, including the fingerprint that detects a changed replay.
 */
export function recordingToUrlParams(recording: Recording, at: Pos): UrlParams {
  const off = getDisabledSafetyRules(recording.config)
  return {
    v: '1',
    t: formatPos(at),
    engine: ETCDSCOPE_VERSION,
    expect: formatLinkFingerprint(linkFingerprintAt(recording, at)),
    ...(off.length > 0 && { off: off.join() }),
    r: encodeRecording(recording),
  }
}

/**
 * Resolves `--at`, which is a time such as `12.480s` or a script position such as `after line 6`. Defaults to the end
 * of the run.
 */
function resolvePosition(text: string | null, ends: ReadonlyMap<number, Pos>, end: Pos | null): Result<Pos> {
  if (text === null) return end === null ? err('--at is required') : ok(end)
  const line = /^after line (\d{1,6})$/.exec(text.trim())
  if (line === null) return parsePos(text)
  const pos = ends.get(Number(line[1]))
  return pos === undefined ? err(`the run has no line ${line[1] ?? ''}`) : ok(pos)
}
