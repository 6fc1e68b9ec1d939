import { ok, type Result } from '../../base/result.ts'
import { type LabCommand, splitLabLine } from './lab-commands.ts'
import { isLabVerb, parseLabLine, type LabScriptLine } from './lab-script.ts'

/** The commands of etcdctl in any release, and `compact`, which tutorials write for `compaction`. */
const ETCDCTL_COMMANDS = new Set(
  'alarm auth check compact compaction completion defrag del downgrade elect endpoint get help lease lock make-mirror member migrate move-leader options put role snapshot txn user version watch'.split(
    ' ',
  ),
)

/** Parses a line typed by the user, who may omit the leading `etcdctl`. */
export function parseTerminalLine(text: string): Result<LabScriptLine> {
  const { command } = splitLabLine(text)
  const verb = /^[^ |&]*/.exec(command)?.[0] ?? ''
  // A verb in capitals is an error that suggests the right one.
  const isFullCommand = command === '' || isLabVerb(verb) || isLabVerb(verb.toLowerCase())
  const line = parseLabLine(isFullCommand ? text : `etcdctl ${command}`, 1)
  return line.ok ? ok({ ...line.value, text }) : line
}

/**
 * Returns why none of these commands may run, which names the first that cannot be parsed, or null if all can. `isTyped` says
 * that they are the console's, which may omit `etcdctl` before one of its commands, but not before any other word.
 */
export function validateCommands(commands: readonly LabCommand[], isTyped: boolean): string | null {
  for (const { text, lineNumber } of commands) {
    const parsed =
      isTyped && isEtcdctlCommand(text) ? parseTerminalLine(text) : parseLabLine(text, lineNumber)
    if (!parsed.ok) return `nothing ran, because of line ${lineNumber}: ${parsed.error}`
  }
  return null
}

/** Returns whether a line begins with a command of etcdctl, or with flags that one follows. */
function isEtcdctlCommand(text: string): boolean {
  const words = splitLabLine(text).command.split(/[\s|&]/)
  return words
    .slice(0, words[0]?.startsWith('-') === true ? undefined : 1)
    .some((word) => ETCDCTL_COMMANDS.has(word))
}
