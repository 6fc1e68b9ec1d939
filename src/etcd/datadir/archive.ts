import { Gunzip, Unzip, UnzipInflate } from 'fflate'

import type { ByteSource } from '../../base/byte-source.ts'
import { ok, err, type Result } from '../../base/result.ts'
import type { DataDirProblem } from '../../model/recording/data-dirs.ts'
import { hasBoltMagic, MAX_OPENED_FILES, type DataDirFile, SparseFileBuilder } from './data-file.ts'
import { TarReader } from './tar.ts'
import { isAllZeros } from '../../base/bytes.ts'

/**
 * Limit on an archive's uncompressed size: enough for a few members with preallocated WAL segments, whose zeros take no
 * memory.
 */
const MAX_INFLATED_BYTES = 2 * 1024 ** 3
/** Limit on an archive's uncompressed size, not counting runs of zeros. */
const MAX_NONZERO_BYTES = 512 * 1024 ** 2
/** Compressed bytes to inflate at a time, so at most about 16 MB is produced between limit checks. */
const CHUNK_BYTES = 16 * 1024

type ExtractedFiles = Result<readonly DataDirFile[], DataDirProblem>

/** Returns the files inside an archive, or the file itself if it is not an archive. */
export function extractIfArchive(path: string, source: ByteSource): ExtractedFiles {
  return extractArchive(path, source) ?? ok([{ path, source }])
}

/**
 * Extracts the files of a `.tar`, `.tar.gz` or `.zip`, or a single gzipped db, which is named after `path`. Returns
 * null if the bytes are not an archive.
 */
function extractArchive(path: string, source: ByteSource): ExtractedFiles | null {
  const head = source.read(0, 512)
  if (UNSUPPORTED_MAGIC.some((magic) => magic.every((byte, i) => head[i] === byte)))
    return err('unsupported-archive')
  if (head[0] === 0x1f && head[1] === 0x8b) return extractGzip(path, source)
  if (head[0] === 0x50 && head[1] === 0x4b && (head[2] === 3 || head[2] === 5)) return extractZip(source)
  if (String.fromCharCode(...head.subarray(257, 262)) === 'ustar') return extractTar(source)
  return null
}

/** The first bytes of xz, zstd, bzip2 and 7z files. */
const UNSUPPORTED_MAGIC = [
  [0xfd, 0x37, 0x7a, 0x58, 0x5a],
  [0x28, 0xb5, 0x2f, 0xfd],
  [0x42, 0x5a, 0x68],
  [0x37, 0x7a, 0xbc, 0xaf],
] as const

function extractTar(source: ByteSource): ExtractedFiles {
  const tar = new TarReader()
  const budget = new SizeBudget()
  for (let at = 0; at < source.size && tar.problem === null && !budget.exceeded; at += CHUNK_BYTES) {
    const chunk = source.read(at, Math.min(at + CHUNK_BYTES, source.size))
    if (budget.consume(chunk)) tar.feed(chunk)
  }
  return budget.exceeded ? err('too-large') : finishTar(tar)
}

function extractGzip(path: string, source: ByteSource): ExtractedFiles {
  const tar = new TarReader()
  const singleFile = new SparseFileBuilder()
  const budget = new SizeBudget()
  let isDb: boolean | null = null
  const gunzip = new Gunzip((chunk) => {
    if (chunk.length === 0 || !budget.consume(chunk)) return
    isDb ??= hasBoltMagic(chunk)
    if (isDb) singleFile.add(chunk)
    else tar.feed(chunk)
  })
  const error = inflateInChunks(source, budget, (chunk, isLast) => {
    gunzip.push(chunk, isLast)
    return tar.problem === null && !tar.ended
  })
  // What follows a complete tar need not be gzip: bsdtar pads its standard output with zeros.
  if (error !== null && !tar.ended) return err(error)
  const name = path.slice(path.lastIndexOf('/') + 1).replace(/\.gz$/, '')
  return isDb === true ? ok([singleFile.finish(name)]) : finishTar(tar)
}

function finishTar(tar: TarReader): ExtractedFiles {
  tar.finish()
  return tar.problem === null ? ok(tar.files) : err(tar.problem)
}

function extractZip(source: ByteSource): ExtractedFiles {
  const files: DataDirFile[] = []
  const budget = new SizeBudget()
  let problem: DataDirProblem | null = null
  let open = 0
  const unzip = new Unzip((file) => {
    const builder = new SparseFileBuilder()
    if (files.length + open >= MAX_OPENED_FILES) problem = 'too-many-files'
    if (problem !== null) return
    open++
    file.ondata = (error, chunk, final) => {
      if (error !== null) problem = 'bad-archive'
      else if (budget.consume(chunk)) builder.add(chunk)
      if (!final) return
      open--
      // Windows PowerShell 5.1 writes backslashes, although the format requires slashes.
      const path = file.name.replaceAll('\\', '/')
      if (!path.endsWith('/')) files.push(builder.finish(path))
    }
    file.start()
  })
  unzip.register(UnzipInflate)
  const error = inflateInChunks(source, budget, (chunk, isLast) => {
    unzip.push(chunk, isLast)
    return problem === null
  })
  const reason = error ?? problem ?? (open > 0 ? 'bad-archive' : null)
  return reason === null ? ok(files) : err(reason)
}

/**
 * Feeds the archive to `push` in chunks until it returns false. Returns the problem, or null on success. fflate
 * throws on corrupt input.
 */
function inflateInChunks(
  source: ByteSource,
  budget: SizeBudget,
  push: (chunk: Uint8Array, isLast: boolean) => boolean,
): DataDirProblem | null {
  try {
    for (let at = 0; at < source.size; at += CHUNK_BYTES) {
      const end = Math.min(at + CHUNK_BYTES, source.size)
      const wantsMore = push(source.read(at, end), end === source.size)
      if (budget.exceeded) return 'too-large'
      if (!wantsMore) return null
    }
    return null
  } catch {
    return 'bad-archive'
  }
}

class SizeBudget {
  exceeded = false
  private left = MAX_INFLATED_BYTES
  private kept = MAX_NONZERO_BYTES

  consume(chunk: Uint8Array): boolean {
    this.left -= chunk.length
    if (this.kept > 0 && !isAllZeros(chunk)) this.kept -= chunk.length
    this.exceeded = this.left < 0 || this.kept <= 0
    return !this.exceeded
  }
}
