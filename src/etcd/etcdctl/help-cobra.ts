import { GROUPS, nameOf, pathOf, type CommandSpec } from './command-spec.ts'
import type { FlagSpec } from './pflag.ts'
import type { HelpForm, Tool } from './tool.ts'

const OPTIONS_HINT =
  'Use "etcdctl options" for a list of global command-line options (applies to all commands).\n'

/** Help of etcdctl from 3.7 on: cobra's own, which lists no flags that every command has, and says where they are. */
export const HELP_IN_GROUPS: HelpForm = {
  help(tool, spec, parent) {
    const what = (spec?.long ?? spec?.short ?? tool.short).replace(/\s+$/, '')
    return `${what}\n\n${usage({ ...tool, global: [] }, spec, parent)}${OPTIONS_HINT}`
  },
  usage: (tool, spec, parent) => ({ out: '', err: usage({ ...tool, global: [] }, spec, parent) }),
}

/** Help of etcdutl: how a command is used, and nothing else. */
export const HELP_OF_USE: HelpForm = {
  help: usage,
  usage: (tool, spec, parent) => ({ out: '', err: usage(tool, spec, parent) }),
}

/** What cobra prints for the commands that a transaction is written in. */
export function innerUsage(spec: Pick<CommandSpec, 'use' | 'flags'>): string {
  return `Usage:\n   ${spec.use} [flags]\n\nFlags:\n${flagUsages([...(spec.flags ?? []), helpFlag(pathOf(spec))])}\n`
}

/** cobra's usage template. */
function usage(tool: Tool, spec: CommandSpec | null, parent: CommandSpec | null): string {
  const path = spec === null ? tool.name : `${tool.name} ${pathOf(spec)}`
  const subs = spec === null ? tool.commands() : spec.subs
  const own = [
    ...(spec?.flags ?? []),
    ...(spec?.persistent ?? []),
    ...(spec === null ? tool.global : []),
    // Of etcdctl itself it is hidden with all the others.
    ...(spec === null && tool.global.length === 0 ? [] : [helpFlag(path)]),
  ]
  const global = spec === null ? [] : [...tool.global, ...(parent?.persistent ?? [])]
  return [
    `Usage:\n  ${subs === undefined ? `${tool.name} ${spec?.use ?? ''} [flags]` : `${path} [command]`}\n`,
    ...(spec?.example === undefined ? [] : [`Examples:\n${spec.example}\n`]),
    ...(subs === undefined ? [] : listed(subs)),
    ...(own.length === 0 ? [] : [`Flags:\n${flagUsages(own)}`]),
    ...(global.length === 0 ? [] : [`Global Flags:\n${flagUsages(global)}`]),
    ...(subs === undefined ? [] : [`Use "${path} [command] --help" for more information about a command.\n`]),
  ].join('\n')
}

const NAME_LEAST = 11

/** Under the titles of their groups, if they have such. */
function listed(commands: readonly CommandSpec[]): readonly string[] {
  const width = Math.max(NAME_LEAST, ...commands.map((spec) => nameOf(spec).length))
  const inOrder = commands.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1))
  return [undefined, ...GROUPS].flatMap((title) => {
    const own = inOrder.filter(({ group }) => group === title)
    const rows = own.map((spec) => `  ${nameOf(spec).padEnd(width)} ${listedShort(spec)}\n`)
    return own.length === 0 ? [] : [`${title ?? 'Available Commands:'}\n${rows.join('')}`]
  })
}

function listedShort(spec: CommandSpec): string {
  const { short, subs, group, example } = spec
  const isExplained = group !== undefined && subs !== undefined && example === undefined
  return isExplained ? `${short}. Use \`etcdctl ${nameOf(spec)} --help\` to see subcommands` : short
}

export function flagUsages(flags: readonly FlagSpec[]): string {
  const rows = sortedFlags(flags).map((flag) => {
    const { type, zero, help } = flag
    const isZero = zero === undefined || zero === '""' || zero === '0'
    return [`${headOf(flag)}${KINDS[type]}`, `${help}${isZero ? '' : ` (default ${zero})`}`] as const
  })
  const width = Math.max(...rows.map(([head]) => head.length))
  return rows.map(([head, text]) => `${head.padEnd(width)}   ${text}\n`).join('')
}

const KINDS = {
  text: ' string',
  int: ' int',
  uint: ' uint',
  list: ' strings',
  duration: ' duration',
  truth: '',
}

/** `path`: the words that name the command. */
export function helpFlag(path: string): FlagSpec {
  return { name: 'help', short: 'h', type: 'truth', help: `help for ${path.split(' ').at(-1) ?? ''}` }
}

export function sortedFlags(flags: readonly FlagSpec[]): readonly FlagSpec[] {
  return flags.toSorted((a, b) => (a.name < b.name ? -1 : 1))
}

export function headOf({ name, short }: FlagSpec): string {
  return short === undefined ? `      --${name}` : `  -${short}, --${name}`
}
