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

/** Escapes control characters as JSON does, so that text from an untrusted file cannot drive the terminal. */
export function withoutControlCharacters({ out, err }: CommandIo): CommandIo {
  const escape = (text: string): string =>
    text.replaceAll(/[^\P{Cc}\n\t]/gu, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
  return { out: (text) => out(escape(text)), err: (text) => err(escape(text)) }
}
