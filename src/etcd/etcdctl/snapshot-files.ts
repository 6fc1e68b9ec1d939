import { goQuote } from '../../base/go-format.ts'
import { idToHex, id64 } from '../../base/id64.ts'
import { parseInitialCluster, validateUniquePeerUrls } from '../../model/recording/initial-cluster.ts'
import { valueForRelease, type ByRelease } from '../../model/releases/releases.ts'
import { encodeJsonNumber, encodeJsonObject, encodeJsonString, type GoJsonText } from './go-values.ts'
import { humanBytes } from '../../base/text.ts'
import type { EtcdctlInvocation } from './invocation.ts'
import { validateAdvertisedPeerUrls, nameNotInInitialClusterError } from './peer-urls.ts'
import { validateMemberUrls } from '../../model/input/member-url.ts'
import { stringFlag, type FlagSpec } from './pflag.ts'
import { formatFieldsOutputLine } from './print-fields.ts'
import { EXIT_ERROR, ExitError, type SnapshotStatus } from './program.ts'

/** Offline commands on a saved snapshot: part of etcdctl up to 3.5, and of etcdutl since 3.5. */

const DEFAULT_NAME = 'default'
const DEFAULT_URL = 'http://localhost:2380'

const MMAP_SIZE_FLAG: FlagSpec = {
  name: 'initial-memory-map-size',
  type: 'uint',
  defaultValue: '0',
  help: 'Initial memory map size of the database in bytes. It uses the default value if not defined or defined to 0',
  since: '3.5',
}

export const SNAPSHOT_RESTORE_FLAGS: readonly FlagSpec[] = [
  {
    name: 'bump-revision',
    type: 'uint',
    defaultValue: '0',
    help: 'How much to increase the latest revision after restore',
    since: '3.5',
  },
  stringFlag('data-dir', '""', 'Path to the data directory'),
  stringFlag(
    'initial-advertise-peer-urls',
    `"${DEFAULT_URL}"`,
    "List of this member's peer URLs to advertise to the rest of the cluster",
  ),
  stringFlag(
    'initial-cluster',
    `"${DEFAULT_NAME}=${DEFAULT_URL}"`,
    'Initial cluster configuration for restore bootstrap',
  ),
  stringFlag(
    'initial-cluster-token',
    '"etcd-cluster"',
    'Initial cluster token for the etcd cluster during restore bootstrap',
  ),
  MMAP_SIZE_FLAG,
  {
    name: 'mark-compacted',
    type: 'bool',
    help: 'Mark the latest revision after restore as the point of scheduled compaction (required if --bump-revision > 0, disallowed otherwise)',
    since: '3.5',
  },
  stringFlag('name', `"${DEFAULT_NAME}"`, 'Human-readable name for this member'),
  {
    name: 'skip-hash-check',
    type: 'bool',
    help: 'Ignore snapshot integrity hash value (required if copied from data directory)',
  },
  stringFlag('wal-dir', '""', 'Path to the WAL directory (use --data-dir if none given)'),
]

/** The long help text of `snapshot status`. */
export const SNAPSHOT_STATUS_HELP =
  'When --write-out is set to simple, this command prints out comma-separated status lists for each endpoint.\nThe items in the lists are hash, revision, total keys, total size.'

interface StatusFormat {
  readonly columns: readonly string[]
  readonly cells: (status: SnapshotStatus) => readonly string[]
  readonly json: (status: SnapshotStatus) => readonly (readonly [string, GoJsonText])[]
  readonly fields: (status: SnapshotStatus) => string
}

const cellsOf = ({ hash, revision, totalSize }: SnapshotStatus, keys: number): readonly string[] => [
  idToHex(id64(hash)),
  String(revision),
  String(keys),
  humanBytes(totalSize),
]
const jsonOf = (
  { hash, revision, totalSize }: SnapshotStatus,
  keys: number,
): readonly (readonly [string, GoJsonText])[] => [
  ['hash', encodeJsonNumber(hash)],
  ['revision', encodeJsonNumber(revision)],
  ['totalKey', encodeJsonNumber(keys)],
  ['totalSize', encodeJsonNumber(totalSize)],
]
const fieldsOf = ({ hash, revision, totalSize }: SnapshotStatus, keys: number): string =>
  [
    formatFieldsOutputLine('Hash', hash),
    formatFieldsOutputLine('Revision', revision),
    formatFieldsOutputLine('Keys', keys),
    formatFieldsOutputLine('Size', totalSize),
  ].join('')

/** The output of `snapshot status` by release. Before 3.6, the key count is the number of rows in all buckets. */
const STATUS_FORMATS: ByRelease<StatusFormat> = {
  '3.4': {
    columns: ['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE'],
    cells: (status) => cellsOf(status, status.rows),
    json: (status) => jsonOf(status, status.rows),
    fields: (status) => fieldsOf(status, status.rows),
  },
  '3.6': {
    columns: ['HASH', 'REVISION', 'TOTAL KEYS', 'TOTAL SIZE', 'VERSION'],
    cells: (status) => [...cellsOf(status, status.keys), status.version],
    json: (status) => [...jsonOf(status, status.keys), ['version', encodeJsonString(status.version)]],
    fields: (status) => fieldsOf(status, status.keys) + formatFieldsOutputLine('Version', status.version),
  },
}

/** Whether a missing file is reported before the output format is validated, by release. */
const CHECKS_FILE_FIRST: ByRelease<boolean> = { '3.4': false, '3.5': true }

export function runSnapshotStatus(cmd: EtcdctlInvocation): number {
  const [path] = cmd.args
  if (path === undefined || cmd.args.length > 1) {
    return cmd.badArgs('snapshot status requires exactly one argument')
  }
  const { files, release } = cmd.shell
  const isMissing = valueForRelease(CHECKS_FILE_FIRST, release) && !files.exists(path)
  const format = isMissing ? 'simple' : cmd.format
  if (files.isDirectory(path)) {
    const errors = { '3.4': `open ${path}: is a directory`, '3.6': 'invalid database' }
    throw new ExitError(EXIT_ERROR, valueForRelease(errors, release))
  }
  const status = files.status(path)
  if ('error' in status) throw new ExitError(EXIT_ERROR, status.error)
  const { columns, cells, json, fields } = valueForRelease(STATUS_FORMATS, cmd.shell.release)
  cmd.printRow(
    format,
    columns,
    cells(status),
    () => encodeJsonObject(json(status)),
    () => fields(status),
  )
  return 0
}

const DIR_EXISTS_MESSAGE: ByRelease<string> = { '3.4': 'exists', '3.5': 'not empty or could not be read' }

/** Runs `snapshot restore`, which creates a data directory from a backup file without contacting any server. */
export function runSnapshotRestore(cmd: EtcdctlInvocation): number {
  const [path] = cmd.args
  if (path === undefined || cmd.args.length > 1) {
    return cmd.badArgs('snapshot restore requires exactly one argument')
  }
  const fail = (why: string): never => {
    throw new ExitError(EXIT_ERROR, why)
  }
  const bump = cmd.intFlag('bump-revision')
  if (bump > 0 !== cmd.boolFlag('mark-compacted')) {
    return cmd.badArgs('--mark-compacted required if --revision-bump > 0')
  }
  const name = cmd.flags.get('name') ?? DEFAULT_NAME
  const cluster = cmd.flags.get('initial-cluster') ?? `${DEFAULT_NAME}=${DEFAULT_URL}`
  const members = parseInitialCluster(cluster)
  const advertised = (cmd.flags.get('initial-advertise-peer-urls') ?? DEFAULT_URL).split(',')
  const badUrl =
    validateMemberUrls(advertised) ?? validateMemberUrls(members.flatMap(({ peerURLs }) => peerURLs))
  if (badUrl !== null) fail(badUrl)
  const own = members.find((member) => member.name === name)
  if (own === undefined) {
    return fail(nameNotInInitialClusterError(name))
  }
  const mismatch = validateAdvertisedPeerUrls(name, own.peerURLs, advertised)
  if (mismatch !== null) fail(mismatch)
  const duplicateError = validateUniquePeerUrls(members)
  if (duplicateError !== null) fail(duplicateError)
  const dir = cmd.flags.get('data-dir') ?? `${name}.etcd`
  if (cmd.shell.files.exists(dir)) {
    fail(`data-dir ${goQuote(dir)} ${valueForRelease(DIR_EXISTS_MESSAGE, cmd.shell.release)}`)
  }
  const walDir = cmd.stringFlag('wal-dir')
  if (walDir !== '' && cmd.shell.files.exists(walDir)) fail(`wal-dir ${goQuote(walDir)} exists`)
  if (walDir !== '') fail('--wal-dir is not simulated: the WAL is always in the data directory')
  const token = cmd.flags.get('initial-cluster-token') ?? 'etcd-cluster'
  const plan = { path, dir, name, cluster, token, bump, skipHashCheck: cmd.boolFlag('skip-hash-check') }
  const error = cmd.shell.files.restore(plan)
  if (error !== null) fail(error)
  return 0
}
