/**
 * Stories that the build has already played. The page loads one file (about 5 kB) instead of the guide, the Markdown
 * parser, the story runner and etcdctl (over 200 kB). The app plays a story itself if the file is missing.
 */
import type { Lang } from '../../../base/lang.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { ETCDSCOPE_VERSION } from '../../../model/recording/recording.ts'
import { deflateText, inflateTrustedText } from '../../../model/recording/text-link.ts'
import { decodeSessionRecording, type RecordedSession } from '../../../story/recorded-session.ts'
import type { PlayedStory } from '../../../story/story.ts'
import { fetchPrebuiltFile, prebuiltStoryPath } from './prebuilt-request.ts'

export interface PrebuiltStory {
  /** The story's Markdown. */
  readonly text: string
  /** The session that it replays, if any. */
  readonly session?: RecordedSession | undefined
  /** The story as played with the default seed and settings. */
  readonly story: PlayedStory
}

/** The file that was requested last. It serves one demo after another. */
let latest: { readonly path: string; readonly stories: Promise<PrebuiltFile | null> } | null = null

/** The stories in one file, by the name of their Markdown file without `.md`. */
type PrebuiltFile = ReadonlyMap<string, PrebuiltStory>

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
  const json = inflateTrustedText(encoded)
  if (json === '') return null
  const { version, stories } = JSON.parse(json) as {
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
    const response = await fetchPrebuiltFile(path)
    return response.ok ? decodePrebuiltFile(new Uint8Array(await response.arrayBuffer())) : null
  } catch {
    return null
  }
}
