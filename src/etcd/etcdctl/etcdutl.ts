import { quotedText } from '../../base/go-quoted.ts'
import {
  factsOf,
  isThere,
  type Minor,
  minorNameOf,
  MINORS,
  releaseNamed,
  type ReleaseName,
  usualPatch,
} from '../../model/releases/releases.ts'
import { commandsOf, flagsOf, type CommandSpec } from './command-spec.ts'
import { parseGoInt } from './go-int.ts'
import { jsonNumber, jsonObject } from './go-json.ts'
import { HELP_OF_USE } from './help-cobra.ts'
import type { Invocation } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import { field } from './print-fields.ts'
import { EXIT_BAD_ARGS, EXIT_ERROR, ExitError } from './program.ts'
import { RESTORE_FLAGS, snapshotRestore, snapshotStatus } from './snapshot-files.ts'
import type { Tool } from './tool.ts'

/** The tool for files that no server has open. It came with 3.5. */

const SINCE: Minor = '3.5'
const DATA_DIR: FlagSpec = { name: 'data-dir', type: 'text', zero: '""', help: 'Path to the etcd data dir' }

const GLOBAL_FLAGS: readonly FlagSpec[] = [
  {
    name: 'timeout',
    type: 'duration',
    zero: '10s',
    help: 'time to wait to obtain a file lock on db file, 0 to block indefinitely',
    since: '3.7',
  },
  {
    name: 'write-out',
    short: 'w',
    type: 'text',
    zero: '"simple"',
    help: 'set the output format (fields, json, protobuf, simple, table)',
  },
]

const COMMANDS: readonly CommandSpec[] = [
  { use: 'backup', short: '[legacy] offline backup of etcd directory', until: '3.5' },
  {
    use: 'check',
    short: 'commands for checking properties',
    until: '3.5',
    subs: [{ use: 'check v2store', short: 'Check custom content in v2store' }],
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
    takes: 1,
    flags: [
      { name: 'rev', type: 'int', zero: '0', help: 'maximum revision to hash (default: latest revision)' },
    ],
    run: hashKv,
  },
  { use: 'help [command]', short: 'Help about any command' },
  {
    use: 'migrate',
    short: 'Migrates schema of etcd data dir files to make them compatible with different etcd version',
    since: '3.6',
    flags: [
      { ...DATA_DIR, required: true },
      {
        name: 'force',
        type: 'truth',
        help: 'Ignore migration failure and forcefully override storage version. Not recommended.',
      },
      {
        name: 'target-version',
        type: 'text',
        zero: '""',
        help: 'Target etcd version to migrate contents of data dir. Minimal value 3.5. Format "X.Y" for example 3.6.',
        required: true,
      },
    ],
    run: migrate,
  },
  {
    use: 'snapshot <subcommand>',
    short: 'Manages etcd node snapshots',
    subs: [
      {
        use: 'snapshot restore <filename> --data-dir {output dir} [options]',
        short: 'Restores an etcd member snapshot to an etcd directory',
        flags: RESTORE_FLAGS.flatMap(forUtl),
        run: snapshotRestore,
      },
      {
        use: 'snapshot status <filename>',
        short: 'Gets backend snapshot status of a given file',
        run: snapshotStatus,
      },
    ],
  },
  { use: 'version', short: 'Prints the version of etcdutl', run: version },
]

/** Here the directory had to be named at first, and the size of the map has another default. */
function forUtl(flag: FlagSpec): readonly FlagSpec[] {
  if (flag.name === 'initial-memory-map-size') return [{ ...flag, zero: '10737418240' }]
  if (flag.name !== 'data-dir') return [flag]
  const named = { ...flag, help: 'Path to the output data directory' }
  return [
    { ...named, required: true, until: '3.5' },
    { ...named, since: '3.6' },
  ]
}

const TOOLS = MINORS.map((release): Tool | null =>
  isThere({ since: SINCE }, release)
    ? {
        name: 'etcdutl',
        short: 'An administrative command line tool for etcd3.',
        release: usualPatch(release),
        commands: () => commandsOf(COMMANDS, release),
        global: flagsOf(GLOBAL_FLAGS, release),
        help: HELP_OF_USE,
        repeats: true,
      }
    : null,
)

/** null: the release has none. */
export function etcdutlOf(name: ReleaseName): Tool | null {
  const release = releaseNamed(name)
  const tool = TOOLS[MINORS.indexOf(minorNameOf(release))] ?? null
  return tool && { ...tool, release }
}

function defrag({ shell, flags }: Invocation): number {
  const dir = flags.get('data-dir') ?? ''
  const refusal = shell.files.defragment(dir)
  if (refusal === null) return 0
  throw new ExitError(EXIT_ERROR, `Failed to defragment etcd data[${dir}] (${refusal})`)
}

/** A backup's own hash fits no more afterwards. */
function hashKv(line: Invocation): number {
  const { format } = line
  const found = line.shell.files.hashKv(line.args[0] ?? '', line.int('rev'))
  if ('error' in found) throw new ExitError(EXIT_ERROR, found.error)
  const { hash, revision, compactRevision } = found
  line.row(
    format,
    ['HASH', 'HASH REVISION', 'COMPACT REVISION'],
    [String(hash), String(revision), String(compactRevision)],
    () =>
      jsonObject([
        ['hash', jsonNumber(hash)],
        ['hashRevision', jsonNumber(revision)],
        ['compactRevision', jsonNumber(compactRevision)],
      ]),
    () => field('Hash', hash) + field('Hash revision', revision) + field('Compact revision', compactRevision),
  )
  return 0
}

function migrate(line: Invocation): number {
  const target = line.text('target-version')
  const refuse = (why: string): never => {
    throw new ExitError(EXIT_BAD_ARGS, why)
  }
  if (target.split('.').length !== 2) {
    return refuse(`wrong target version format, expected "X.Y", got ${quotedText(target)}`)
  }
  const parts = target.split('.').map((part) => parseGoInt(part, 10))
  const bad = parts.find((part) => typeof part !== 'bigint')
  if (bad !== undefined) return refuse(`failed to parse target version: ${bad.error}`)
  const [major, minor] = parts.map(Number) as [number, number]
  if (major < 3 || (major === 3 && minor < 5)) {
    return refuse(`target version ${quotedText(target)} not supported. Minimal "3.5"`)
  }
  const refusal = line.shell.files.migrate(line.text('data-dir'), `${major}.${minor}.0`, line.on('force'))
  if (refusal !== null) throw new ExitError(EXIT_ERROR, refusal)
  return 0
}

function version({ shell }: Invocation): number {
  const { version: own, minor } = factsOf(shell.release)
  shell.out(`etcdutl version: ${own}\nAPI version: ${minor}\n`)
  return 0
}
