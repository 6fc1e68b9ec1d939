import { writeFileSync } from 'node:fs'

import { ok, refuse, type Result } from '../../base/result.ts'
import { posterPath } from '../../embed/element/frame-address.ts'
import { elementSnippet } from '../../embed/element/snippet.ts'
import { parseHash } from '../../web/api/url-state.ts'
import { printExpected, ETCDSCOPE_VERSION } from '../../model/recording/expected.ts'
import { encodeRecording } from '../../model/recording/encode-recording.ts'
import { missingRules } from '../../model/recording/missing-rules.ts'
import type { Pos } from '../../model/position.ts'
import { parsePos, printPos } from '../../model/position-text.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { refusalText } from '../../model/recording/refusal-text.ts'
import { findPage } from '../../model/story/guide.ts'
import { encodeText } from '../../model/recording/text-link.ts'
import { flagOf, type Args } from './args.ts'
import { badUsage, type Io } from './io.ts'
import { readGuide } from './our-pages.ts'
import { pictureOf } from './link-picture.ts'
import { readText } from './recording-source.ts'
import { carryOut, planOf } from './run.ts'
import { shownAt } from './shown-at.ts'

/** Flags that an address has under the same name. */
const LOOK = ['embed', 'controls', 'lock', 'signs', 'select', 'lens', 'lang', 'theme'] as const
const STORIES = ['scene', 'lesson', 'exercise'] as const

/** `etcdscope link`: the address of a moment, or what to paste into a page. */
export async function linkCommand(args: Args, io: Io): Promise<number> {
  const named = storyOf(args)
  const run = named ?? momentOf(args)
  if (!run.ok) return badUsage(io, run.error)
  const look = LOOK.flatMap((key) => {
    const value = flagOf(args, key)
    return value === null ? [] : [`${key}=${value}`]
  })
  const [first = '', ...rest] = run.value
  const hash = [first, ...look, ...rest].join('&')
  const [refused] = parseHash(hash).refusals
  if (refused !== undefined) return badUsage(io, refusalText(refused))
  const base = flagOf(args, 'base') ?? ''
  const link = `${base}#${hash}`
  const { flags } = args
  const snippet = flags.has('html') || flags.has('picture') ? await snippetOf(args, hash, run.value) : ok('')
  if (!snippet.ok) return badUsage(io, snippet.error)
  if (flags.has('json')) io.out(`${JSON.stringify({ link })}\n`)
  else if (flags.has('html')) io.out(`${snippet.value}\n`)
  else io.out(`${flagOf(args, 'picture') ?? link}\n`)
  return 0
}

/** The element with its still picture: the one that the build has drawn, the file of `--picture`, which is written here, or itself. */
async function snippetOf(args: Args, hash: string, run: readonly string[]): Promise<Result<string>> {
  const [, wide, high = '1'] = /^(\d+(?:\.\d+)?)(?:\/(\d+))?$/.exec(flagOf(args, 'ratio') ?? '3/2') ?? []
  const ratio = Number(wide) / Number(high)
  if (!(ratio >= 0.5 && ratio <= 2.5)) return refuse('--ratio is width to height, like 4/3, from 1/2 to 5/2')
  const picture = await pictureOf(args.flags.has('embed') ? hash : `${hash}&embed=stage`, ratio)
  if (!picture.ok) return picture
  const [base, file] = [flagOf(args, 'base') ?? '', flagOf(args, 'picture')]
  try {
    if (file !== null) writeFileSync(file, picture.value.svg)
  } catch {
    return refuse(`${file ?? ''} cannot be written`)
  }
  const name = flagOf(args, 'scene') ?? flagOf(args, 'lesson')
  const drawn =
    name === null || ratio !== 3 / 2 || args.flags.has('select')
      ? null
      : base +
        posterPath(
          flagOf(args, 'lang') ?? 'en',
          name,
          flagOf(args, 'step') ?? 1,
          picture.value.isWhole ? 'all' : null,
        )
  const story = storyFile(args)
  const said = new Map<string, string>()
  if (story !== null) said.set('src', story)
  else if (!STORIES.some((kind) => args.flags.has(kind))) said.set('href', `#${run.join('&')}`)
  for (const key of [...STORIES, 'step', 'ratio', ...LOOK]) {
    const value = flagOf(args, key)
    if (value !== null && key !== 'lens') said.set(key === 'embed' ? 'parts' : key, value)
  }
  return ok(
    elementSnippet(`${base}etcd-scope.js`, said, {
      ...picture.value,
      src: file ?? drawn ?? picture.value.src,
    }),
  )
}

function storyFile({ positional: [given] }: Args): string | null {
  return given?.endsWith('.md') === true ? given : null
}

/** The address of a story: a short one where it has a name. null when none is given. */
function storyOf(args: Args): Result<readonly string[]> | null {
  const step = args.flags.has('step') ? [`step=${flagOf(args, 'step') ?? ''}`] : []
  const file = storyFile(args)
  if (file !== null) {
    const text = readText(file)
    return text.ok ? ok([`story=${encodeText(text.value)}`, ...step]) : text
  }
  const kind = STORIES.find((one) => args.flags.has(one))
  if (kind === undefined) return null
  const id = flagOf(args, kind) ?? ''
  const found = findPage(readGuide('en'), { kind, id })
  if (!found.ok) return found
  return ok([`${kind}=${id}`, ...step])
}

function momentOf(args: Args): Result<readonly string[]> {
  if (args.positional.length === 0 && !args.flags.has('script') && !args.flags.has('seed'))
    return refuse('link needs --script FILE, --scene NAME, --seed N, a story or a recording')
  const plan = planOf(args)
  if (!plan.ok) return plan
  const ends = new Map<number, Pos>()
  const { recording } = carryOut(plan.value, (line, pos) => ends.set(line, pos))
  const at = placeOf(flagOf(args, 'at'), ends, plan.value.until ?? recording.end ?? null)
  if (!at.ok) return at
  return ok(addressOf(recording, at.value))
}

/** What an address says of a moment of a run. */
export function addressOf(recording: Recording, at: Pos): readonly string[] {
  const off = missingRules(recording.config)
  return [
    `v=1&t=${printPos(at)}`,
    `engine=${ETCDSCOPE_VERSION}`,
    `expect=${printExpected(shownAt(recording, at))}`,
    ...(off.length === 0 ? [] : [`off=${off.join()}`]),
    `r=${encodeRecording(recording)}`,
  ]
}

/** `12.480s`, or `after line 6` of the script. */
function placeOf(text: string | null, ends: ReadonlyMap<number, Pos>, end: Pos | null): Result<Pos> {
  if (text === null) return end === null ? refuse('say --at which moment') : ok(end)
  const line = /^after line (\d{1,6})$/.exec(text.trim())
  if (line === null) return parsePos(text)
  const pos = ends.get(Number(line[1]))
  return pos === undefined ? refuse(`the run has no line ${line[1] ?? ''}`) : ok(pos)
}
