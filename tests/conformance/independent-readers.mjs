import { spawnSync } from 'node:child_process'
import { closeSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

import { openDataDirs } from '../../src/etcd/datadir/open-data-dirs.ts'
import { readDataFiles } from '../../src/node/cli/data-dir-run.ts'
import { countByName, describeDataDir } from '../support/real-files.ts'
import { unwrap } from '../support/unwrap.ts'

/**
 * Folder of `waldump.py` and `boltdump.py`, which parse WAL and bbolt files and share no code with the engine. Their
 * results must match those of our parsers.
 */
const TOOLS = fileURLToPath(new URL('readers', import.meta.url))

/** Calls `read` with the files in some directories, and closes them afterward. */
export function withDataFiles(dirs, read) {
  const open = []
  try {
    return read(dirs.flatMap((dir) => unwrap(readDataFiles(dir, open))))
  } finally {
    for (const file of open) closeSync(file)
  }
}

/** Summarizes a data dir twice for comparison: `theirs` from the Python readers and `ours` from the engine's. */
export function readDataDirWithBothParsers(dir) {
  const facts = withDataFiles([dir], (files) => describeDataDir(unwrap(openDataDirs(files)).members[0]))
  const theirs = { ...theirWal(dir), db: facts.db === null ? null : theirDb(dir) }
  return { theirs, ours: { ...ourWal(facts), db: facts.db === null ? null : ourDb(facts.db) } }
}

/** Runs one of the Python readers and returns its parsed `--json` output. */
export function runPythonDataDirReader(tool, dir) {
  const { stdout, stderr } = spawnSync('python3', ['-B', `${TOOLS}/${tool}`, dir, '--json'], {
    encoding: 'utf8',
    maxBuffer: 1 << 29,
  })
  if (stdout === '') throw new Error(`${tool} ${dir}: ${stderr.trim()}`)
  // The output has one value per line. Quote the 64-bit ids, which a number cannot hold.
  return JSON.parse(stdout.replace(/(": |^\s+)(\d{16,})(?=,?$)/gm, '$1"$2"'))
}

/** Parses the member JSON in a conf change's context, turning 64-bit ids into strings. */
function parseBig(json) {
  return JSON.parse(json.replace(/([:[]\s*)(\d{16,})(?=\s*[,}\]])/g, '$1"$2"'))
}

function theirWal(dir) {
  const { files, problem } = runPythonDataDirReader('waldump.py', dir)
  const records = files.flatMap((file) => file.records)
  const of = (type) => records.filter((record) => record.type === type).map(({ data }) => data)
  const entries = of('entry')
  const log = []
  for (const entry of entries) {
    while (log.length > 0 && log.at(-1).Index >= entry.Index) log.pop()
    log.push(entry)
  }
  const state = of('state').at(-1) ?? { term: 0, vote: '0', commit: 0 }
  const metadata = of('metadata')[0] ?? { NodeID: '0', ClusterID: '0' }
  return {
    cluster_id: metadata.ClusterID,
    member_id: metadata.NodeID,
    hardstate: { term: state.term, vote: state.vote, commit: state.commit },
    entries: {
      count: log.length,
      first_index: log[0]?.Index ?? 0,
      last_index: log.at(-1)?.Index ?? 0,
      last_term: log.at(-1)?.Term ?? 0,
      overwritten_records: entries.length - log.length,
      by_kind: countByName(log.map(({ kind }) => kind)),
      conf_changes: log.filter(({ kind }) => kind === 'conf_change').map(toConfChange),
    },
    snapshots: of('snapshot').map(({ index, term }) => ({ index, term })),
    files: files.map((file) => {
      const indexes = file.records.filter(({ type }) => type === 'entry').map(({ data }) => data.Index)
      return {
        name: file.name,
        size: file.size,
        bytes_used: file.bytes_used,
        rest_is_zero: file.rest_is_zero,
        records: file.records.length,
        records_by_type: countByName(file.records.map(({ type }) => type)),
        first_entry: indexes[0] ?? null,
        last_entry: indexes.at(-1) ?? null,
      }
    }),
    problem: problem === null ? null : { file: problem.file, offset: problem.offset },
  }
}

function toConfChange({ Index, payload }) {
  const { Type, NodeID, Context } = payload
  return { index: Index, type: Type, node: NodeID, context: Context ? parseBig(Context) : null }
}

function ourWal({ cluster_id, member_id, hardstate, entries, wal }) {
  return {
    cluster_id,
    member_id,
    hardstate,
    entries,
    snapshots: wal.snapshot_records,
    files: wal.files,
    problem: wal.problem ?? null,
  }
}

function theirDb(dir) {
  const { size, page_size, pages, metas, buckets, summary } = runPythonDataDirReader('boltdump.py', dir)
  const rows = (name) => buckets.find((bucket) => bucket.name === name)?.rows ?? []
  const newest = metas.filter(({ ok }) => ok).sort((a, b) => b.txid - a.txid)[0]
  return {
    page_size,
    file_size: size,
    pages,
    txid: newest?.txid ?? 0,
    buckets: Object.fromEntries(buckets.map(({ name, count }) => [name, count])),
    consistent_index: summary.consistent_index,
    hashkv: summary.hashkv,
    members: rows('members').map(({ value }) => value),
    leases: rows('lease').map(({ ID, TTL }) => `${ID} ${TTL}`),
    history: rows('key').map(({ rev, sub, op, key, value, create_revision, version, lease }) =>
      [rev, sub, op, key, ...(op === 'put' ? [value, create_revision, version, lease ?? '0'] : [])].join(' '),
    ),
  }
}

function ourDb(db) {
  return {
    page_size: db.page_size,
    file_size: db.file_size,
    pages: db.pages,
    txid: db.txid,
    buckets: db.buckets,
    consistent_index: db.consistent_index,
    hashkv: db.hashkv,
    members: db.members,
    leases: db.leases.map(({ id, ttl }) => `${id} ${ttl}`),
    history: db.history.flatMap(({ revision, ops }) =>
      ops.map(({ sub, op, key, value, create_revision, version, lease }) =>
        [revision, sub, op, key, ...(op === 'put' ? [value, create_revision, version, lease] : [])].join(' '),
      ),
    ),
  }
}
