import { Gunzip } from 'fflate'

import type { DataDirFile } from '../../../etcd/datadir/data-file.ts'
import { filterEtcdFiles } from '../model/filter-etcd-files.ts'

const SAMPLE_BYTES = 4096
/** A file is binary if more than this share of its first characters are control characters or invalid. */
const MAX_BINARY_SHARE = 0.05

/** Returns whether the files include text, such as a server log, and no data dir, backup or archive. */
export function isTextInput(files: readonly DataDirFile[]): boolean {
  return filterEtcdFiles(files).every(isTextFile) && files.some(isTextFile)
}

function isTextFile({ path, source }: DataDirFile): boolean {
  if (/\.(wal|snap|db|tar|tgz|zip)$|(^|\/)db$/.test(path)) return false
  const sample = decodeSample(source.read(0, Math.min(SAMPLE_BYTES, source.size)))
  const binary = sample.match(/\uFFFD|[^\P{Cc}\s]/gu) ?? []
  return binary.length < sample.length * MAX_BINARY_SHARE
}

/** Decodes the start of a file, which may be gzipped. Returns an empty string if the gzip data is corrupt. */
function decodeSample(bytes: Uint8Array): string {
  const [first, second] = bytes
  // Windows PowerShell redirects output as UTF-16 with a byte order mark.
  const decoder = new TextDecoder(first === 0xff && second === 0xfe ? 'utf-16le' : 'utf-8')
  if (first !== 0x1f || second !== 0x8b) return decoder.decode(bytes)
  let text = ''
  try {
    new Gunzip((data) => (text += decoder.decode(data.subarray(0, SAMPLE_BYTES)))).push(bytes)
    return text
  } catch {
    return ''
  }
}
