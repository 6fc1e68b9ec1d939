import { etcdctlOf } from './etcdctl.ts'
import { etcdutlOf } from './etcdutl.ts'
import type { Program, CommandShell } from './program.ts'
import { runTool } from './run-tool.ts'

/** A shell's exit code when there is no such program. */
const EXIT_NOT_FOUND = 127

/** The program of a command line, `etcdctl get k` or `etcdutl version`: that of the shell's release. */
export function* programOf(argv: readonly string[], shell: CommandShell): Program {
  const [name = '', ...rest] = argv
  const tool = name === 'etcdutl' ? etcdutlOf(shell.release) : etcdctlOf(shell.release)
  if (tool !== null) return yield* runTool(tool, rest, shell)
  shell.err(`${name}: command not found\n`)
  return EXIT_NOT_FOUND
}
