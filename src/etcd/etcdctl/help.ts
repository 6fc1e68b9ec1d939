import {
  ETCDCTL_HELP_GROUPS,
  commandName,
  fullCommandName,
  type EtcdctlCommandSpec,
  type CliHelpFormat,
  type CliTool,
} from './command-spec.ts'
import type { FlagSpec } from './pflag.ts'
import { minorVersionOf } from '../../model/releases/releases.ts'

const OPTIONS_HINT =
  'Use "etcdctl options" for a list of global command-line options (applies to all commands).\n'

/**
 * The help format of etcdctl 3.7 and later: cobra's default, with global flags replaced by a pointer to
 * `etcdctl options`.
 */
export const GROUPED_HELP_FORMAT: CliHelpFormat = {
  help(tool, spec, parent) {
    const description = (spec?.long ?? spec?.short ?? tool.short).trimEnd()
    return `${description}\n\n${usage({ ...tool, globalFlags: [] }, spec, parent)}${OPTIONS_HINT}`
  },
  usage: (tool, spec, parent) => ({ out: '', err: usage({ ...tool, globalFlags: [] }, spec, parent) }),
}

/** The help format of etcdutl, which prints only cobra's usage text. */
export const USAGE_ONLY_HELP_FORMAT: CliHelpFormat = {
  help: usage,
  usage: (tool, spec, parent) => ({ out: '', err: usage(tool, spec, parent) }),
}

/** Returns the usage text that cobra prints for a command inside `etcdctl txn`. */
export function formatTxnOpUsage(spec: Pick<EtcdctlCommandSpec, 'use' | 'flags'>): string {
  return `Usage:\n   ${spec.use} [flags]\n\nFlags:\n${formatFlagUsages([...(spec.flags ?? []), helpFlag(fullCommandName(spec))])}\n`
}

/** Renders cobra's usage template. */
function usage(tool: CliTool, spec: EtcdctlCommandSpec | null, parent: EtcdctlCommandSpec | null): string {
  const path = spec === null ? tool.name : `${tool.name} ${fullCommandName(spec)}`
  const subs = spec === null ? tool.commands() : spec.subcommands
  const own = [
    ...(spec?.flags ?? []),
    ...(spec?.persistent ?? []),
    ...(spec === null ? tool.globalFlags : []),
    // On etcdctl's root command, `--help` is hidden along with the global flags.
    ...(spec === null && tool.globalFlags.length === 0 ? [] : [helpFlag(path)]),
  ]
  const global = spec === null ? [] : [...tool.globalFlags, ...(parent?.persistent ?? [])]
  return [
    `Usage:\n  ${subs === undefined ? `${tool.name} ${spec?.use ?? ''} [flags]` : `${path} [command]`}\n`,
    ...(spec?.example === undefined ? [] : [`Examples:\n${spec.example}\n`]),
    ...(subs === undefined ? [] : formatCommandList(subs)),
    ...(own.length === 0 ? [] : [`Flags:\n${formatFlagUsages(own)}`]),
    ...(global.length === 0 ? [] : [`Global Flags:\n${formatFlagUsages(global)}`]),
    ...(subs === undefined ? [] : [`Use "${path} [command] --help" for more information about a command.\n`]),
  ].join('\n')
}

const MIN_NAME_WIDTH = 11

/** Formats the list of commands, under their group headings if they have any. */
function formatCommandList(commands: readonly EtcdctlCommandSpec[]): readonly string[] {
  const width = Math.max(MIN_NAME_WIDTH, ...commands.map((spec) => commandName(spec).length))
  const inOrder = commands.toSorted((a, b) => (commandName(a) < commandName(b) ? -1 : 1))
  return [undefined, ...ETCDCTL_HELP_GROUPS].flatMap((title) => {
    const own = inOrder.filter(({ group }) => group === title)
    const rows = own.map((spec) => `  ${commandName(spec).padEnd(width)} ${shortDescription(spec)}\n`)
    return own.length === 0 ? [] : [`${title ?? 'Available Commands:'}\n${rows.join('')}`]
  })
}

function shortDescription(spec: EtcdctlCommandSpec): string {
  const { short, subcommands, group, example } = spec
  const isExplained = group !== undefined && subcommands !== undefined && example === undefined
  return isExplained ? `${short}. Use \`etcdctl ${commandName(spec)} --help\` to see subcommands` : short
}

export function formatFlagUsages(flags: readonly FlagSpec[]): string {
  const rows = sortedFlags(flags).map((flag) => {
    const { type, defaultValue, help } = flag
    const isZero = defaultValue === undefined || defaultValue === '""' || defaultValue === '0'
    return [
      `${formatFlagName(flag)}${TYPE_SUFFIXES[type]}`,
      `${help}${isZero ? '' : ` (default ${defaultValue})`}`,
    ] as const
  })
  const width = Math.max(...rows.map(([head]) => head.length))
  return rows.map(([head, text]) => `${head.padEnd(width)}   ${text}\n`).join('')
}

const TYPE_SUFFIXES = {
  text: ' string',
  int: ' int',
  uint: ' uint',
  list: ' strings',
  duration: ' duration',
  bool: '',
}

/** Returns the `--help` flag for the command whose full name is `path`. */
function helpFlag(path: string): FlagSpec {
  return { name: 'help', short: 'h', type: 'bool', help: `help for ${path.split(' ').at(-1) ?? ''}` }
}

function sortedFlags(flags: readonly FlagSpec[]): readonly FlagSpec[] {
  return flags.toSorted((a, b) => (a.name < b.name ? -1 : 1))
}

function formatFlagName({ name, short }: FlagSpec): string {
  return short === undefined ? `      --${name}` : `  -${short}, --${name}`
}

/**
 * Returns the help format of etcdctl 3.6 and earlier: titled sections, indented by a tab or two spaces, always on
 * stdout.
 */
export function sectionedHelpFormat(indent: '\t' | '  '): CliHelpFormat {
  const help = (
    tool: CliTool,
    spec: EtcdctlCommandSpec | null,
    parent: EtcdctlCommandSpec | null,
    withHelp = true,
  ): string => formatSections(indent, tool, spec, parent, withHelp)
  return {
    help,
    usage: (tool, spec, parent, withHelp) => ({ out: help(tool, spec, parent, withHelp), err: '' }),
  }
}

function formatSections(
  indent: string,
  tool: CliTool,
  spec: EtcdctlCommandSpec | null,
  parent: EtcdctlCommandSpec | null,
  withHelp: boolean,
): string {
  const { release, name, short } = tool
  const path = spec === null ? name : fullCommandName(spec)
  const subs =
    spec === null
      ? leafCommandRows(tool.commands())
      : spec.subcommands === undefined
        ? null
        : subRows(spec.subcommands)
  const own = [...(spec?.flags ?? []), ...(spec?.persistent ?? []), ...(withHelp ? [helpFlag(path)] : [])]
  const global = [...tool.globalFlags, ...(parent?.persistent ?? [])]
  // The older format has one more blank line.
  const gap = indent === '\t' ? '\n' : ''
  return [
    `NAME:\n${indent}${path} - ${spec?.short ?? short}\n`,
    `USAGE:\n${indent}${spec === null ? `${name} [flags]` : `${name} ${spec.use} [flags]`}\n`,
    ...(spec === null ? [`VERSION:\n${indent}${release}\n`] : []),
    ...(subs === null ? [] : [`API VERSION:\n${indent}${minorVersionOf(release)}\n`]),
    ...(spec?.example === undefined ? [] : [`Examples:\n${spec.example}\n`]),
    ...(subs === null
      ? []
      : [
          `${gap}COMMANDS:\n${alignColumns(subs.map(([word, description]) => [indent + word, description]))}`,
        ]),
    ...(spec?.long === undefined ? [] : [`DESCRIPTION:\n${indentLines(spec.long.trim(), indent)}\n`]),
    `OPTIONS:\n${flagRows(spec === null ? [...own, ...global] : own)}`,
    ...(spec === null ? [] : [`GLOBAL OPTIONS:\n${flagRows(global)}`]),
    '',
  ].join('\n')
}

function indentLines(text: string, indent: string): string {
  return text
    .split('\n')
    .map((line) => indent + line)
    .join('\n')
}

type Rows = readonly (readonly [string, string])[]

function subRows(subs: readonly EtcdctlCommandSpec[]): Rows {
  return subs.map((spec) => [commandName(spec), spec.short])
}

/** Lists all leaf commands alphabetically. */
function leafCommandRows(commands: readonly EtcdctlCommandSpec[]): Rows {
  return commands
    .flatMap((spec) => spec.subcommands ?? [spec])
    .map((spec) => [fullCommandName(spec), spec.short] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1))
}

function flagRows(flags: readonly FlagSpec[]): string {
  return alignColumns(
    sortedFlags(flags).map((flag) => {
      const { type, defaultValue, help } = flag
      return [
        `${formatFlagName(flag)}${type === 'bool' ? `[=${defaultValue ?? 'false'}]` : `=${defaultValue ?? ''}`}`,
        help,
      ]
    }),
  )
}

/** Aligns two columns like Go's `tabwriter` with 8-character cells. */
function alignColumns(cells: Rows): string {
  const widthOf = (text: string): number => (text.startsWith('\t') ? text.length - 1 : text.length)
  const widest = Math.max(...cells.map(([first]) => widthOf(first)))
  const stop = (Math.floor(widest / 8) + 1) * 8
  return cells
    .map(([first, second]) => {
      const tabs = Math.ceil((stop - widthOf(first)) / 8)
      return `${first}${'\t'.repeat(tabs)}${second}\n`
    })
    .join('')
}
