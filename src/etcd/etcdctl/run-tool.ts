import { isWithinEditDistance } from '../../base/text.ts'
import { withAuthentication } from './authenticated-clients.ts'
import { commandName, fullCommandName, type EtcdctlCommandSpec, type CliTool } from './command-spec.ts'
import { resolveEtcdctlCommand } from './find-command.ts'
import { EtcdctlInvocation } from './invocation.ts'
import { HELP_REQUESTED_ERROR, parseFlags, type FlagValues } from './pflag.ts'
import { EXIT_ERROR, ExitError, type CommandCoroutine, type CommandShell, PanicError } from './program.ts'
import { getEtcdctl } from './etcdctl.ts'
import { getEtcdutl } from './etcdutl.ts'

/** Parses and runs a command line of etcdctl or etcdutl, with the messages and exit codes of the tool's release. */
function* runCliTool(tool: CliTool, argv: readonly string[], shell: CommandShell): CommandCoroutine {
  const found = resolveEtcdctlCommand(tool, argv)
  const { spec, parent, rest } = found
  const printUsage = (withHelp = true): void => {
    const { out, err } = tool.help.usage(tool, spec, parent, withHelp)
    shell.out(out)
    shell.err(err)
  }
  if (found.unknownTopic !== null) {
    shell.err(`Unknown help topic [\`${found.unknownTopic}\`]\n`)
    printUsage(false)
    return 0
  }
  if (found.unknown !== null) return reportUnknownCommand(tool, found.unknown, shell)
  const flags = [
    ...(spec?.flags ?? []),
    ...(spec?.persistent ?? []),
    ...(parent?.persistent ?? []),
    ...tool.globalFlags,
  ]
  const parsed = parseFlags(rest, flags)
  const usageError = parsed.ok ? validateArgs(spec, parsed.args, parsed.flags) : parsed.error
  if (usageError !== null && usageError !== HELP_REQUESTED_ERROR) {
    shell.err(`Error: ${usageError}\n`)
    printUsage()
    shell.err(`\n${tool.repeatsErrors ? `Error: ${usageError}\n` : ''}`)
    return EXIT_ERROR
  }
  if (spec === null || spec.subcommands !== undefined || (!parsed.ok && spec.run !== undefined)) {
    shell.out(tool.help.help(tool, spec, parent))
    return 0
  }
  if (spec.run === undefined || !parsed.ok) {
    shell.err(`Error: ${tool.name} ${fullCommandName(spec)} is not simulated\n`)
    return EXIT_ERROR
  }
  const invocation = new EtcdctlInvocation(parsed.args, parsed.argsLenAtDash, parsed.flags, shell)
  try {
    const running = spec.run(invocation)
    if (typeof running === 'number') return running
    return yield* parsed.flags.has('user') ? withAuthentication(invocation, running) : running
  } catch (error) {
    if (!(error instanceof ExitError)) throw error
    shell.err(`${error instanceof PanicError ? 'panic' : 'Error'}: ${error.message}\n`)
    return error.exitCode
  }
}

/** Performs cobra's own checks of the argument count and required flags. Returns the error message, or null. */
function validateArgs(
  spec: EtcdctlCommandSpec | null,
  args: readonly string[],
  flags: FlagValues,
): string | null {
  const { exactArgs, flags: own = [] } = spec ?? {}
  if (exactArgs !== undefined && args.length !== exactArgs) {
    return `accepts ${exactArgs} arg(s), received ${args.length}`
  }
  const missing = own.filter(({ name, required }) => required === true && !flags.has(name))
  const names = missing.map(({ name }) => `"${name}"`).join(', ')
  return missing.length === 0 ? null : `required flag(s) ${names} not set`
}

function reportUnknownCommand(
  { name: tool, commands, repeatsErrors }: CliTool,
  name: string,
  shell: CommandShell,
): number {
  const typed = name.toLowerCase()
  const suggestions = commands()
    .map(commandName)
    .filter((known) => known !== 'help' && (known.startsWith(typed) || isWithinEditDistance(typed, known, 2)))
  const hint =
    suggestions.length === 0
      ? ''
      : `\nDid you mean this?\n${suggestions.map((one) => `\t${one}\n`).join('')}\n`
  const text = `Error: unknown command "${name}" for "${tool}"\n${hint}`
  shell.err(`${text}Run '${tool} --help' for usage.\n${repeatsErrors ? text : ''}`)
  return EXIT_ERROR
}

/** The shell's exit code for "command not found". */
const EXIT_NOT_FOUND = 127

/** Runs a command line such as `etcdctl get k` or `etcdutl version`, using the tools of the shell's etcd release. */
export function* runEtcdCommandLine(argv: readonly string[], shell: CommandShell): CommandCoroutine {
  const [name = '', ...rest] = argv
  const tool = name === 'etcdutl' ? getEtcdutl(shell.release) : getEtcdctl(shell.release)
  if (tool !== null) return yield* runCliTool(tool, rest, shell)
  shell.err(`${name}: command not found\n`)
  return EXIT_NOT_FOUND
}
