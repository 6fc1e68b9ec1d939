import { createHash } from 'node:crypto'
import { createServer } from 'node:http'
import { readFile, stat } from 'node:fs/promises'
import { extname, join, normalize, resolve, sep } from 'node:path'

/** @type {Readonly<Record<string, string>>} */
export const MIME_TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.json': 'application/json',
  '.png': 'image/png',
  '.xml': 'application/xml',
  '.txt': 'text/plain; charset=utf-8',
}

/**
 * Starts a static file server on loopback. `prefix` is the URL path that the folder is served under ('/' for none),
 * `headers` are sent with every response, and `onRequest` is called with each requested path. `render` supplies the
 * text of a file that the folder lacks, given its relative path, or null. If the port is taken, uses
 * the next free one.
 * @param
 * {{ root: string, port?: number, prefix?: string, headers?: Readonly<Record<string, string>>, onRequest?: (path: string) => void, render?: (path: string) => Promise<string | null> }}
 * options
 * @returns {Promise<{ url: string, close: () => Promise<void> }>}
 */
export async function serveStaticFiles({
  root,
  port = 0,
  prefix = '/',
  onRequest = () => undefined,
  ...options
}) {
  const server = createServer((request, response) => {
    onRequest(request.url ?? '/')
    void sendStaticFile({ root, prefix, ...options }, request, response)
  })
  const bound = await listen(server, port)
  return {
    url: `http://127.0.0.1:${bound}${prefix}`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        server.closeAllConnections()
      }),
  }
}

/**
 * Responds to one request. The options are those of `serveStaticFiles`.
 * @param
 * {{ root: string, prefix?: string, headers?: Readonly<Record<string, string>>, render?: (path: string) => Promise<string | null> }}
 * options
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 */
export async function sendStaticFile(
  { root, prefix = '/', headers = {}, render = () => Promise.resolve(null) },
  request,
  response,
) {
  const path = decodePath(request.url)
  if (path === null || !path.startsWith(prefix)) return fail(response, 404, headers)
  const relative = normalize(path.slice(prefix.length)).replace(/^([/\\]|\.\.)+/, '')
  const base = resolve(root)
  let file = join(base, relative)
  if (file !== base && !file.startsWith(base + sep)) return fail(response, 404, headers)
  try {
    if (path.endsWith('/') || (await stat(file).catch(() => null))?.isDirectory())
      file = join(file, 'index.html')
    const body = await readFile(file).catch(() => render(file.slice(base.length + 1).replaceAll(sep, '/')))
    if (body === null) return fail(response, 404, headers)
    // Like any static host, let the browser reuse a file. The page and the paint worker both load the renderer.
    const etag = `"${createHash('sha1').update(body).digest('hex')}"`
    response.writeHead(request.headers['if-none-match'] === etag ? 304 : 200, {
      etag,
      'content-type': MIME_TYPES[extname(file)] ?? 'application/octet-stream',
      ...headers,
    })
    response.end(request.method === 'HEAD' ? undefined : body)
  } catch (error) {
    console.error(error)
    fail(response, 500, headers)
  }
}

function decodePath(url) {
  try {
    return decodeURIComponent(new URL(url ?? '/', 'http://localhost').pathname)
  } catch {
    return null
  }
}

function fail(response, status, headers) {
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8', ...headers })
  response.end(`${status}\n`)
}

async function listen(server, port) {
  for (let attempt = 0; attempt < 50; attempt++) {
    const tried = port === 0 ? 0 : port + attempt
    const bound = await new Promise((resolve, reject) => {
      const onError = (error) => (error.code === 'EADDRINUSE' ? resolve(null) : reject(error))
      server.once('error', onError)
      server.listen(tried, '127.0.0.1', () => {
        server.removeListener('error', onError)
        resolve(server.address().port)
      })
    })
    if (bound !== null) return bound
  }
  throw new Error(`no free port from ${port} on`)
}
