import { fromBase64url } from '../../base/base64url.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'
import { err, type Result } from '../../base/result.ts'
import { decodeProto, type ProtoWireReader } from '../pb/wire.ts'
import type { ClusterConfig } from '../recording/config.ts'
import {
  type DataDirFileBytes,
  type DataDirMember,
  type ImportedDataDirs,
  cacheDataDirs,
  MEMBERSHIP_STATUSES,
} from './data-dirs.ts'
import { inflateBounded } from '../recording/inflate-bounded.ts'
import type { Name } from '../input/input.ts'

/** Maximum total size of all imported files, excluding the zero padding at the end of WAL segments. */
export const MAX_DATA_DIRS_BYTES = 128 * 1024 * 1024

const DAMAGED_MESSAGE = 'its data dirs are damaged, or larger than 128 MB'

/** Parses and validates the output of `encodeDataDirs` for the given member names, using bounded memory. */
export function parseDataDirs(text: string, names: readonly Name[]): Result<ImportedDataDirs> {
  const bytes = fromBase64url(text)
  const message = bytes === null ? 'broken' : inflateBounded(bytes, MAX_DATA_DIRS_BYTES + METADATA_BYTES)
  if (typeof message === 'string') return err(DAMAGED_MESSAGE)
  const dirs = decodeProto(readDirs, message)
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
const MAX_FILES = 1000

function areValidFiles(files: readonly DataDirFileBytes[]): boolean {
  return (
    files.length <= MAX_FILES &&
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

function readDirs(fields: ProtoWireReader): ImportedDataDirs {
  const dirs = {
    clusterId: ID_NONE,
    confChangeIndex: 0,
    forceNewClusterMember: '',
    members: [] as DataDirMember[],
  }
  while (fields.next()) {
    if (fields.field === 1) dirs.clusterId = fields.id()
    else if (fields.field === 2) dirs.confChangeIndex = fields.number()
    else if (fields.field === 3) dirs.forceNewClusterMember = fields.string()
    else if (fields.field === 4) dirs.members.push(fields.record(readMember))
    else fields.skip()
  }
  return dirs
}

function readMember(fields: ProtoWireReader): DataDirMember {
  let [name, id, membership, unstarted]: [Name, Id64, DataDirMember['membership'], boolean] = [
    '',
    ID_NONE,
    'voter',
    false,
  ]
  const files: DataDirFileBytes[] = []
  while (fields.next()) {
    if (fields.field === 1) name = fields.string()
    else if (fields.field === 2) id = fields.id()
    else if (fields.field === 3) membership = fields.oneOf(MEMBERSHIP_STATUSES)
    else if (fields.field === 4) unstarted = fields.bool()
    else if (fields.field === 5) files.push(fields.record(readFile))
    else fields.skip()
  }
  return { name, id, membership, unstarted, files }
}

function readFile(fields: ProtoWireReader): DataDirFileBytes {
  let path = ''
  let bytes: Uint8Array = new Uint8Array(0)
  while (fields.next()) {
    if (fields.field === 1) path = fields.string()
    else if (fields.field === 2) bytes = fields.bytes()
    else fields.skip()
  }
  return { path, bytes }
}
