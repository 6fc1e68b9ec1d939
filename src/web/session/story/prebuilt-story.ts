/**
 * Stories that the build has already played. The page loads one file (about 5 kB) instead of the guide, the Markdown
 * parser, the story runner and etcdctl (over 200 kB). The app plays a story itself if the file is missing.
 */
import { decodeUtf8 } from '../../../base/bytes.ts'
import { availableLang, type Lang } from '../../../base/lang.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { ETCDSCOPE_VERSION } from '../../../model/recording/recording.ts'
import { deflateText, inflateBounded } from '../../../model/recording/text-link.ts'
import { decodeSessionRecording, type RecordedSession } from '../../../story/recorded-session.ts'
import { isDemo } from '../../../story/story-ref.ts'
import type { PlayedStory } from '../../../story/story.ts'

export interface PrebuiltStory {
  /** The story's Markdown. */
  readonly text: string
  /** The session that it replays, if any. */
  readonly session?: RecordedSession | undefined
  /** The story as played with the default seed and settings. */
  readonly story: PlayedStory
}

const MAX_JSON_BYTES = 4_000_000

/** The file that was requested last. It serves one demo after another. */
let latest: { readonly path: string; readonly stories: Promise<PrebuiltFile | null> } | null = null

/** The stories in one file, by the name of their Markdown file without `.md`. */
type PrebuiltFile = ReadonlyMap<string, PrebuiltStory>

/** Returns the site-relative path of the file with a prebuilt story. All the demos of a language share one. */
export function prebuiltStoryPath(lang: Lang, name: string): string {
  return `stories/${availableLang(lang)}/${isDemo(name) ? 'demos' : name}.bin`
}

/** Encodes a file as deflated JSON. A session's inputs are stored once, and not again in each run. */
export function encodePrebuiltFile(file: PrebuiltFile): Uint8Array {
  const stories = [...file].map(([name, one]) => [
    name,
    one.session === undefined ? one : mapRecordings(one, (recording) => ({ ...recording, inputs: [] })),
  ])
  return deflateText(JSON.stringify({ version: ETCDSCOPE_VERSION, stories }))
}

/** Decodes a file. Returns null if it is damaged or from another version, as a cached copy can be. */
export function decodePrebuiltFile(encoded: Uint8Array): PrebuiltFile | null {
  const json = inflateBounded(encoded, MAX_JSON_BYTES)
  if (typeof json === 'string' || json.length === 0) return null
  const { version, stories } = JSON.parse(decodeUtf8(json)) as {
    version: string
    stories: [string, PrebuiltStory][]
  }
  if (version !== ETCDSCOPE_VERSION) return null
  return new Map(
    stories.map(([name, one]) => {
      const recording = one.session && decodeSessionRecording(one.session)
      return [name, recording === undefined ? one : mapRecordings(one, () => recording)]
    }),
  )
}

function mapRecordings(prebuilt: PrebuiltStory, change: (recording: Recording) => Recording): PrebuiltStory {
  const runs = prebuilt.story.runs.map((run) => ({ ...run, recording: change(run.recording) }))
  return { ...prebuilt, story: { ...prebuilt.story, runs } }
}

/** Loads a story from its file. Resolves to null if the site has no current copy, or the request fails. */
export async function loadPrebuiltStory(lang: Lang, name: string): Promise<PrebuiltStory | null> {
  const path = prebuiltStoryPath(lang, encodeURIComponent(name))
  if (latest?.path !== path) latest = { path, stories: fetchFile(path) }
  const stories = await latest.stories
  if (stories === null) latest = null
  return stories?.get(name) ?? null
}

async function fetchFile(path: string): Promise<PrebuiltFile | null> {
  try {
    // The file's name has no hash, so a cached copy must be revalidated.
    const response = await fetch(path, { cache: 'no-cache' })
    return response.ok ? decodePrebuiltFile(new Uint8Array(await response.arrayBuffer())) : null
  } catch {
    return null
  }
}
