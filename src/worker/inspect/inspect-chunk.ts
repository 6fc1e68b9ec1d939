import type { ByteSource } from '../../base/byte-source.ts'
import { err, ok, type Result } from '../../base/result.ts'
import type { InspectQuery, InspectResponse, UserOpenedFile } from '../../model/protocol/view/inspect.ts'
import { DataDirInspector } from './inspector.ts'
import { readTextFiles, selectTextFiles, type SourceFile } from './read-text-files.ts'

/** Each worker holds one set of open files, for its whole lifetime. */
const inspector = new DataDirInspector()
let textReader: ReturnType<typeof readTextFiles> | null = null

/**
 * Handles a request from the Inspect page. Returns an error if a file changed after it was selected, which the browser
 * signals by throwing.
 */
export function handleInspectRequest(request: InspectQuery): Result<InspectResponse> {
  try {
    if (request.about === 'open') return inspector.open(request.files.map(toSourceFile))
    if (request.about === 'open-text') {
      const files = selectTextFiles(request.files.map(toSourceFile))
      textReader = readTextFiles(files)
      return ok({ about: 'open-text', found: files.length > 0 })
    }
    if (request.about !== 'read-text') return inspector.query(request)
    const step = textReader?.next().value ?? err('Nothing is open.')
    return step.ok ? ok({ about: 'read-text', progress: step.value }) : step
  } catch (error) {
    if (!(error instanceof DOMException)) throw error
    return err(`A file can no longer be read (${error.name}): choose it again.`)
  }
}

/** Synchronous file reader, available only in workers. */
declare const FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer }

function toSourceFile({ path, blob }: UserOpenedFile): SourceFile {
  return { path, source: blobSource(blob as Blob) }
}

/** Wraps a file that the user opened as a byte source that reads ranges on demand. */
function blobSource(blob: Blob): ByteSource {
  const reader = new FileReaderSync()
  const read = (from: number, to: number): Uint8Array =>
    new Uint8Array(reader.readAsArrayBuffer(blob.slice(from, Math.min(to, blob.size))))
  return { size: blob.size, read }
}
