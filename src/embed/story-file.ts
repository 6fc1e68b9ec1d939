/**
 * Fetches the Markdown story at `src` and encodes it for `#story=` (deflate, then base64url). Rejects if the request
 * fails.
 */
export async function fetchEncodedStory(src: string): Promise<string> {
  const { ok, status, body } = await fetch(src)
  if (!ok || body === null) throw new Error(`<etcd-scope> could not load the story at "${src}": ${status}`)
  const packed = await new Response(body.pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer()
  const base64 = btoa(Array.from(new Uint8Array(packed), (byte) => String.fromCharCode(byte)).join(''))
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}
