import { AssertionError } from '../base/assert.ts'
import { BlockCache, type ByteSource } from '../base/byte-source.ts'
import { quorumSize } from '../base/quorum.ts'
import { err, ok } from '../base/result.ts'
import { extractIfArchive } from '../etcd/datadir/archive.ts'
import type { DataDirFile } from '../etcd/datadir/data-file.ts'
import { configFromDataDirs } from '../etcd/datadir/import-cluster.ts'
import { openDataDirs } from '../etcd/datadir/open-data-dirs.ts'
import type { ParsedMemberDir } from '../etcd/datadir/parsed-member.ts'
import { MEMBER_REMOVED_ERROR } from '../etcd/server/server-log.ts'
import { getDataDirs } from '../model/recording/data-dirs.ts'
import { validateDataDirs } from '../etcd/datadir/parse-data-dirs.ts'
import type { SimMicros } from '../model/position.ts'
import {
  OPENED_FILES_SEED,
  type OpenedFilesStart,
  type OpenFilesResponse,
} from '../model/protocol/queries.ts'
import type { ClusterConfig } from '../model/recording/config.ts'
import { Simulation } from '../sim/cluster/simulation.ts'
import type { QueryHandler } from './query-handler.ts'

/** Length of the trial run: enough for an election and what follows it. */
const TRIAL_MICROS: SimMicros = 3_000_000

export const handleOpenFiles: QueryHandler<'open-files'> = ({ files }) => {
  try {
    return ok(openFiles(files.map(({ path, blob }) => ({ path, source: blobSource(blob as Blob) }))))
  } catch (error) {
    // The browser throws if a file has changed since it was chosen.
    if (error instanceof DOMException) return ok(err('unreadable'))
    throw error
  }
}

/**
 * Builds a cluster from real files, and tries it out. If its members start but are too few for a quorum, the one with the
 * most up-to-date log starts alone instead.
 */
export function openFiles(chosen: readonly DataDirFile[]): OpenFilesResponse {
  const files: DataDirFile[] = []
  for (const { path, source } of chosen) {
    // Archives inside a folder stay closed.
    const inside = path.includes('/') ? ok([{ path, source }]) : extractIfArchive(path, source)
    if (!inside.ok) return inside
    for (const file of inside.value)
      files.push(file.source === source ? file : { ...file, path: `${path}/${file.path}` })
  }
  const opened = openDataDirs(files)
  if (!opened.ok) return opened
  const { members, isRestored } = opened.value
  const together = tryCluster(members, null, isRestored)
  if (!together.ok || together.value.start.kind !== 'started') return together
  const alone = chooseLoneMember(members, together.value.config)
  return alone === null ? together : tryCluster(members, alone, isRestored)
}

/** Simulates the first seconds, so that files which break the simulation never replace the user's run. */
function tryCluster(
  members: readonly ParsedMemberDir[],
  alone: number | null,
  isRestored: boolean,
): OpenFilesResponse {
  const found = configFromDataDirs(members, alone)
  if (!found.ok) return found
  const config = found.value
  if (validateDataDirs(config) !== null) return err('unreadable')
  try {
    const sim = Simulation.create(OPENED_FILES_SEED, config)
    for (let at = sim.nextAt(); at !== null && at <= TRIAL_MICROS; at = sim.nextAt()) sim.step()
    return ok({ config, start: describeStart(sim, isRestored) })
  } catch (error) {
    if (error instanceof AssertionError) return err('unreadable')
    throw error
  }
}

function describeStart({ trace, config }: Simulation, isRestored: boolean): OpenedFilesStart {
  const exit = trace.range(0, trace.length).find((event) => event.kind === 'stopped')
  if (exit !== undefined)
    return {
      kind: 'exited',
      member: exit.member,
      message: exit.why === 'fatal' ? exit.text : MEMBER_REMOVED_ERROR,
    }
  const member = getDataDirs(config)?.forceNewClusterMember ?? ''
  if (member !== '') return { kind: 'alone', member }
  return { kind: isRestored ? 'restored' : 'started' }
}

/** Returns the index of the voter with the most up-to-date log, or null if a quorum of the voters has files, or none has. */
function chooseLoneMember(members: readonly ParsedMemberDir[], config: ClusterConfig): number | null {
  const voters = getDataDirs(config)?.members.filter(({ membership }) => membership === 'voter') ?? []
  const present = members.filter(({ wal }) => voters.some(({ id }) => id === wal.metadata?.nodeId))
  const [best] = present.toSorted(
    (a, b) => b.wal.lastTerm - a.wal.lastTerm || b.wal.lastIndex - a.wal.lastIndex,
  )
  return best === undefined || present.length >= quorumSize(voters.length) ? null : members.indexOf(best)
}

/** Synchronous file reader, available only in workers. */
declare const FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer }

/** Reads ranges of a file on demand. Each read is slow, so small ones are cached. */
function blobSource(blob: Blob): ByteSource {
  const reader = new FileReaderSync()
  const read = (from: number, to: number): Uint8Array =>
    new Uint8Array(reader.readAsArrayBuffer(blob.slice(from, Math.min(to, blob.size))))
  return new BlockCache({ size: blob.size, read }, 64 * 1024, 2)
}
