import {
  valueForRelease,
  minorVersionOf,
  type ByRelease,
  resolveRelease,
  type ReleaseName,
} from '../../model/releases/releases.ts'
import { AUTH_COMMAND } from './auth-command.ts'
import {
  commandsForRelease,
  flagsForRelease,
  type EtcdctlCommandSpec,
  type CliHelpFormat,
  type CliTool,
} from './command-spec.ts'
import { ELECT_COMMAND, LOCK_COMMAND } from './concurrency-command.ts'
import { ENDPOINT_COMMAND } from './endpoint-command.ts'
import { formatFlagUsages, GROUPED_HELP_FORMAT, sectionedHelpFormat } from './help.ts'
import { DEL_COMMAND, GET_COMMAND, PUT_COMMAND } from './kv-command.ts'
import { LEASE_COMMAND } from './lease-command.ts'
import {
  ALARM_COMMAND,
  COMPACTION_COMMAND,
  DEFRAG_COMMAND,
  DOWNGRADE_COMMAND,
  MOVE_LEADER_COMMAND,
  VERSION_COMMAND,
} from './maintenance-command.ts'
import { MEMBER_COMMAND } from './member-command.ts'
import { stringFlag, type FlagSpec } from './pflag.ts'
import { ROLE_COMMAND } from './role-command.ts'
import { SNAPSHOT_COMMAND } from './snapshot-command.ts'
import { TXN_COMMAND } from './txn-command.ts'
import { USER_COMMAND } from './user-command.ts'
import { WATCH_COMMAND } from './watch-command.ts'

/** etcdctl's global flags. The TLS and keepalive flags are accepted but ignored. */
const GLOBAL_FLAGS: readonly FlagSpec[] = [
  {
    ...stringFlag(
      'auth-jwt-token',
      '""',
      'JWT token used for authentication (if this option is used, --user and --password should not be set)',
    ),
    since: '3.7',
  },
  stringFlag('cacert', '""', 'verify certificates of TLS-enabled secure servers using this CA bundle'),
  stringFlag('cert', '""', 'identify secure client using this TLS certificate file'),
  {
    name: 'command-timeout',
    type: 'duration',
    defaultValue: '5s',
    help: 'timeout for short running command (excluding dial timeout)',
  },
  { name: 'debug', type: 'bool', help: 'enable client-side debug logging' },
  { name: 'dial-timeout', type: 'duration', defaultValue: '2s', help: 'dial timeout for client connections' },
  {
    ...stringFlag('discovery-srv', '""', 'domain name to query for SRV records describing cluster endpoints'),
    short: 'd',
  },
  stringFlag('discovery-srv-name', '""', 'service name to query when using DNS discovery'),
  { name: 'endpoints', type: 'list', defaultValue: '[127.0.0.1:2379]', help: 'gRPC endpoints' },
  { name: 'hex', type: 'bool', help: 'print byte strings as hex encoded strings' },
  {
    name: 'insecure-discovery',
    type: 'bool',
    defaultValue: 'true',
    help: 'accept insecure SRV records describing cluster endpoints',
  },
  {
    name: 'insecure-skip-tls-verify',
    type: 'bool',
    help: 'skip server certificate verification (CAUTION: this option should be enabled only for testing purposes)',
  },
  {
    name: 'insecure-transport',
    type: 'bool',
    defaultValue: 'true',
    help: 'disable transport security for client connections',
  },
  {
    name: 'keepalive-time',
    type: 'duration',
    defaultValue: '2s',
    help: 'keepalive time for client connections',
  },
  {
    name: 'keepalive-timeout',
    type: 'duration',
    defaultValue: '6s',
    help: 'keepalive timeout for client connections',
  },
  stringFlag('key', '""', 'identify secure client using this TLS key file'),
  {
    name: 'max-recv-bytes',
    type: 'int',
    defaultValue: '0',
    help: 'client-side response receive limit in bytes (if 0, it defaults to "math.MaxInt32")',
    since: '3.6',
  },
  {
    name: 'max-request-bytes',
    type: 'int',
    defaultValue: '0',
    help: 'client-side request send limit in bytes (if 0, it defaults to 2.0 MiB (2 * 1024 * 1024).)',
    since: '3.6',
  },
  stringFlag(
    'password',
    '""',
    "password for authentication (if this option is used, --user option shouldn't include password)",
  ),
  stringFlag('user', '""', 'username[:password] for authentication (prompt if password is not supplied)'),
  {
    ...stringFlag('write-out', '"simple"', 'set the output format (fields, json, protobuf, simple, table)'),
    short: 'w',
  },
]

/**
 * etcdctl's commands in registration order. Names are listed separately so that a documentation page loads only the
 * commands it uses.
 */
const COMMANDS: readonly (readonly [name: string, spec: EtcdctlCommandSpec])[] = [
  ['get', GET_COMMAND],
  ['put', PUT_COMMAND],
  ['del', DEL_COMMAND],
  ['txn', TXN_COMMAND],
  ['compaction', COMPACTION_COMMAND],
  ['alarm', ALARM_COMMAND],
  ['defrag', DEFRAG_COMMAND],
  ['endpoint', ENDPOINT_COMMAND],
  ['move-leader', MOVE_LEADER_COMMAND],
  ['watch', WATCH_COMMAND],
  ['version', VERSION_COMMAND],
  ['lease', LEASE_COMMAND],
  ['member', MEMBER_COMMAND],
  ['snapshot', SNAPSHOT_COMMAND],
  [
    'make-mirror',
    {
      use: 'make-mirror [options] <destination>',
      short: 'Makes a mirror at the destination etcd cluster',
      group: 'Utility commands',
    },
  ],
  ['migrate', { use: 'migrate', short: 'Migrates keys in a v2 store to a mvcc store', until: '3.4' }],
  ['lock', LOCK_COMMAND],
  ['elect', ELECT_COMMAND],
  ['auth', AUTH_COMMAND],
  ['user', USER_COMMAND],
  ['role', ROLE_COMMAND],
  [
    'check',
    {
      use: 'check <subcommand>',
      short: 'commands for checking properties of the etcd cluster',
      group: 'Utility commands',
      subcommands: [
        {
          use: 'check datascale [options]',
          short: 'Check the memory usage of holding data for different workloads on a given server endpoint.',
        },
        { use: 'check perf [options]', short: 'Check the performance of the etcd cluster' },
      ],
    },
  ],
  [
    'completion',
    {
      use: 'completion',
      short: 'Generate the autocompletion script for the specified shell',
      long: "Generate the autocompletion script for etcdctl for the specified shell.\nSee each sub-command's help for details on how to use the generated script.",
      until: '3.4',
      subcommands: ['bash', 'fish', 'powershell', 'zsh'].map((name) => ({
        use: `completion ${name}`,
        short: `Generate the autocompletion script for ${name}`,
      })),
    },
  ],
  [
    'completion',
    {
      use: 'completion [bash|zsh|fish|powershell]',
      short: 'Generate completion script',
      group: 'Utility commands',
      since: '3.6',
    },
  ],
  ['downgrade', DOWNGRADE_COMMAND],
  [
    'options',
    {
      use: 'options',
      short: 'Show the global command-line flags',
      group: 'Utility commands',
      since: '3.7',
      run({ shell }) {
        const flags = formatFlagUsages(flagsForRelease(GLOBAL_FLAGS, shell.release))
        shell.out(`The following options can be passed to any command:\n\n${flags}`)
        return 0
      },
    },
  ],
  ['help', { use: 'help [command]', short: 'Help about any command', group: 'Utility commands' }],
]

const HELP: ByRelease<() => CliHelpFormat> = {
  '3.4': () => sectionedHelpFormat('\t'),
  '3.6': () => sectionedHelpFormat('  '),
  '3.7': () => GROUPED_HELP_FORMAT,
}

export function getEtcdctl(name: ReleaseName): CliTool {
  const release = resolveRelease(name)
  const minor = minorVersionOf(release)
  return {
    name: 'etcdctl',
    short: 'A simple command line client for etcd3.',
    release,
    commands: (prefix = '') =>
      commandsForRelease(
        COMMANDS.flatMap(([word, spec]) => (word.startsWith(prefix) ? [spec] : [])),
        minor,
      ),
    globalFlags: flagsForRelease(GLOBAL_FLAGS, minor),
    get help() {
      return valueForRelease(HELP, minor)()
    },
    repeatsErrors: valueForRelease({ '3.4': true, '3.6': false }, minor),
  }
}
