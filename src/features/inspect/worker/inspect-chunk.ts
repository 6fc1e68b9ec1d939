import type { ByteSource } from '../../../base/byte-source.ts'
import { err, type Result } from '../../../base/result.ts'
import { filterEtcdFiles, ONLY_TEXT_FILES } from '../model/filter-etcd-files.ts'
import type { InspectQuery, InspectResponse, UserOpenedFile } from '../model/protocol.ts'
import { DataDirInspector, type FileToInspect } from './inspector.ts'
import { isTextInput } from './text-input.ts'

/** Each worker holds one set of open files, for its whole lifetime. */
const inspector = new DataDirInspector()

/**
 * Handles a request from the Inspect page. Returns an error if a file changed after it was selected, which the browser
 * signals by throwing.
 */
export function handleInspectRequest(request: InspectQuery): Result<InspectResponse> {
  try {
    if (request.about !== 'open') return inspector.query(request)
    const files = request.files.map(toSourceFile)
    return isTextInput(files) ? err(ONLY_TEXT_FILES) : inspector.open(filterEtcdFiles(files))
  } catch (error) {
    if (!(error instanceof DOMException)) throw error
    return err(`A file can no longer be read (${error.name}): choose it again.`)
  }
}

/** Synchronous file reader, available only in workers. */
declare const FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer }

function toSourceFile({ path, blob }: UserOpenedFile): FileToInspect {
  return { path, source: blobSource(blob as Blob) }
}

/** Wraps a file that the user opened as a byte source that reads ranges on demand. */
function blobSource(blob: Blob): ByteSource {
  const reader = new FileReaderSync()
  const read = (from: number, to: number): Uint8Array =>
    new Uint8Array(reader.readAsArrayBuffer(blob.slice(from, Math.min(to, blob.size))))
  return { size: blob.size, read }
}
