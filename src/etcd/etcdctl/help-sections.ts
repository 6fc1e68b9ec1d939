import { minorVersionOf } from '../../model/releases/releases.ts'
import { commandName, fullCommandName, type EtcdctlCommandSpec } from './command-spec.ts'
import { formatFlagName, helpFlag, sortedFlags } from './help-cobra.ts'
import type { FlagSpec } from './pflag.ts'
import type { CliHelpFormat, CliTool } from './tool.ts'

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
