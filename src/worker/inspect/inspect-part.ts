import type { ByteSource } from '../../base/byte-source.ts'
import { refuse, type Result } from '../../base/result.ts'
import type { InspectQuestion, InspectView } from '../../model/protocol/view/inspect.ts'
import { Inspector } from './inspector.ts'

/** One worker holds one set of files; it ends with them. */
const inspector = new Inspector()

/** Answers the Inspect lens. A file that changed since it was chosen is a refusal: the browser tells it by throwing. */
export function inspectFiles(question: InspectQuestion): Result<InspectView> {
  try {
    if (question.about !== 'open') return inspector.answer(question)
    return inspector.open(
      question.files.map(({ path, blob }) => ({ path, source: blobSource(blob as Blob) })),
    )
  } catch (error) {
    if (!(error instanceof DOMException)) throw error
    return refuse(`A file cannot be read any more (${error.name}): choose it again.`)
  }
}

/** In this part because both unpack: what two late parts share would be in the first. */
export { refusesDataDirs } from '../../model/data-dirs/parse-data-dirs.ts'

/** Of a worker's global scope: reads while the thread waits. */
declare const FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer }

/** A file that the reader opened: its bytes are read when they are asked for, and never as a whole. */
function blobSource(blob: Blob): ByteSource {
  const reader = new FileReaderSync()
  const read = (from: number, to: number): Uint8Array =>
    new Uint8Array(reader.readAsArrayBuffer(blob.slice(from, Math.min(to, blob.size))))
  return { size: blob.size, read }
}
