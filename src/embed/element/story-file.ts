/** The Markdown page at `src`, as `#story=` carries it: deflated, base64url. Rejects when it does not come. */
export async function storyAt(src: string): Promise<string> {
  const { ok, status, body } = await fetch(src)
  if (!ok || body === null) throw new Error(`<etcd-scope> finds no story at "${src}": ${status}`)
  const packed = await new Response(body.pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer()
  const letters = btoa(Array.from(new Uint8Array(packed), (byte) => String.fromCharCode(byte)).join(''))
  return letters.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}
