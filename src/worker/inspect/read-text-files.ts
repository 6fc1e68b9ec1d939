import { Gunzip } from 'fflate'

import type { ByteSource } from '../../base/byte-source.ts'
import { err, ok, type Result } from '../../base/result.ts'
import { filterEtcdFiles } from '../../model/data-dirs/filter-etcd-files.ts'
import type { TextFilesProgress } from '../../model/protocol/view/inspect.ts'
import { ServerLogReader } from '../../model/server-logs/server-log-reader.ts'

export interface SourceFile {
  readonly path: string
  readonly source: ByteSource
}

/** Bytes read in one step. Deflate can expand its input a thousandfold, so gzipped files take smaller steps. */
const STEP_BYTES = { plain: 1 << 20, gzip: 1 << 16 }
const SAMPLE_BYTES = 4096
/** A file is binary if more than this share of its first characters are control characters or invalid. */
const MAX_BINARY_SHARE = 0.05
/** Longer input is not returned to the page: it is too long to be the output of etcdctl or `/metrics`. */
const MAX_RETURNED_CHARS = 2_000_000

/** Returns the text files, or none if a data dir, backup or archive is among the files, since those take precedence. */
export function selectTextFiles(files: readonly SourceFile[]): readonly SourceFile[] {
  return filterEtcdFiles(files).every(isTextFile) ? files.filter(isTextFile) : []
}

/** Returns whether a file starts with text, after decompression if it is gzipped. */
function isTextFile({ path, source }: SourceFile): boolean {
  if (/\.(wal|snap|db|tar|tgz|zip)$|(^|\/)db$/.test(path)) return false
  try {
    const sample = createDecoder(source)(source.read(0, SAMPLE_BYTES)).slice(0, SAMPLE_BYTES)
    let binary = 0
    for (const char of sample)
      if (char === '\uFFFD' || (char < ' ' && !'\t\n\r\u001B'.includes(char))) binary++
    return binary <= sample.length * MAX_BINARY_SHARE
  } catch (error) {
    if (error instanceof DOMException) throw error
    return false
  }
}

/**
 * Reads text files as server logs, one slice per step, so memory does not depend on their size. Yields the number of
 * bytes read so far. A truncated gzip file is read as far as it goes; a corrupt one is an error.
 */
export function* readTextFiles(files: readonly SourceFile[]): Generator<Result<TextFilesProgress>, void> {
  const reader = new ServerLogReader()
  const total = files.reduce((sum, { source }) => sum + source.size, 0)
  let bytes = 0
  let text = ''
  for (const { path, source } of files) {
    reader.beginFile(path)
    const decode = createDecoder(source)
    const step = isGzip(source) ? STEP_BYTES.gzip : STEP_BYTES.plain
    for (let from = 0; from < source.size; from += step) {
      const slice = source.read(from, Math.min(from + step, source.size))
      let chunk: string
      try {
        chunk = decode(slice)
      } catch {
        yield err(`${path}: gzip: invalid compressed data`)
        return
      }
      reader.push(chunk)
      if (text.length <= MAX_RETURNED_CHARS) text += chunk
      bytes += slice.length
      yield ok({ state: 'reading', fraction: bytes / total })
    }
    text += '\n'
  }
  yield ok({ state: 'done', report: reader.finish(), text: text.length <= MAX_RETURNED_CHARS ? text : '' })
}

function isGzip(source: ByteSource): boolean {
  const [first, second] = source.read(0, Math.min(2, source.size))
  return first === 0x1f && second === 0x8b
}

/** Returns a function that decodes consecutive slices of a file. It throws if gzipped data is corrupt. */
function createDecoder(source: ByteSource): (slice: Uint8Array) => string {
  // Windows PowerShell redirects output as UTF-16 with a byte order mark.
  const [first, second] = source.read(0, Math.min(2, source.size))
  const decoder = new TextDecoder(first === 0xff && second === 0xfe ? 'utf-16le' : 'utf-8')
  if (!isGzip(source)) return (slice) => decoder.decode(slice, { stream: true })
  let text = ''
  const gunzip = new Gunzip((data) => (text += decoder.decode(data, { stream: true })))
  return (slice) => {
    text = ''
    gunzip.push(slice)
    return text
  }
}
