import { formatHashParams } from '../../../base/hash-params.ts'
import { DocsPageSession } from './page-session.ts'
import type { CodeBlockRequests } from '../model/doc-blocks.ts'
import { formatPos } from '../../../model/position-text.ts'
import { encodeRecording } from '../../../model/recording/encode-recording.ts'
import { DEFAULT_RELEASE, parseRelease } from '../../../model/releases/release-name.ts'
import type { RequestMessage, RequestOf, ResponseMessage } from '../../../base/request-client.ts'

/**
 * Message port of the cluster behind `etcd-run.js`. Normally this runs as a worker. If the browser forbids that
 * (cross-origin, `file:` or a policy), it runs as a page script and uses the port that the page provides.
 */
const port = (self as { etcdscopePort?: MessagePort }).etcdscopePort ?? (self as unknown as MessagePort)

type Request = RequestOf<CodeBlockRequests>

let session: DocsPageSession | null = null

port.onmessage = ({ data: { id, request } }: MessageEvent<RequestMessage<Request>>) => {
  const post = (message: ResponseMessage<string>): void => port.postMessage(message)
  try {
    post({ kind: 'done', id, response: handleRequest(request) })
  } catch (error) {
    post({ kind: 'failed', id, error: String(error) })
  }
}

function handleRequest(request: Request): CodeBlockRequests[Request['kind']]['response'] {
  if (request.kind === 'open') {
    const release = parseRelease(request.release ?? DEFAULT_RELEASE)
    if (!release.ok) throw new Error(release.error)
    session = new DocsPageSession(request.blocks, release.value)
    return { release: release.value }
  }
  if (session === null) throw new Error('No page is open.')
  if (request.kind === 'act') return session.act(request)
  const { recording, from, to } = session.replayFor(request.block)
  const link = formatHashParams({ v: '1', r: encodeRecording(recording), t: formatPos({ at: from, seq: 0 }) })
  return { link, until: to }
}
