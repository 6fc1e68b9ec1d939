import { getEtcdctl } from './etcdctl.ts'
import { getEtcdutl } from './etcdutl.ts'
import type { RunningCommand, CommandShell } from './program.ts'
import { runTool } from './run-tool.ts'

/** The shell's exit code for "command not found". */
const EXIT_NOT_FOUND = 127

/** Runs a command line such as `etcdctl get k` or `etcdutl version`, using the tools of the shell's etcd release. */
export function* runCommandLine(argv: readonly string[], shell: CommandShell): RunningCommand {
  const [name = '', ...rest] = argv
  const tool = name === 'etcdutl' ? getEtcdutl(shell.release) : getEtcdctl(shell.release)
  if (tool !== null) return yield* runTool(tool, rest, shell)
  shell.err(`${name}: command not found\n`)
  return EXIT_NOT_FOUND
}
