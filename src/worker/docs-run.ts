import { PageSession } from '../sim/code-blocks/page-session.ts'
import type { FromBlocksWorker, ToBlocksWorker } from '../model/blocks.ts'
import { printPos } from '../model/position-text.ts'
import { encodeRecording } from '../model/recording/encode-recording.ts'
import { NEWEST, parseRelease, type Release } from '../model/releases/release-name.ts'

/**
 * The cluster behind `etcd-run.js`. It is a worker where it can be. Where the browser allows none (another origin, a file, a policy) it is a
 * script of the page, which has left it a port.
 */
const port = (self as { etcdscopePort?: MessagePort }).etcdscopePort ?? (self as unknown as MessagePort)

let page: { readonly release: Release; readonly session: PageSession } | null = null

port.onmessage = ({ data }: MessageEvent<ToBlocksWorker>) => {
  try {
    port.postMessage(answer(data))
  } catch (error) {
    port.postMessage({ release: '', answers: [], error: String(error) } satisfies FromBlocksWorker)
  }
}

function answer(message: ToBlocksWorker): FromBlocksWorker {
  if (message.does === 'open') {
    const release = parseRelease(message.release ?? NEWEST)
    if (!release.ok) throw new Error(release.error)
    page = { release: release.value, session: new PageSession(message.blocks, release.value) }
    return { release: page.release, answers: [] }
  }
  if (page === null) throw new Error('No page is open.')
  const { release, session } = page
  if (message.does === 'picture') {
    const { recording, from, to } = session.picture(message.block)
    const link = `v=1&r=${encodeRecording(recording)}&t=${printPos({ at: from, seq: 0 })}`
    return { release, answers: [], picture: { link, until: to } }
  }
  return { release, answers: session.act(message) }
}
