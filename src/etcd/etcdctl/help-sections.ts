import { minorNameOf } from '../../model/releases/releases.ts'
import { nameOf, pathOf, type CommandSpec } from './command-spec.ts'
import { headOf, helpFlag, sortedFlags } from './help-cobra.ts'
import type { FlagSpec } from './pflag.ts'
import type { HelpForm, Tool } from './tool.ts'

/** Help of etcdctl up to 3.6: titled sections, moved in by a tab (`\t`) or by two blanks, always on stdout. */
export function helpInSections(indent: '\t' | '  '): HelpForm {
  const help = (tool: Tool, spec: CommandSpec | null, parent: CommandSpec | null, withHelp = true): string =>
    sections(indent, tool, spec, parent, withHelp)
  return {
    help,
    usage: (tool, spec, parent, withHelp) => ({ out: help(tool, spec, parent, withHelp), err: '' }),
  }
}

function sections(
  indent: string,
  tool: Tool,
  spec: CommandSpec | null,
  parent: CommandSpec | null,
  withHelp: boolean,
): string {
  const { release, name, short } = tool
  const path = spec === null ? name : pathOf(spec)
  const subs = spec === null ? leavesOf(tool.commands()) : spec.subs === undefined ? null : subRows(spec.subs)
  const own = [...(spec?.flags ?? []), ...(spec?.persistent ?? []), ...(withHelp ? [helpFlag(path)] : [])]
  const global = [...tool.global, ...(parent?.persistent ?? [])]
  // The older form has one blank line more.
  const gap = indent === '\t' ? '\n' : ''
  return [
    `NAME:\n${indent}${path} - ${spec?.short ?? short}\n`,
    `USAGE:\n${indent}${spec === null ? `${name} [flags]` : `${name} ${spec.use} [flags]`}\n`,
    ...(spec === null ? [`VERSION:\n${indent}${release}\n`] : []),
    ...(subs === null ? [] : [`API VERSION:\n${indent}${minorNameOf(release)}\n`]),
    ...(spec?.example === undefined ? [] : [`Examples:\n${spec.example}\n`]),
    ...(subs === null ? [] : [`${gap}COMMANDS:\n${rows(subs.map(([word, what]) => [indent + word, what]))}`]),
    ...(spec?.long === undefined ? [] : [`DESCRIPTION:\n${moved(spec.long.trim(), indent)}\n`]),
    `OPTIONS:\n${flagRows(spec === null ? [...own, ...global] : own)}`,
    ...(spec === null ? [] : [`GLOBAL OPTIONS:\n${flagRows(global)}`]),
    '',
  ].join('\n')
}

function moved(text: string, indent: string): string {
  return text
    .split('\n')
    .map((line) => indent + line)
    .join('\n')
}

type Rows = readonly (readonly [string, string])[]

function subRows(subs: readonly CommandSpec[]): Rows {
  return subs.map((spec) => [nameOf(spec), spec.short])
}

/** Every command that does something, in the order of the alphabet. */
function leavesOf(commands: readonly CommandSpec[]): Rows {
  return commands
    .flatMap((spec) => spec.subs ?? [spec])
    .map((spec) => [pathOf(spec), spec.short] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1))
}

function flagRows(flags: readonly FlagSpec[]): string {
  return rows(
    sortedFlags(flags).map((flag) => {
      const { type, zero, help } = flag
      return [`${headOf(flag)}${type === 'truth' ? `[=${zero ?? 'false'}]` : `=${zero ?? ''}`}`, help]
    }),
  )
}

/** As Go's tabwriter with cells of eight: the second column begins at the same tab stop everywhere. */
function rows(cells: Rows): string {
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
