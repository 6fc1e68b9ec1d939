import { nameOf, type CommandSpec } from './command-spec.ts'
import type { FlagSpec } from './pflag.ts'
import type { Tool } from './tool.ts'

export interface FoundCommand {
  /** null: the tool itself. */
  readonly spec: CommandSpec | null
  readonly parent: CommandSpec | null
  /** The words of the line that do not name the command. */
  readonly rest: readonly string[]
  readonly unknown: string | null
  /** What `help` was asked about, and knows nothing of. */
  readonly unknownTopic: string | null
}

/** As cobra's Find: the first words that are neither flags nor their values name the command. */
export function findCommand(tool: Tool, argv: readonly string[]): FoundCommand {
  const first = wordAt(argv, 0, tool.global)
  const root: FoundCommand = { spec: null, parent: null, rest: argv, unknown: null, unknownTopic: null }
  const name = argv[first] ?? ''
  if (name === '') return root
  const spec = commandNamed(tool.commands(name), name)
  const rest = argv.filter((_, i) => i !== first)
  if (spec === null) return { ...root, unknown: name }
  if (nameOf(spec) === 'help') {
    const asked = findCommand(tool, rest)
    return { ...asked, rest: ['--help'], unknown: null, unknownTopic: asked.unknown }
  }
  const found: FoundCommand = { ...root, spec, rest }
  if (spec.subs === undefined) return found
  const second = wordAt(rest, first, [...tool.global, ...(spec.persistent ?? [])])
  const sub = second < 0 ? null : commandNamed(spec.subs, rest[second] ?? '')
  if (sub === null) return found
  return { ...found, spec: sub, parent: spec, rest: rest.filter((_, i) => i !== second) }
}

/** The command that a word means: one of its name, or the only one whose name begins with it. */
export function commandNamed(commands: readonly CommandSpec[], word: string): CommandSpec | null {
  const begun = commands.filter((spec) => nameOf(spec).startsWith(word))
  const exact = begun.find((spec) => nameOf(spec) === word)
  return exact ?? (begun.length === 1 ? (begun[0] ?? null) : null)
}

/** Where the next word stands from `from` on; -1 for none before `--`. A flag that is not known here is taken to have a value. */
function wordAt(argv: readonly string[], from: number, specs: readonly FlagSpec[]): number {
  for (let i = from; i < argv.length; i++) {
    const word = argv[i] ?? ''
    if (word === '--') return -1
    if (!word.startsWith('-') || word === '-') return i
    const isLong = word.startsWith('--')
    if (word.includes('=') || (!isLong && word.length > 2)) continue
    const spec = specs.find(({ name, short }) => (isLong ? name === word.slice(2) : short === word.slice(1)))
    if (spec?.type !== 'truth') i++
  }
  return -1
}
