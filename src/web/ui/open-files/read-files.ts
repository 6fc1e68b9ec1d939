import { err } from '../../../base/result.ts'
import type { OpenFilesResponse } from '../../../model/protocol/queries.ts'
import type { Session } from '../../session/session.ts'
import { WorkerClient } from '../../session/worker-client.ts'
import type { DroppedItem } from '../kit/dropped-items.ts'
import { collectFiles } from './collect-files.ts'

/** Reads files in a worker of their own, so that a malicious one cannot stop the user's cluster. Aborting terminates it. */
export async function readFiles(
  session: Session,
  items: readonly DroppedItem[],
  signal: AbortSignal,
): Promise<OpenFilesResponse> {
  const client = new WorkerClient()
  signal.addEventListener('abort', () => client.disconnect())
  try {
    const files = await collectFiles(items)
    if (!files.ok) return files
    client.connect(await session.spawnWorker())
    signal.throwIfAborted()
    const response = await client.request({ kind: 'open-files', files: files.value })
    return response.ok ? response.value : err('unreadable')
  } catch {
    return err('unreadable')
  } finally {
    client.disconnect()
  }
}
