import { readFileSync } from 'node:fs'

import { byteSourceFromArray } from '../../src/base/byte-source.ts'
import { decodeUtf8, EMPTY_BYTES, encodeUtf8, equalBytes, isAllZeros } from '../../src/base/bytes.ts'
import { ID_NONE, idToHex } from '../../src/base/id64.ts'
import { openBolt } from '../../src/etcd/backend/bolt-reader.ts'
import { decodeKeyBucketRow } from '../../src/etcd/backend/key-rows.ts'
import { extractIfArchive } from '../../src/etcd/datadir/archive.ts'
import type { DataDirFile } from '../../src/etcd/datadir/data-file.ts'
import { configFromDataDirs } from '../../src/etcd/datadir/import-cluster.ts'
import { openDataDirs } from '../../src/etcd/datadir/open-data-dirs.ts'
import { findMemberName, type ParsedMemberDir } from '../../src/etcd/datadir/parsed-member.ts'
import { readBackend } from '../../src/etcd/server/storage/backend-image.ts'
import { validateDataDirs } from '../../src/etcd/datadir/parse-data-dirs.ts'
import type { KeyValue } from '../../src/etcd/pb/mvccpb.ts'
import { decodeConfChange } from '../../src/etcd/pb/raftpb-codec.ts'
import { EMPTY_HARD_STATE, type Entry } from '../../src/etcd/pb/raftpb.ts'
import { configWithRelease, type ClusterConfig } from '../../src/model/recording/config.ts'
import type { ReleaseName } from '../../src/model/releases/releases.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { parseJsonWith64BitIds } from './json-ids.ts'
import { runSimTo } from './runs.ts'
import { unwrap } from './unwrap.ts'

const ARCHIVES = new Map<string, readonly DataDirFile[]>()

/** Extracts `tests/fixtures/<name>.tar.gz`, once for all tests. */
export function readFixtureArchive(name: string): readonly DataDirFile[] {
  const bytes = readFileSync(new URL(`../fixtures/${name}.tar.gz`, import.meta.url))
  const files = ARCHIVES.get(name) ?? unwrap(extractIfArchive(name, byteSourceFromArray(bytes)))
  ARCHIVES.set(name, files)
  return files
}

const CONFIGS = new WeakMap<readonly DataDirFile[], ClusterConfig>()

/**
 * Returns the config of a cluster that starts from real files, with `alone` as in `configFromDataDirs`. The usual case is
 * cached, because building a config compresses the files.
 */
export function configFromFiles(files: readonly DataDirFile[], alone: number | null = null): ClusterConfig {
  const build = () => unwrap(configFromDataDirs(unwrap(openDataDirs(files)).members, alone))
  if (alone !== null) return build()
  const config = CONFIGS.get(files) ?? build()
  CONFIGS.set(files, config)
  return config
}

/** Starts simulated members of `release` from real files, and runs until a leader has led for a while, or none can. */
export function startFromFiles(
  files: readonly DataDirFile[],
  release: ReleaseName,
  alone: number | null = null,
): Simulation {
  const config = configWithRelease(configFromFiles(files, alone), release)
  const problem = validateDataDirs(config)
  if (problem !== null) throw new Error(problem)
  const sim = Simulation.create(1, config)
  let second = 0
  while (sim.leader() === null && second < 15) runSimTo(sim, ++second)
  runSimTo(sim, second + 2)
  return sim
}

/** Describes what a cluster serves, like `after_boot` in `tests/fixtures/datadir/README.md`. Null if it has no leader. */
export function describeServedState(sim: Simulation) {
  const server = sim.leader()?.server
  if (server == null) return null
  const { kv, api, membership } = server
  return {
    revision: kv.rev,
    hashkv: kv.hashKv(),
    keys: kv.range(Uint8Array.of(0), Uint8Array.of(0)).kvs.map(describeKeyValue),
    members: membership.members.map(({ id }) => idToHex(id)),
    leases: api.lessor.all.map(({ id }) => idToHex(id)),
  }
}

/** Describes what our parsers find in a data directory, like `dirs.<member>` in `tests/fixtures/datadir/README.md`. */
export function describeDataDir(member: ParsedMemberDir) {
  const { wal, dir, snapshots } = member
  const { term, vote, commit } = wal.hardState ?? EMPTY_HARD_STATE
  const log = Array.from({ length: wal.entries }, (_, i) => wal.entryRow(i))
  const entryRows = (first: number, count: number): readonly number[] =>
    range(first, count).filter((row) => wal.type(row) === 'entry')
  const problem = wal.files.at(-1)
  return {
    cluster_id: idToHex(wal.metadata?.clusterId ?? ID_NONE),
    member_id: idToHex(wal.metadata?.nodeId ?? ID_NONE),
    name: findMemberName(member),
    hardstate: { term, vote: idToHex(vote), commit },
    entries: {
      count: log.length,
      first_index: log[0] === undefined ? 0 : wal.index(log[0]),
      last_index: wal.lastIndex,
      last_term: wal.lastTerm,
      by_kind: countByName(log.map((row) => wal.kind(row))),
      overwritten_records: entryRows(0, wal.length).length - log.length,
      conf_changes: log.flatMap((row) =>
        wal.kind(row) === 'conf_change' ? [describeConfChange(wal.entry(row)!)] : [],
      ),
    },
    wal: {
      files: wal.files.map(({ name, firstRow, rows, validBytes }) => {
        const { source } = dir.wal.get(name)!
        const indexes = entryRows(firstRow, rows).map((row) => wal.index(row))
        return {
          name,
          size: source.size,
          bytes_used: validBytes,
          rest_is_zero: isAllZeros(source.read(validBytes, source.zerosFrom ?? source.size)),
          records: rows,
          records_by_type: countByName(range(firstRow, rows).map((row) => wal.type(row) ?? 'unknown')),
          first_entry: indexes[0] ?? null,
          last_entry: indexes.at(-1) ?? null,
        }
      }),
      snapshot_records: wal.snapshots.map((record) => ({ index: record.index, term: record.term })),
      ...(wal.end.kind !== 'clean' && { problem: { file: problem?.name, offset: problem?.validBytes } }),
    },
    snap: {
      files: snapshots.map(({ metadata, data }) => ({
        index: metadata.index,
        term: metadata.term,
        conf_state: { voters: metadata.confState.voters.map(idToHex) },
        data_bytes: data?.length ?? 0,
      })),
    },
    db: describeDb(member),
  }
}

function describeDb({ db, dir }: ParsedMemberDir) {
  if (db === null) return null
  const { source } = dir.snap.get('db')!
  const bytes = source.read(0, source.size)
  const { buckets } = unwrap(openBolt(bytes))
  const { kv, leases } = unwrap(readBackend(bytes))
  const rows = (buckets.get('key') ?? []).map((row) => decodeKeyBucketRow(row)!)
  const { pageSize, pages, txid } = db.bolt
  return {
    page_size: pageSize,
    file_size: source.size,
    pages: { high_water: pages.highWater, used: pages.used, free: pages.free },
    txid,
    buckets: Object.fromEntries(db.bolt.buckets),
    consistent_index: db.consistentIndex,
    current_revision: db.currentRevision,
    hashkv: kv.hashKv(),
    cluster_version: db.known.clusterVersion,
    members: (buckets.get('members') ?? []).map(({ value }) => parseJsonWith64BitIds(decodeUtf8(value))),
    leases: leases.map(({ id, ttl }) => ({ id: idToHex(id), ttl })),
    keys: kv.range(Uint8Array.of(0), Uint8Array.of(0)).kvs.map(describeKeyValue),
    history: [...new Set(rows.map(({ main }) => main))].map((revision) => ({
      revision,
      ops: rows
        .filter(({ main }) => main === revision)
        .map(({ sub, tombstone, kv: stored }) => {
          const { key, value, create_revision, version, lease } = describeKeyValue(stored)
          return tombstone
            ? { sub, op: 'delete', key }
            : { sub, op: 'put', key, value, create_revision, version, lease }
        }),
    })),
  }
}

function describeConfChange({ index, data }: Entry) {
  const { type, nodeId, context } = unwrap(decodeConfChange(data ?? EMPTY_BYTES))
  const json = decodeUtf8(context ?? EMPTY_BYTES)
  return { index, type, node: idToHex(nodeId), context: json === '' ? null : parseJsonWith64BitIds(json) }
}

function describeKeyValue(kv: KeyValue) {
  return {
    key: formatTextOrHex(kv.key),
    value: formatTextOrHex(kv.value),
    create_revision: kv.createRevision,
    mod_revision: kv.modRevision,
    version: kv.version,
    lease: idToHex(kv.lease),
  }
}

/** Formats bytes as text if they are printable UTF-8 that cannot be mistaken for hex, and otherwise as `0x…`. */
function formatTextOrHex(bytes: Uint8Array): string {
  const text = decodeUtf8(bytes)
  const isText = !text.startsWith('0x') && PRINTABLE.test(text) && equalBytes(encodeUtf8(text), bytes)
  return isText ? text : `0x${Buffer.from(bytes).toString('hex')}`
}

const PRINTABLE = /^(?:[^\p{C}\p{Z}]|[ \n\t])*$/u

function range(first: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => first + i)
}

export function countByName(names: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const name of names) counts[name] = (counts[name] ?? 0) + 1
  return counts
}
