import type { ByteSource } from './byte-source.ts'

/** Read-only access to the files under one directory, on a simulated disk or in a data dir that the user opened. */
export interface FileSet {
  /** Returns all file paths, sorted. */
  paths(): readonly string[]
  /** Opens the file at `path`, which must exist. */
  source(path: string): ByteSource
}
