import type { ByteSource } from '../../base/byte-source.ts'
import { err, type Result } from '../../base/result.ts'
import type { InspectQuery, InspectResponse } from '../../model/protocol/view/inspect.ts'
import { DataDirInspector } from './inspector.ts'

/** Each worker holds one set of open files, for its whole lifetime. */
const inspector = new DataDirInspector()

/**
 * Handles a request from the Inspect page. Returns an error if a file changed after it was selected, which the browser
 * signals by throwing.
 */
export function handleInspectRequest(request: InspectQuery): Result<InspectResponse> {
  try {
    if (request.about !== 'open') return inspector.query(request)
    return inspector.open(request.files.map(({ path, blob }) => ({ path, source: blobSource(blob as Blob) })))
  } catch (error) {
    if (!(error instanceof DOMException)) throw error
    return err(`A file can no longer be read (${error.name}): choose it again.`)
  }
}

/** Re-exported here because both decompress, and code shared by two lazy chunks would end up in the entry chunk. */
export { validateDataDirs } from '../../model/data-dirs/parse-data-dirs.ts'

/** Synchronous file reader, available only in workers. */
declare const FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer }

/** Wraps a file that the user opened as a byte source that reads ranges on demand. */
function blobSource(blob: Blob): ByteSource {
  const reader = new FileReaderSync()
  const read = (from: number, to: number): Uint8Array =>
    new Uint8Array(reader.readAsArrayBuffer(blob.slice(from, Math.min(to, blob.size))))
  return { size: blob.size, read }
}
