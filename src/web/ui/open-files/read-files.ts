import { err, ok, type Result } from '../../../base/result.ts'
import type { OpenFilesResponse, UserFile } from '../../../model/protocol/queries.ts'
import type { Session } from '../../session/session.ts'
import { WorkerClient } from '../../session/run/worker-client.ts'
import type { DroppedItem } from '../kit/files.ts'
import type { DataDirProblem } from '../../../model/recording/data-dirs.ts'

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

const MAX_FILES = 10_000
const MAX_DEPTH = 8

/** Lists chosen or dropped files, and those inside folders. Rejects if the browser cannot read one. */
async function collectFiles(
  items: readonly DroppedItem[],
): Promise<Result<readonly UserFile[], DataDirProblem>> {
  const found: UserFile[] = []
  for (const item of items) {
    if (item instanceof File) found.push({ path: item.webkitRelativePath || item.name, blob: item })
    else await walk(item, item.name, 0, found)
  }
  return found.length > MAX_FILES ? err('too-many-files') : ok(found)
}

async function walk(entry: FileSystemEntry, path: string, depth: number, found: UserFile[]): Promise<void> {
  if (found.length > MAX_FILES || depth > MAX_DEPTH) return
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) =>
      (entry as FileSystemFileEntry).file(resolve, reject),
    )
    found.push({ path, blob: file })
    return
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader()
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    )
    if (batch.length === 0) return
    for (const child of batch) await walk(child, `${path}/${child.name}`, depth + 1, found)
  }
}
