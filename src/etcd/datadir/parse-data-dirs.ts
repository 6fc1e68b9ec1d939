import { deflateSync } from 'fflate'

import { fromBase64url, toBase64url } from '../../base/bytes.ts'
import { ID_NONE } from '../../base/id64.ts'
import { err, type Result, ok } from '../../base/result.ts'
import * as pb from '../pb/schema.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import {
  type DataDirFileBytes,
  type DataDirMember,
  type ImportedDataDirs,
  cacheDataDirs,
  MEMBERSHIP_STATUSES,
} from '../../model/recording/data-dirs.ts'
import { inflateBounded } from '../../model/recording/text-link.ts'
import type { Name } from '../../model/name.ts'

/** Maximum total size of all imported files, excluding the zero padding at the end of WAL segments. */
export const MAX_DATA_DIRS_BYTES = 128 * 1024 * 1024
/** The most members that can be imported, and the most files of each. */
export const MAX_MEMBERS = 9
const MAX_FILES = 1000

const FILE_SCHEMA = pb.message<DataDirFileBytes>({
  path: pb.required(1, 'path', pb.string),
  bytes: pb.required(2, 'bytes', pb.bytes),
})

const MEMBER_SCHEMA = pb.message<DataDirMember>({
  name: pb.required(1, 'name', pb.string),
  id: pb.required(2, 'id', pb.id),
  membership: pb.required(3, 'membership', pb.enumOf(MEMBERSHIP_STATUSES)),
  unstarted: pb.required(4, 'unstarted', pb.bool),
  files: pb.repeated(5, 'files', FILE_SCHEMA, MAX_FILES),
})

/** The format of data dirs in a recording, before compression. This message is ours, not etcd's. */
const DATA_DIRS_SCHEMA = pb.message<ImportedDataDirs>({
  clusterId: pb.required(1, 'cluster_id', pb.id),
  confChangeIndex: pb.required(2, 'conf_change_index', pb.int),
  forceNewClusterMember: pb.required(3, 'force_new_cluster_member', pb.string),
  members: pb.repeated(4, 'members', MEMBER_SCHEMA, MAX_MEMBERS),
})

const DAMAGED_MESSAGE = 'its data dirs are damaged, or larger than 128 MB'

/** Parses and validates the output of `encodeDataDirs` for the given member names, using bounded memory. */
function parseDataDirs(text: string, names: readonly Name[]): Result<ImportedDataDirs> {
  const bytes = fromBase64url(text)
  const message = bytes === null ? 'broken' : inflateBounded(bytes, MAX_DATA_DIRS_BYTES + METADATA_BYTES)
  if (typeof message === 'string') return err(DAMAGED_MESSAGE)
  const dirs = DATA_DIRS_SCHEMA.decode(message)
  if (!dirs.ok) return err(DAMAGED_MESSAGE)
  const { members, forceNewClusterMember } = dirs.value
  const isValid =
    members.length === names.length &&
    members.every(({ name, id }, i) => name === names[i] && id !== ID_NONE) &&
    new Set(members.map(({ id }) => id)).size === members.length &&
    members.every(({ files }) => areValidFiles(files)) &&
    (forceNewClusterMember === '' ||
      members.some(({ name, files }) => name === forceNewClusterMember && files.length > 0))
  return isValid ? dirs : err(DAMAGED_MESSAGE)
}

/** Allowance for names, paths and other metadata on top of the file contents. */
const METADATA_BYTES = 1024 * 1024
const FILE_PATH = /^member\/(wal|snap)\/[\w.-]{1,100}$/

function areValidFiles(files: readonly DataDirFileBytes[]): boolean {
  return (
    files.every(({ path }) => FILE_PATH.test(path)) &&
    new Set(files.map(({ path }) => path)).size === files.length
  )
}

/** Parses and caches the data dirs of a config. Returns an error message if they are invalid, otherwise null. */
export function validateDataDirs(config: ClusterConfig): string | null {
  if (config.dataDirs === undefined) return null
  const names = config.initialCluster.map(({ name }) => name)
  const dirs = parseDataDirs(config.dataDirs, names)
  if (dirs.ok) cacheDataDirs(config, dirs.value)
  return dirs.ok ? null : `This recording is invalid: ${dirs.error}.`
}

/** Maximum size after compression. In base64, that is the longest `dataDirs` that a recording may have. */
const MAX_DEFLATED_BYTES = 12 * 1024 * 1024

/** Encodes data dirs for `ClusterConfig.dataDirs`. Returns an error if they are too large. */
export function encodeDataDirs(dirs: ImportedDataDirs): Result<string, 'too-large'> {
  const bytes = dirs.members.reduce(
    (sum, { files }) => sum + files.reduce((all, file) => all + file.bytes.length, 0),
    0,
  )
  if (bytes > MAX_DATA_DIRS_BYTES) return err('too-large')
  const deflated = deflateSync(DATA_DIRS_SCHEMA.encode(dirs))
  return deflated.length > MAX_DEFLATED_BYTES ? err('too-large') : ok(toBase64url(deflated))
}
