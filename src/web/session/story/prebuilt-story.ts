/**
 * Stories that the build has already played. The page loads one file (about 5 kB) instead of the guide, the Markdown
 * parser, the story runner and etcdctl (over 200 kB). The app plays a story itself if the file is missing.
 */
import { decodeUtf8 } from '../../../base/bytes.ts'
import { availableLang, type Lang } from '../../../base/lang.ts'
import { ETCDSCOPE_VERSION } from '../../../model/recording/recording.ts'
import { deflateText, inflateBounded } from '../../../model/recording/text-link.ts'
import { decodeSessionRecording, type RecordedSession } from '../../../story/recorded-session.ts'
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

/** Returns the site-relative path of a prebuilt story. `name` is that of its Markdown file, without `.md`. */
export function prebuiltStoryPath(lang: Lang, name: string): string {
  return `stories/${availableLang(lang)}/${name}.bin`
}

/** Returns a story's file, which is deflated JSON. A session's inputs are stored once, and not again in each run. */
export function encodePrebuiltStory({ text, session, story }: PrebuiltStory): Uint8Array {
  const runs = story.runs.map((run) => ({ ...run, recording: { ...run.recording, inputs: [] } }))
  const stored = session === undefined ? story : { ...story, runs }
  return deflateText(JSON.stringify({ version: ETCDSCOPE_VERSION, text, session, story: stored }))
}

/** Decodes a story's file. Returns null if it is damaged or from another version, as a cached copy can be. */
export function decodePrebuiltStory(encoded: Uint8Array): PrebuiltStory | null {
  const json = inflateBounded(encoded, MAX_JSON_BYTES)
  if (typeof json === 'string' || json.length === 0) return null
  const stored = JSON.parse(decodeUtf8(json)) as PrebuiltStory & { readonly version: string }
  if (stored.version !== ETCDSCOPE_VERSION) return null
  const { text, session, story } = stored
  if (session === undefined) return { text, story }
  const recording = decodeSessionRecording(session)
  return { text, session, story: { ...story, runs: story.runs.map((run) => ({ ...run, recording })) } }
}

/** Loads a story's file. Resolves to null if the site has no current copy, or the request fails. */
export async function loadPrebuiltStory(lang: Lang, name: string): Promise<PrebuiltStory | null> {
  try {
    // The file's name has no hash, so a cached copy must be revalidated.
    const response = await fetch(prebuiltStoryPath(lang, encodeURIComponent(name)), { cache: 'no-cache' })
    return response.ok ? decodePrebuiltStory(new Uint8Array(await response.arrayBuffer())) : null
  } catch {
    return null
  }
}
