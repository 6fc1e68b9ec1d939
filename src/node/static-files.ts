/** Serves a built site for `npm start`, `etcdscope serve`, the tests and the tools. */
import { lookup } from 'mrmime'
import { once } from 'node:events'
import { createServer, type RequestListener, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import sirv from 'sirv'

import { LOOPBACK_HOST } from './loopback.ts'

export type FileContent = string | Uint8Array

export interface StaticFileOptions {
  readonly root: string
  /** The URL path that `root` is served under, with a slash at both ends. */
  readonly prefix?: string
  /** Sent with every response. */
  readonly headers?: Readonly<Record<string, string>>
  /** Called with the path and query of each request. */
  readonly onRequest?: (url: string) => void
  /** Supplies the content of a file that `root` lacks, given its relative path. Null means 404. */
  readonly render?: (path: string) => FileContent | null | Promise<FileContent | null>
}

export interface StaticFileServer {
  /** The URL of `root`. */
  readonly url: string
  readonly close: () => Promise<void>
}

/** Starts a file server on loopback. Port 0 is any free port. If another port is taken, uses the next free one. */
export async function serveStaticFiles(options: StaticFileOptions, port = 0): Promise<StaticFileServer> {
  const server = createServer(createStaticFileHandler(options))
  try {
    await once(server.listen(port, LOOPBACK_HOST), 'listening')
  } catch (error) {
    if (port === 0 || (error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error
    return serveStaticFiles(options, port + 1)
  }
  return {
    url: `http://${LOOPBACK_HOST}:${(server.address() as AddressInfo).port}${options.prefix ?? '/'}`,
    close: async () => {
      server.close().closeAllConnections()
      await once(server, 'close')
    },
  }
}

/** Returns the request handler of `serveStaticFiles`, for a server that has other routes too. */
export function createStaticFileHandler(options: StaticFileOptions): RequestListener {
  const { root, prefix = '/', headers = {}, onRequest, render } = options
  // In `dev` mode, sirv looks for a file at each request, so the folder may change.
  const sendFile = sirv(root, { dev: true, etag: true })

  async function sendRendered(path: string, response: ServerResponse): Promise<void> {
    try {
      const content = (await render?.(path)) ?? null
      if (content === null) response.writeHead(404).end()
      else sendContent(response, path, content)
    } catch (error) {
      console.error(error)
      response.writeHead(500).end()
    }
  }

  return (request, response) => {
    const url = request.url ?? '/'
    onRequest?.(url)
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value)
    if (!url.startsWith(prefix)) return void response.writeHead(404).end()
    request.url = url.slice(prefix.length - 1)
    // sirv throws on a range that ends before it starts, and nothing on the site needs ranges.
    delete request.headers.range
    // sirv does not handle a read error, which would end the process.
    response.on('pipe', (file) => file.on('error', () => response.destroy()))
    sendFile(
      request,
      response,
      () => void sendRendered(url.slice(prefix.length).replace(/\?.*/, ''), response),
    )
  }
}

/** Responds with a generated file, whose content type follows from the extension of `path`. */
export function sendContent(response: ServerResponse, path: string, content: FileContent): void {
  response.setHeader('content-type', `${lookup(path) ?? 'text/plain'}; charset=utf-8`).end(content)
}
