import type { Result } from '../../base/result.ts'
import type { DataDirProblem } from '../recording/data-dirs.ts'
import type { Name } from '../name.ts'
import type { ClusterConfig } from '../recording/config.ts'

/** A file that the user chose or dropped. */
export interface UserFile {
  /** The file's name, or its path if it is inside a chosen folder. */
  readonly path: string
  /** A `Blob`. The model is compiled without the browser's types. */
  readonly blob: { readonly size: number }
}

/** How a cluster starts from real files. */
export type OpenedFilesStart =
  | { readonly kind: 'started' }
  /** The files were a snapshot, which was restored into a cluster of one. */
  | { readonly kind: 'restored' }
  /** Too few members have files for a quorum, so this one starts with `--force-new-cluster`. */
  | { readonly kind: 'alone'; readonly member: Name }
  /** The first member that exits, with etcd's message. */
  | { readonly kind: 'exited'; readonly member: Name; readonly message: string }

export type OpenFilesResponse = Result<
  { readonly config: ClusterConfig; readonly start: OpenedFilesStart },
  DataDirProblem
>

/** The seed of a run that starts from real files. */
export const OPENED_FILES_SEED = 1
