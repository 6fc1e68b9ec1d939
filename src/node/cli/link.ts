import { writeFileSync } from 'node:fs'

import { ok, err, type Result } from '../../base/result.ts'
import { storyPosterPath } from '../../embed/element/frame-url.ts'
import { formatEmbedElementHtml } from '../../embed/element/snippet.ts'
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
const VIEW_FLAGS = ['embed', 'controls', 'lock', 'layers', 'select', 'panel', 'lang', 'theme'] as const
const STORY_FLAGS = ['scene', 'lesson', 'exercise'] as const

/** Runs `etcdscope link`: prints the URL of a moment in a run, or an HTML snippet that embeds it. */
export async function shareLinkCommand(args: ParsedArgs, io: CommandIo): Promise<number> {
  const named = storyParams(args)
  const run = named ?? runParams(args)
  if (!run.ok) return usageError(io, run.error)
  const viewParams = VIEW_FLAGS.flatMap((key) => {
    const value = getFlag(args, key)
    return value === null ? [] : [`${key}=${value}`]
  })
  const [first = '', ...rest] = run.value
  const hash = [first, ...viewParams, ...rest].join('&')
  const [error] = parseUrlHash(hash).errors
  if (error !== undefined) return usageError(io, formatUserError(error))
  const base = getFlag(args, 'base') ?? ''
  const link = `${base}#${hash}`
  const { flags } = args
  const snippet =
    flags.has('html') || flags.has('picture') ? await buildSnippet(args, hash, run.value) : ok('')
  if (!snippet.ok) return usageError(io, snippet.error)
  if (flags.has('json')) io.out(`${JSON.stringify({ link })}\n`)
  else if (flags.has('html')) io.out(`${snippet.value}\n`)
  else io.out(`${getFlag(args, 'picture') ?? link}\n`)
  return 0
}

/**
 * Builds the `<etcd-scope>` snippet with its poster. The image is the `--picture` file (written here), else the
 * prebuilt poster, else a data URL.
 */
async function buildSnippet(args: ParsedArgs, hash: string, run: readonly string[]): Promise<Result<string>> {
  const picture = await renderLinkPoster(hash)
  if (!picture.ok) return picture
  const [base, file] = [getFlag(args, 'base') ?? '', getFlag(args, 'picture')]
  try {
    if (file !== null) writeFileSync(file, picture.value.svg)
  } catch {
    return err(`${file ?? ''} cannot be written`)
  }
  const name = getFlag(args, 'scene') ?? getFlag(args, 'lesson')
  const builtPoster =
    name === null || args.flags.has('select')
      ? null
      : base + storyPosterPath(getFlag(args, 'lang') ?? 'en', name, getFlag(args, 'step') ?? 1)
  const story = storyFile(args)
  const attributes = new Map<string, string>()
  if (story !== null) attributes.set('src', story)
  else if (!STORY_FLAGS.some((kind) => args.flags.has(kind))) attributes.set('href', `#${run.join('&')}`)
  for (const key of [...STORY_FLAGS, 'step', 'ratio', ...VIEW_FLAGS]) {
    const value = getFlag(args, key)
    if (value !== null && key !== 'panel') attributes.set(key === 'embed' ? 'parts' : key, value)
  }
  return ok(
    formatEmbedElementHtml(`${base}etcd-scope.js`, attributes, {
      ...picture.value,
      src: file ?? builtPoster ?? picture.value.src,
    }),
  )
}

function storyFile({ positional: [given] }: ParsedArgs): string | null {
  return given?.endsWith('.md') === true ? given : null
}

/** Returns the URL parameters for a story given by id or as a Markdown file, or null if the arguments name none. */
function storyParams(args: ParsedArgs): Result<readonly string[]> | null {
  const step = args.flags.has('step') ? [`step=${getFlag(args, 'step') ?? ''}`] : []
  const file = storyFile(args)
  if (file !== null) {
    const text = readTextFile(file)
    return text.ok ? ok([`story=${compressTextForUrl(text.value)}`, ...step]) : text
  }
  const kind = STORY_FLAGS.find((one) => args.flags.has(one))
  if (kind === undefined) return null
  const id = getFlag(args, kind) ?? ''
  const found = findStoryMarkdown(readGuide('en'), { kind, id })
  if (!found.ok) return found
  return ok([`${kind}=${id}`, ...step])
}

function runParams(args: ParsedArgs): Result<readonly string[]> {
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
export function recordingToUrlParams(recording: Recording, at: Pos): readonly string[] {
  const off = getDisabledSafetyRules(recording.config)
  return [
    `v=1&t=${formatPos(at)}`,
    `engine=${ETCDSCOPE_VERSION}`,
    `expect=${formatLinkFingerprint(linkFingerprintAt(recording, at))}`,
    ...(off.length === 0 ? [] : [`off=${off.join()}`]),
    `r=${encodeRecording(recording)}`,
  ]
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
