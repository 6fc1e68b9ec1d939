import { badUsage, type Io } from './io.ts'

/** Takes command-line arguments and returns the exit code. */
export type Command = (argv: readonly string[], io: Io) => number | Promise<number>

/** Runs the subcommand named by the first argument, or prints `usage` for `--help`. */
export async function dispatch(
  commands: Readonly<Record<string, Command>>,
  usage: string,
  argv: readonly string[],
  io: Io,
): Promise<number> {
  const [name, ...rest] = argv
  const known = `the commands are ${Object.keys(commands).join(', ')}`
  if (name === undefined) return badUsage(io, `a command is missing: ${known}`)
  if (name === 'help' || argv.some((word) => word === '--help' || word === '-h')) {
    io.out(usage)
    return 0
  }
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined
  return command === undefined ? badUsage(io, `there is no command "${name}": ${known}`) : command(rest, io)
}

/** Runs `command` with this process's arguments and standard streams, and sets the exit code. */
export async function runAsProcess(command: Command): Promise<void> {
  // The reader may close the pipe early: `etcdscope run … | head`.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error
    process.exit(0)
  })
  process.exitCode = await command(process.argv.slice(2), {
    out: (text) => process.stdout.write(text),
    err: (text) => process.stderr.write(text),
  })
}
