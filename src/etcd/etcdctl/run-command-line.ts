import { getEtcdctl } from './etcdctl.ts'
import { getEtcdutl } from './etcdutl.ts'
import type { CommandCoroutine, CommandShell } from './program.ts'
import { runCliTool } from './run-tool.ts'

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
