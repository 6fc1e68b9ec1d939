/** The stdout and stderr of a CLI command. */
export interface CommandIo {
  readonly out: (text: string) => void
  readonly err: (text: string) => void
}

/** Prints a usage error to stderr and returns exit code 2. */
export function usageError(io: CommandIo, message: string): number {
  io.err(`etcdscope: ${message}\n`)
  return 2
}
