import { commandName, type EtcdctlCommandSpec, type CliTool } from './command-spec.ts'
import type { FlagSpec } from './pflag.ts'

export interface ResolvedEtcdctlCommand {
  /** The matched command, or null for the root command. */
  readonly spec: EtcdctlCommandSpec | null
  readonly parent: EtcdctlCommandSpec | null
  /** The arguments that remain after removing the command name. */
  readonly rest: readonly string[]
  readonly unknown: string | null
  /** The topic passed to `help` if it is not a known command, otherwise null. */
  readonly unknownTopic: string | null
}

/**
 * Resolves a command line to a command like cobra's `Find`: the first arguments that are not flags or flag values name
 * the command.
 */
export function resolveEtcdctlCommand(tool: CliTool, argv: readonly string[]): ResolvedEtcdctlCommand {
  const first = nextPositionalIndex(argv, 0, tool.globalFlags)
  const root: ResolvedEtcdctlCommand = {
    spec: null,
    parent: null,
    rest: argv,
    unknown: null,
    unknownTopic: null,
  }
  const name = argv[first] ?? ''
  if (name === '') return root
  const spec = findCommandByPrefix(tool.commands(name), name)
  const rest = argv.filter((_, i) => i !== first)
  if (spec === null) return { ...root, unknown: name }
  if (commandName(spec) === 'help') {
    const topic = resolveEtcdctlCommand(tool, rest)
    return { ...topic, rest: ['--help'], unknown: null, unknownTopic: topic.unknown }
  }
  const found: ResolvedEtcdctlCommand = { ...root, spec, rest }
  if (spec.subcommands === undefined) return found
  const second = nextPositionalIndex(rest, first, [...tool.globalFlags, ...(spec.persistent ?? [])])
  const sub = second < 0 ? null : findCommandByPrefix(spec.subcommands, rest[second] ?? '')
  if (sub === null) return found
  return { ...found, spec: sub, parent: spec, rest: rest.filter((_, i) => i !== second) }
}

/** Finds a command by exact name or unique prefix, or returns null. */
export function findCommandByPrefix(
  commands: readonly EtcdctlCommandSpec[],
  word: string,
): EtcdctlCommandSpec | null {
  const candidates = commands.filter((spec) => commandName(spec).startsWith(word))
  const exact = candidates.find((spec) => commandName(spec) === word)
  return exact ?? (candidates.length === 1 ? (candidates[0] ?? null) : null)
}

/**
 * Returns the index of the next positional argument at or after `from`, or -1 if there is none before `--`. Unknown
 * flags are assumed to take a value.
 */
function nextPositionalIndex(argv: readonly string[], from: number, specs: readonly FlagSpec[]): number {
  for (let i = from; i < argv.length; i++) {
    const word = argv[i] ?? ''
    if (word === '--') return -1
    if (!word.startsWith('-') || word === '-') return i
    const isLong = word.startsWith('--')
    if (word.includes('=') || (!isLong && word.length > 2)) continue
    const spec = specs.find(({ name, short }) => (isLong ? name === word.slice(2) : short === word.slice(1)))
    if (spec?.type !== 'bool') i++
  }
  return -1
}
