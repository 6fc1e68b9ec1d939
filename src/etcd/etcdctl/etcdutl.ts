import {
  getReleaseBehavior,
  isInVersionRange,
  type MinorVersion,
  minorVersionOf,
  MINOR_VERSIONS,
  resolveRelease,
  type ReleaseName,
  defaultPatchRelease,
} from '../../model/releases/releases.ts'
import { commandsForRelease, flagsForRelease, type EtcdctlCommandSpec, type CliTool } from './command-spec.ts'
import { encodeJsonNumber, encodeJsonObject } from './go-values.ts'
import { USAGE_ONLY_HELP_FORMAT } from './help.ts'
import type { EtcdctlInvocation } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import { formatFieldsOutputLine } from './print-fields.ts'
import { EXIT_ERROR, ExitError } from './program.ts'
import { SNAPSHOT_RESTORE_FLAGS, runSnapshotRestore, runSnapshotStatus } from './snapshot-files.ts'

/** The release that introduced etcdutl, the tool for data files that no server has open. */

const SINCE: MinorVersion = '3.5'
const DATA_DIR: FlagSpec = {
  name: 'data-dir',
  type: 'text',
  defaultValue: '""',
  help: 'Path to the etcd data dir',
}

const GLOBAL_FLAGS: readonly FlagSpec[] = [
  {
    name: 'timeout',
    type: 'duration',
    defaultValue: '10s',
    help: 'time to wait to obtain a file lock on db file, 0 to block indefinitely',
    since: '3.7',
  },
  {
    name: 'write-out',
    short: 'w',
    type: 'text',
    defaultValue: '"simple"',
    help: 'set the output format (fields, json, protobuf, simple, table)',
  },
]

const COMMANDS: readonly EtcdctlCommandSpec[] = [
  { use: 'backup', short: '[legacy] offline backup of etcd directory', until: '3.5' },
  {
    use: 'check',
    short: 'commands for checking properties',
    until: '3.5',
    subcommands: [{ use: 'check v2store', short: 'Check custom content in v2store' }],
  },
  { use: 'completion [bash|zsh|fish|powershell]', short: 'Generate completion script', since: '3.6' },
  {
    use: 'defrag',
    short: 'Defragments the storage of the etcd',
    flags: [
      {
        ...DATA_DIR,
        help: 'Required. Defragments a data directory not in use by etcd.',
        required: true,
      },
    ],
    run: defrag,
  },
  {
    use: 'hashkv <filename>',
    short: 'Prints the KV history hash of a given file',
    since: '3.6',
    exactArgs: 1,
    flags: [
      {
        name: 'rev',
        type: 'int',
        defaultValue: '0',
        help: 'maximum revision to hash (default: latest revision)',
      },
    ],
    run: hashKv,
  },
  { use: 'help [command]', short: 'Help about any command' },
  {
    use: 'migrate',
    short: 'Migrates schema of etcd data dir files to make them compatible with different etcd version',
    since: '3.6',
  },
  {
    use: 'snapshot <subcommand>',
    short: 'Manages etcd node snapshots',
    subcommands: [
      {
        use: 'snapshot restore <filename> --data-dir {output dir} [options]',
        short: 'Restores an etcd member snapshot to an etcd directory',
        flags: SNAPSHOT_RESTORE_FLAGS.flatMap(adaptRestoreFlag),
        run: runSnapshotRestore,
      },
      {
        use: 'snapshot status <filename>',
        short: 'Gets backend snapshot status of a given file',
        run: runSnapshotStatus,
      },
    ],
  },
  { use: 'version', short: 'Prints the version of etcdutl', run: version },
]

/**
 * Adapts a `snapshot restore` flag for etcdutl: `--data-dir` is required in 3.5, and the memory map size has a
 * different default.
 */
function adaptRestoreFlag(flag: FlagSpec): readonly FlagSpec[] {
  if (flag.name === 'initial-memory-map-size') return [{ ...flag, defaultValue: '10737418240' }]
  if (flag.name !== 'data-dir') return [flag]
  const named = { ...flag, help: 'Path to the output data directory' }
  return [
    { ...named, required: true, until: '3.5' },
    { ...named, since: '3.6' },
  ]
}

const TOOLS = MINOR_VERSIONS.map((release): CliTool | null =>
  isInVersionRange({ since: SINCE }, release)
    ? {
        name: 'etcdutl',
        short: 'An administrative command line tool for etcd3.',
        release: defaultPatchRelease(release),
        commands: () => commandsForRelease(COMMANDS, release),
        globalFlags: flagsForRelease(GLOBAL_FLAGS, release),
        help: USAGE_ONLY_HELP_FORMAT,
        repeatsErrors: true,
      }
    : null,
)

/** Returns the definition of etcdutl for a release, or null if the release predates it. */
export function getEtcdutl(name: ReleaseName): CliTool | null {
  const release = resolveRelease(name)
  const tool = TOOLS[MINOR_VERSIONS.indexOf(minorVersionOf(release))] ?? null
  return tool && { ...tool, release }
}

function defrag({ shell, flags }: EtcdctlInvocation): number {
  const dir = flags.get('data-dir') ?? ''
  const error = shell.files.defragment(dir)
  if (error === null) return 0
  throw new ExitError(EXIT_ERROR, `Failed to defragment etcd data[${dir}] (${error})`)
}

/** Runs `etcdutl hashkv`. This modifies the file, so a backup's SHA-256 no longer matches afterward. */
function hashKv(cmd: EtcdctlInvocation): number {
  const { format } = cmd
  const found = cmd.shell.files.hashKv(cmd.args[0] ?? '', cmd.intFlag('rev'))
  if ('error' in found) throw new ExitError(EXIT_ERROR, found.error)
  const { hash, revision, compactRevision } = found
  cmd.printRow(
    format,
    ['HASH', 'HASH REVISION', 'COMPACT REVISION'],
    [String(hash), String(revision), String(compactRevision)],
    () =>
      encodeJsonObject([
        ['hash', encodeJsonNumber(hash)],
        ['hashRevision', encodeJsonNumber(revision)],
        ['compactRevision', encodeJsonNumber(compactRevision)],
      ]),
    () =>
      formatFieldsOutputLine('Hash', hash) +
      formatFieldsOutputLine('Hash revision', revision) +
      formatFieldsOutputLine('Compact revision', compactRevision),
  )
  return 0
}

function version({ shell }: EtcdctlInvocation): number {
  const { version: own, minor } = getReleaseBehavior(shell.release)
  shell.out(`etcdutl version: ${own}\nAPI version: ${minor}\n`)
  return 0
}
