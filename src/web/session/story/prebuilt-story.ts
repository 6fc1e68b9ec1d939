/**
 * Stories that the build has already played. An embed loads one (about 3 kB) instead of the Markdown parser, the story
 * runner and etcdctl (over 100 kB), which the worker needs only to turn a page into recordings. A recorded story
 * always loads one, which saves simulating its session once more. The session's inputs are left out of it.
 */
import { crc32c } from '../../../base/crc32c.ts'
import type { Lang } from '../../../base/lang.ts'
import { ETCDSCOPE_VERSION } from '../../../model/recording/recording.ts'
import { compressTextForUrl, decompressTextFromUrl } from '../../../model/recording/text-link.ts'
import { decodeSessionRecording, type RecordedSession } from '../../../story/recorded-session.ts'
import type { PlayedStory } from '../../../story/story.ts'

/** A played story, with the version and a checksum of the page that produced it. Its file name has no hash, so a cached copy can be stale. */
interface PrebuiltStory {
  readonly version: string
  readonly checksum: number
  readonly story: PlayedStory
}

const MAX_JSON_BYTES = 4_000_000

/** Returns the site-relative path of the prebuilt copy of a scene or lesson. */
export function prebuiltStoryPath(lang: Lang, id: string): string {
  return `guide/${lang}/${id}-played.txt`
}

/**
 * Encodes a story that was played from the Markdown `text` with the default seed and settings. It is compressed to keep
 * the package small.
 */
export function encodePrebuiltStory(text: string, story: PlayedStory): string {
  const runs = story.runs.map((run) => ({ ...run, recording: { ...run.recording, inputs: [] } }))
  const prebuilt: PrebuiltStory = {
    version: ETCDSCOPE_VERSION,
    checksum: checksumOf(text, story.session),
    story: story.session === undefined ? story : { ...story, runs },
  }
  return compressTextForUrl(JSON.stringify(prebuilt))
}

/** Decodes a prebuilt story. Returns null unless this version played it from the Markdown `text` and its `session`. */
export function decodePrebuiltStory(
  encoded: string,
  text: string,
  session?: RecordedSession,
): PlayedStory | null {
  const json = decompressTextFromUrl(encoded, MAX_JSON_BYTES)
  const prebuilt = json === null ? null : (JSON.parse(json) as PrebuiltStory)
  if (prebuilt?.version !== ETCDSCOPE_VERSION || prebuilt.checksum !== checksumOf(text, session)) return null
  const { story } = prebuilt
  if (session === undefined) return story
  const recording = decodeSessionRecording(session)
  return { ...story, runs: story.runs.map((run) => ({ ...run, recording })) }
}

function checksumOf(text: string, session: PlayedStory['session']): number {
  return crc32c(
    new TextEncoder().encode(text + (session === undefined ? '' : JSON.stringify(session.commands))),
  )
}
