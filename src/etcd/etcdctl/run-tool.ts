import { asUser } from './as-user.ts'
import { nameOf, pathOf, type CommandSpec } from './command-spec.ts'
import { findCommand } from './find-command.ts'
import { Invocation } from './invocation.ts'
import { HELP_ASKED, parseFlags, type Flags } from './pflag.ts'
import { EXIT_ERROR, ExitError, type Program, type CommandShell, Panic } from './program.ts'
import type { Tool } from './tool.ts'

/** A command line of a tool as a program under way; its words and exit codes are those of the tool's release. */
export function* runTool(tool: Tool, argv: readonly string[], shell: CommandShell): Program {
  const found = findCommand(tool, argv)
  const { spec, parent, rest } = found
  const tellUsage = (withHelp = true): void => {
    const { out, err } = tool.help.usage(tool, spec, parent, withHelp)
    shell.out(out)
    shell.err(err)
  }
  if (found.unknownTopic !== null) {
    shell.err(`Unknown help topic [\`${found.unknownTopic}\`]\n`)
    tellUsage(false)
    return 0
  }
  if (found.unknown !== null) return unknownCommand(tool, found.unknown, shell)
  const flags = [
    ...(spec?.flags ?? []),
    ...(spec?.persistent ?? []),
    ...(parent?.persistent ?? []),
    ...tool.global,
  ]
  const parsed = parseFlags(rest, flags)
  const misused = parsed.ok ? refusesLine(spec, parsed.args, parsed.flags) : parsed.error
  if (misused !== null && misused !== HELP_ASKED) {
    shell.err(`Error: ${misused}\n`)
    tellUsage()
    shell.err(`\n${tool.repeats ? `Error: ${misused}\n` : ''}`)
    return EXIT_ERROR
  }
  if (spec === null || spec.subs !== undefined || (!parsed.ok && spec.run !== undefined)) {
    shell.out(tool.help.help(tool, spec, parent))
    return 0
  }
  if (spec.run === undefined || !parsed.ok) {
    shell.err(`Error: ${tool.name} ${pathOf(spec)} is not there yet\n`)
    return EXIT_ERROR
  }
  const invocation = new Invocation(parsed.args, parsed.dash, parsed.flags, shell)
  try {
    const running = spec.run(invocation)
    if (typeof running === 'number') return running
    return yield* parsed.flags.has('user') ? asUser(invocation, running) : running
  } catch (error) {
    if (!(error instanceof ExitError)) throw error
    shell.err(`${error instanceof Panic ? 'panic' : 'Error'}: ${error.message}\n`)
    return error.exit
  }
}

/** What cobra itself looks at before a command runs. */
function refusesLine(spec: CommandSpec | null, args: readonly string[], flags: Flags): string | null {
  const { takes, flags: own = [] } = spec ?? {}
  if (takes !== undefined && args.length !== takes) {
    return `accepts ${takes} arg(s), received ${args.length}`
  }
  const missing = own.filter(({ name, required }) => required === true && !flags.has(name))
  const names = missing.map(({ name }) => `"${name}"`).join(', ')
  return missing.length === 0 ? null : `required flag(s) ${names} not set`
}

function unknownCommand({ name: tool, commands, repeats }: Tool, name: string, shell: CommandShell): number {
  const asked = name.toLowerCase()
  const meant = commands()
    .map(nameOf)
    .filter((known) => known !== 'help' && (known.startsWith(asked) || distance(asked, known) <= 2))
  const hint =
    meant.length === 0 ? '' : `\nDid you mean this?\n${meant.map((one) => `\t${one}\n`).join('')}\n`
  const text = `Error: unknown command "${name}" for "${tool}"\n${hint}`
  shell.err(`${text}Run '${tool} --help' for usage.\n${repeats ? text : ''}`)
  return EXIT_ERROR
}

/** Letters to add, drop or change until one word is the other. */
function distance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, i) => i)
  for (let i = 1; i <= one.length; i++) {
    const next = [i]
    for (let j = 1; j <= other.length; j++) {
      const change = one.charAt(i - 1) === other.charAt(j - 1) ? 0 : 1
      next.push(Math.min((row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1, (row[j - 1] ?? 0) + change))
    }
    row = next
  }
  return row[other.length] ?? 0
}
