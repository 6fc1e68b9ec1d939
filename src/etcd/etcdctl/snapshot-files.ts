import { quotedText } from '../../base/go-quoted.ts'
import { hexOf, id64 } from '../../base/id64.ts'
import { parseInitialCluster, hasUrlTwice } from '../../model/recording/initial-cluster.ts'
import { ofRelease, type ByRelease } from '../../model/releases/releases.ts'
import { jsonNumber, jsonObject, jsonText, type GoJson } from './go-json.ts'
import { humanBytes } from '../../base/human-bytes.ts'
import type { Invocation } from './invocation.ts'
import { advertisesOtherwise, badPeerUrls, missesLocalName } from './peer-urls.ts'
import type { FlagSpec } from './pflag.ts'
import { field } from './print-fields.ts'
import { EXIT_ERROR, ExitError, type SnapshotStatus } from './program.ts'

/** What is done to a saved snapshot: by etcdctl up to 3.5, by etcdutl from then on. */

const DEFAULT_NAME = 'default'
const DEFAULT_URL = 'http://localhost:2380'

const text = (name: string, zero: string, help: string): FlagSpec => ({ name, type: 'text', zero, help })

const MAPPED: FlagSpec = {
  name: 'initial-memory-map-size',
  type: 'uint',
  zero: '0',
  help: 'Initial memory map size of the database in bytes. It uses the default value if not defined or defined to 0',
  since: '3.5',
}

export const RESTORE_FLAGS: readonly FlagSpec[] = [
  {
    name: 'bump-revision',
    type: 'uint',
    zero: '0',
    help: 'How much to increase the latest revision after restore',
    since: '3.5',
  },
  text('data-dir', '""', 'Path to the data directory'),
  text(
    'initial-advertise-peer-urls',
    `"${DEFAULT_URL}"`,
    "List of this member's peer URLs to advertise to the rest of the cluster",
  ),
  text(
    'initial-cluster',
    `"${DEFAULT_NAME}=${DEFAULT_URL}"`,
    'Initial cluster configuration for restore bootstrap',
  ),
  text(
    'initial-cluster-token',
    '"etcd-cluster"',
    'Initial cluster token for the etcd cluster during restore bootstrap',
  ),
  MAPPED,
  {
    name: 'mark-compacted',
    type: 'truth',
    help: 'Mark the latest revision after restore as the point of scheduled compaction (required if --bump-revision > 0, disallowed otherwise)',
    since: '3.5',
  },
  text('name', `"${DEFAULT_NAME}"`, 'Human-readable name for this member'),
  {
    name: 'skip-hash-check',
    type: 'truth',
    help: 'Ignore snapshot integrity hash value (required if copied from data directory)',
  },
  text('wal-dir', '""', 'Path to the WAL directory (use --data-dir if none given)'),
]

/** Of the help. */
export const STATUS_LONG =
  'When --write-out is set to simple, this command prints out comma-separated status lists for each endpoint.\nThe items in the lists are hash, revision, total keys, total size.'

interface StatusForm {
  readonly columns: readonly string[]
  readonly cells: (status: SnapshotStatus) => readonly string[]
  readonly json: (status: SnapshotStatus) => readonly (readonly [string, GoJson])[]
  readonly fields: (status: SnapshotStatus) => string
}

const cellsOf = ({ hash, revision, totalSize }: SnapshotStatus, keys: number): readonly string[] => [
  hexOf(id64(hash)),
  String(revision),
  String(keys),
  humanBytes(totalSize),
]
const jsonOf = (
  { hash, revision, totalSize }: SnapshotStatus,
  keys: number,
): readonly (readonly [string, GoJson])[] => [
  ['hash', jsonNumber(hash)],
  ['revision', jsonNumber(revision)],
  ['totalKey', jsonNumber(keys)],
  ['totalSize', jsonNumber(totalSize)],
]
const fieldsOf = ({ hash, revision, totalSize }: SnapshotStatus, keys: number): string =>
  [field('Hash', hash), field('Revision', revision), field('Keys', keys), field('Size', totalSize)].join('')

/** Older ones count the rows of all buckets as keys. */
const STATUS_FORMS: ByRelease<StatusForm> = {
  '3.4': {
    columns: ['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE'],
    cells: (status) => cellsOf(status, status.rows),
    json: (status) => jsonOf(status, status.rows),
    fields: (status) => fieldsOf(status, status.rows),
  },
  '3.6': {
    columns: ['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', 'VERSION'],
    cells: (status) => [...cellsOf(status, status.keys), status.version],
    json: (status) => [...jsonOf(status, status.keys), ['version', jsonText(status.version)]],
    fields: (status) => fieldsOf(status, status.keys) + field('Version', status.version),
  },
}

/** That there is no such file is said before anything else is looked at. */
const MISSES_FIRST: ByRelease<boolean> = { '3.4': false, '3.5': true }

export function snapshotStatus(line: Invocation): number {
  const [path] = line.args
  if (path === undefined || line.args.length > 1) {
    return line.badArgs('snapshot status requires exactly one argument')
  }
  const { files, release } = line.shell
  const isMissed = ofRelease(MISSES_FIRST, release) && !files.exists(path)
  const format = isMissed ? 'simple' : line.format
  const status = files.status(path)
  if ('error' in status) throw new ExitError(EXIT_ERROR, status.error)
  const { columns, cells, json, fields } = ofRelease(STATUS_FORMS, line.shell.release)
  line.row(
    format,
    columns,
    cells(status),
    () => jsonObject(json(status)),
    () => fields(status),
  )
  return 0
}

const DIR_IS_THERE: ByRelease<string> = { '3.4': 'exists', '3.5': 'not empty or could not be read' }

/** Nobody is asked: it makes files of a file. */
export function snapshotRestore(line: Invocation): number {
  const [path] = line.args
  if (path === undefined || line.args.length > 1) {
    return line.badArgs('snapshot restore requires exactly one argument')
  }
  const fail = (why: string): never => {
    throw new ExitError(EXIT_ERROR, why)
  }
  const bump = line.int('bump-revision')
  if (bump > 0 !== line.on('mark-compacted')) {
    return line.badArgs('--mark-compacted required if --revision-bump > 0')
  }
  const name = line.flags.get('name') ?? DEFAULT_NAME
  const cluster = line.flags.get('initial-cluster') ?? `${DEFAULT_NAME}=${DEFAULT_URL}`
  const members = parseInitialCluster(cluster)
  const advertised = (line.flags.get('initial-advertise-peer-urls') ?? DEFAULT_URL).split(',')
  const badUrl = badPeerUrls(advertised) ?? badPeerUrls(members.flatMap(({ peerURLs }) => peerURLs))
  if (badUrl !== null) fail(badUrl)
  const own = members.find((member) => member.name === name)
  if (own === undefined) {
    return fail(missesLocalName(name))
  }
  const mismatch = advertisesOtherwise(name, own.peerURLs, advertised)
  if (mismatch !== null) fail(mismatch)
  const twice = hasUrlTwice(members)
  if (twice !== null) fail(twice)
  const dir = line.flags.get('data-dir') ?? `${name}.etcd`
  if (line.shell.files.exists(dir)) {
    fail(`data-dir ${quotedText(dir)} ${ofRelease(DIR_IS_THERE, line.shell.release)}`)
  }
  const walDir = line.text('wal-dir')
  if (walDir !== '' && line.shell.files.exists(walDir)) fail(`wal-dir ${quotedText(walDir)} exists`)
  if (walDir !== '') fail('--wal-dir does nothing here: in a lab the log lies in the data dir')
  const token = line.flags.get('initial-cluster-token') ?? 'etcd-cluster'
  const plan = { path, dir, name, cluster, token, bump, skipHashCheck: line.on('skip-hash-check') }
  const refusal = line.shell.files.restore(plan)
  if (refusal !== null) fail(refusal)
  return 0
}
