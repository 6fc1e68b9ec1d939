import { PageSession } from '../engine/docs/page-session.ts'
import type { BlockAct, FromBlocksWorker, PageBlock, ToBlocksWorker } from '../run/blocks.ts'
import { printPos } from '../run/position-text.ts'
import { NEWEST, parseRelease, type Release } from '../run/releases/release-name.ts'
import { withLateFiles } from './late-files.ts'

/**
 * The cluster behind `etcd-run.js`. It is a worker where it can be. Where the browser allows none (another origin, a file, a policy) it is a
 * script of the page, which has left it a port.
 */
const port = (self as { etcdscopePort?: MessagePort }).etcdscopePort ?? (self as unknown as MessagePort)

interface Page {
  readonly blocks: readonly PageBlock[]
  readonly release: Release
  /** What the reader has done so far: the session can be made again of it. */
  readonly acts: BlockAct[]
  session: PageSession | null
}

let page: Page | null = null
let turn = Promise.resolve()

port.onmessage = ({ data }: MessageEvent<ToBlocksWorker>) => {
  turn = turn
    .then(() => answer(data))
    .catch((error: unknown): FromBlocksWorker => ({ release: '', answers: [], error: String(error) }))
    .then((reply) => port.postMessage(reply))
}

async function answer(message: ToBlocksWorker): Promise<FromBlocksWorker> {
  if (message.does === 'open') {
    const release = parseRelease(message.release ?? NEWEST)
    if (!release.ok) throw new Error(release.error)
    page = { blocks: message.blocks, release: release.value, acts: [], session: null }
    return { release: page.release, answers: [] }
  }
  const open = page
  if (open === null) throw new Error('No page is open.')
  const { release } = open
  if (message.does === 'picture') {
    const { encodeRecording } = await import('../run/recording/encode-recording.ts')
    const { recording, from, to } = sessionOf(open).picture(message.block)
    const link = `v=1&r=${encodeRecording(recording)}&t=${printPos({ at: from, seq: 0 })}`
    return { release, answers: [], picture: { link, until: to } }
  }
  const answers = await withLateFiles((anew) => {
    if (anew) open.session = null
    return sessionOf(open).act(message)
  })
  open.acts.push(message)
  return { release, answers }
}

function sessionOf(open: Page): PageSession {
  if (open.session !== null) return open.session
  const session = new PageSession(open.blocks, open.release)
  for (const act of open.acts) session.act(act)
  return (open.session = session)
}
