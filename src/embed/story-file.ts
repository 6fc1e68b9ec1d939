/** Fetches the file that `<etcd-scope src>` names. The frame then plays it as a story in a link, with the same limits. */
import { decodeText } from '../base/decode-text.ts'
import { MAX_PAGE_BYTES, MAX_PAGE_LENGTH } from '../model/story-limits.ts'

export interface StoryFile {
  readonly text: string
  /** Its first heading, or null. */
  readonly title: string | null
  /** The value of the URL key `story`. */
  readonly encoded: string
}

/** Why a file is no story. Each is the key of a text in the catalog `element`. */
export type StoryFileProblem =
  | 'fileMissing'
  | 'fileUnreachable'
  | 'fileIsHtml'
  | 'fileTooLong'
  | 'fileNotUtf8'

/** Resolves to the story, or to the reason why there is none. It never rejects. */
export async function fetchStoryFile(
  src: string,
  signal: AbortSignal,
): Promise<StoryFile | StoryFileProblem> {
  try {
    // An author who saves the file and reloads the page must see the edit.
    const response = await fetch(src, { cache: 'no-cache', signal })
    if (response.status === 404) return 'fileMissing'
    if (!response.ok) return 'fileUnreachable'
    // Many servers answer an unknown path with their home page.
    if (response.headers.get('content-type')?.includes('html')) return 'fileIsHtml'
    const bytes = await readAtMost(response, MAX_PAGE_BYTES)
    if (bytes === null) return 'fileTooLong'
    const text = decodeText(bytes)
    if (text === null) return 'fileNotUtf8'
    if (/^\s*<(!doctype|html)/i.test(text)) return 'fileIsHtml'
    if (text.length > MAX_PAGE_LENGTH) return 'fileTooLong'
    return { text, title: /^#[^\S\n]+(\S.*)/m.exec(text)?.[1] ?? null, encoded: await encodeForUrl(text) }
  } catch {
    return 'fileUnreachable'
  }
}

/** Returns a response's bytes. If it has more than `count`, stops the download and returns null. */
async function readAtMost({ body }: Response, count: number): Promise<Uint8Array | null> {
  const reader = body?.getReader()
  const bytes = new Uint8Array(count)
  let length = 0
  for (;;) {
    const chunk = (await reader?.read())?.value
    if (chunk === undefined) return bytes.subarray(0, length)
    if (length + chunk.length > count) break
    bytes.set(chunk, length)
    length += chunk.length
  }
  void reader?.cancel()
  return null
}

/** Does what `compressTextForUrl` does, with the browser's deflate, which keeps the element's script small. */
async function encodeForUrl(text: string): Promise<string> {
  const deflated = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'))
  const bytes = new Uint8Array(await new Response(deflated).arrayBuffer())
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}
