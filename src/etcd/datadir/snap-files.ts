import { idToHex } from '../../base/id64.ts'
import type { Snapshot } from '../../model/pb/raftpb.ts'
import { decodeSnapFile, isSnapFileName, readSnapBytes, readSnapFileCrc } from '../snap/snap-file.ts'
import type { DataDirFile } from './data-file.ts'
import type { Json } from '../../base/big-json.ts'

export interface ParsedSnapFile {
  readonly name: string
  readonly size: number
  readonly crc: number
  /** The decoded snapshot, or null if the file is corrupt. etcd renames such a file to `.broken` and skips it. */
  readonly snapshot: Snapshot | null
  /** etcd's error message for a corrupt file, otherwise null. */
  readonly error: string | null
}

/** Parses all `.snap` files, sorted by name, oldest first. */
export function readSnapFiles(files: ReadonlyMap<string, DataDirFile>): ParsedSnapFile[] {
  return [...files.values()]
    .map((file) => ({ file, name: file.path.slice(file.path.lastIndexOf('/') + 1) }))
    .filter(({ name }) => isSnapFileName(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ file, name }) => {
      const bytes = readSnapBytes(file.source)
      const read = decodeSnapFile(bytes)
      const snapshot = read.ok ? read.value : null
      return {
        name,
        size: file.source.size,
        crc: readSnapFileCrc(bytes),
        snapshot,
        error: read.ok ? null : read.error,
      }
    })
}

/** Converts a member's `snap/` directory to JSON. `snaps` is the result of `readSnapFiles(files)`. */
export function snapDirToJson(
  files: ReadonlyMap<string, DataDirFile>,
  snaps: readonly ParsedSnapFile[],
): Json {
  const others = [...files.keys()].filter((name) => name !== 'db' && !isSnapFileName(name)).sort()
  return { files: snaps.map(snapFileToJson), other_files: others }
}

function snapFileToJson({ name, size, crc, snapshot }: ParsedSnapFile): Json {
  const confState = snapshot?.metadata.confState
  const conf_state: Record<string, Json> = {}
  if (confState !== undefined) {
    const { voters, learners, votersOutgoing, learnersNext, autoLeave } = confState
    if (voters.length > 0) conf_state.voters = voters.map(idToHex)
    if (learners.length > 0) conf_state.learners = learners.map(idToHex)
    if (votersOutgoing.length > 0) conf_state.voters_outgoing = votersOutgoing.map(idToHex)
    if (learnersNext.length > 0) conf_state.learners_next = learnersNext.map(idToHex)
    conf_state.auto_leave = autoLeave
  }
  return {
    name,
    size,
    crc: crc.toString(16).padStart(8, '0'),
    crc_ok: snapshot !== null,
    index: snapshot?.metadata.index ?? 0,
    term: snapshot?.metadata.term ?? 0,
    conf_state: confState === undefined ? null : conf_state,
    data_bytes: snapshot?.data?.length ?? 0,
  }
}
