import { formatHashParams } from '../base/hash-params.ts'
import { DocsPageSession } from '../sim/code-blocks/page-session.ts'
import type { CodeBlockWorkerResponse, CodeBlockWorkerRequest } from '../model/doc-blocks.ts'
import { formatPos } from '../model/position-text.ts'
import { encodeRecording } from '../model/recording/encode-recording.ts'
import { DEFAULT_RELEASE, parseRelease, type EtcdRelease } from '../model/releases/release-name.ts'

/**
 * Message port of the cluster behind `etcd-run.js`. Normally this runs as a worker. If the browser forbids that
 * (cross-origin, `file:` or a policy), it runs as a page script and uses the port that the page provides.
 */
const port = (self as { etcdscopePort?: MessagePort }).etcdscopePort ?? (self as unknown as MessagePort)

let page: { readonly release: EtcdRelease; readonly session: DocsPageSession } | null = null

port.onmessage = ({ data }: MessageEvent<CodeBlockWorkerRequest>) => {
  try {
    port.postMessage(handleMessage(data))
  } catch (error) {
    port.postMessage({ release: '', results: [], error: String(error) } satisfies CodeBlockWorkerResponse)
  }
}

function handleMessage(message: CodeBlockWorkerRequest): CodeBlockWorkerResponse {
  if (message.action === 'open') {
    const release = parseRelease(message.release ?? DEFAULT_RELEASE)
    if (!release.ok) throw new Error(release.error)
    page = { release: release.value, session: new DocsPageSession(message.blocks, release.value) }
    return { release: page.release, results: [] }
  }
  if (page === null) throw new Error('No page is open.')
  const { release, session } = page
  if (message.action === 'picture') {
    const { recording, from, to } = session.replayFor(message.block)
    const link = formatHashParams({
      v: '1',
      r: encodeRecording(recording),
      t: formatPos({ at: from, seq: 0 }),
    })
    return { release, results: [], picture: { link, until: to } }
  }
  return { release, results: session.act(message) }
}
