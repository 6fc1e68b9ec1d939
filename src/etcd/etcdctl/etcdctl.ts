import {
  ofRelease,
  minorNameOf,
  type ByRelease,
  releaseNamed,
  type ReleaseName,
} from '../../model/releases/releases.ts'
import { AUTH } from './auth-command.ts'
import { commandsOf, flagsOf, type CommandSpec } from './command-spec.ts'
import { ELECT, LOCK } from './concurrency-command.ts'
import { ENDPOINT } from './endpoint-command.ts'
import { flagUsages, HELP_IN_GROUPS } from './help-cobra.ts'
import { helpInSections } from './help-sections.ts'
import { DEL, GET, PUT } from './kv-command.ts'
import { LEASE } from './lease-command.ts'
import { ALARM, COMPACTION, DEFRAG, DOWNGRADE, MOVE_LEADER, VERSION } from './maintenance-command.ts'
import { MEMBER } from './member-command.ts'
import type { FlagSpec } from './pflag.ts'
import { ROLE } from './role-command.ts'
import { SNAPSHOT } from './snapshot-command.ts'
import type { HelpForm, Tool } from './tool.ts'
import { TXN } from './txn-command.ts'
import { USER } from './user-command.ts'
import { WATCH } from './watch-command.ts'

const text = (name: string, zero: string, help: string): FlagSpec => ({ name, type: 'text', zero, help })

/** Flags of every command; those of TLS, JWT and discovery are taken and change nothing. */
const GLOBAL_FLAGS: readonly FlagSpec[] = [
  {
    ...text(
      'auth-jwt-token',
      '""',
      'JWT token used for authentication (if this option is used, --user and --password should not be set)',
    ),
    since: '3.7',
  },
  text('cacert', '""', 'verify certificates of TLS-enabled secure servers using this CA bundle'),
  text('cert', '""', 'identify secure client using this TLS certificate file'),
  {
    name: 'command-timeout',
    type: 'duration',
    zero: '5s',
    help: 'timeout for short running command (excluding dial timeout)',
  },
  { name: 'debug', type: 'truth', help: 'enable client-side debug logging' },
  { name: 'dial-timeout', type: 'duration', zero: '2s', help: 'dial timeout for client connections' },
  {
    ...text('discovery-srv', '""', 'domain name to query for SRV records describing cluster endpoints'),
    short: 'd',
  },
  text('discovery-srv-name', '""', 'service name to query when using DNS discovery'),
  { name: 'endpoints', type: 'list', zero: '[127.0.0.1:2379]', help: 'gRPC endpoints' },
  { name: 'hex', type: 'truth', help: 'print byte strings as hex encoded strings' },
  {
    name: 'insecure-discovery',
    type: 'truth',
    zero: 'true',
    help: 'accept insecure SRV records describing cluster endpoints',
  },
  {
    name: 'insecure-skip-tls-verify',
    type: 'truth',
    help: 'skip server certificate verification (CAUTION: this option should be enabled only for testing purposes)',
  },
  {
    name: 'insecure-transport',
    type: 'truth',
    zero: 'true',
    help: 'disable transport security for client connections',
  },
  { name: 'keepalive-time', type: 'duration', zero: '2s', help: 'keepalive time for client connections' },
  {
    name: 'keepalive-timeout',
    type: 'duration',
    zero: '6s',
    help: 'keepalive timeout for client connections',
  },
  text('key', '""', 'identify secure client using this TLS key file'),
  {
    name: 'max-recv-bytes',
    type: 'int',
    zero: '0',
    help: 'client-side response receive limit in bytes (if 0, it defaults to "math.MaxInt32")',
    since: '3.6',
  },
  {
    name: 'max-request-bytes',
    type: 'int',
    zero: '0',
    help: 'client-side request send limit in bytes (if 0, it defaults to 2.0 MiB (2 * 1024 * 1024).)',
    since: '3.6',
  },
  text(
    'password',
    '""',
    "password for authentication (if this option is used, --user option shouldn't include password)",
  ),
  text('user', '""', 'username[:password] for authentication (prompt if password is not supplied)'),
  {
    ...text('write-out', '"simple"', 'set the output format (fields, json, protobuf, simple, table)'),
    short: 'w',
  },
]

/** In the order in which etcdctl knows them. Their names stand beside them: a page of documentation loads only those that it uses. */
const COMMANDS: readonly (readonly [name: string, spec: CommandSpec])[] = [
  ['get', GET],
  ['put', PUT],
  ['del', DEL],
  ['txn', TXN],
  ['compaction', COMPACTION],
  ['alarm', ALARM],
  ['defrag', DEFRAG],
  ['endpoint', ENDPOINT],
  ['move-leader', MOVE_LEADER],
  ['watch', WATCH],
  ['version', VERSION],
  ['lease', LEASE],
  ['member', MEMBER],
  ['snapshot', SNAPSHOT],
  [
    'make-mirror',
    {
      use: 'make-mirror [options] <destination>',
      short: 'Makes a mirror at the destination etcd cluster',
      group: 'Utility commands',
    },
  ],
  ['migrate', { use: 'migrate', short: 'Migrates keys in a v2 store to a mvcc store', until: '3.4' }],
  ['lock', LOCK],
  ['elect', ELECT],
  ['auth', AUTH],
  ['user', USER],
  ['role', ROLE],
  [
    'check',
    {
      use: 'check <subcommand>',
      short: 'commands for checking properties of the etcd cluster',
      group: 'Utility commands',
      subs: [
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
      subs: ['bash', 'fish', 'powershell', 'zsh'].map((name) => ({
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
  ['downgrade', DOWNGRADE],
  [
    'options',
    {
      use: 'options',
      short: 'Show the global command-line flags',
      group: 'Utility commands',
      since: '3.7',
      run({ shell }) {
        const flags = flagUsages(flagsOf(GLOBAL_FLAGS, shell.release))
        shell.out(`The following options can be passed to any command:\n\n${flags}`)
        return 0
      },
    },
  ],
  ['help', { use: 'help [command]', short: 'Help about any command', group: 'Utility commands' }],
]

const HELP: ByRelease<() => HelpForm> = {
  '3.4': () => helpInSections('\t'),
  '3.6': () => helpInSections('  '),
  '3.7': () => HELP_IN_GROUPS,
}

export function etcdctlOf(name: ReleaseName): Tool {
  const release = releaseNamed(name)
  const minor = minorNameOf(release)
  return {
    name: 'etcdctl',
    short: 'A simple command line client for etcd3.',
    release,
    commands: (begun = '') =>
      commandsOf(
        COMMANDS.flatMap(([word, spec]) => (word.startsWith(begun) ? [spec] : [])),
        minor,
      ),
    global: flagsOf(GLOBAL_FLAGS, minor),
    get help() {
      return ofRelease(HELP, minor)()
    },
    repeats: ofRelease({ '3.4': true, '3.6': false }, minor),
  }
}
