import { ETCD_COMMAND_PATTERN, SHELL_PROMPT_PATTERN } from '../model/doc-blocks.ts'
import { isIncompleteShellCommand } from './shell/parse.ts'

/** A command or line of input that a documentation code block tells the user to type. */
export interface CodeBlockCommand {
  /** `aside` is a command for another terminal. `input` is stdin for the preceding command, including its newline. */
  readonly kind: 'command' | 'aside' | 'input'
  readonly text: string
  /** The output that the page shows after the command. */
  printed: string
  /** Comments after the command, without their `#`. Some pages show output this way. */
  remarks: string
}

/** Matches the start of a command in a block that has no prompts. */
const PROGRAM =
  /^\s*(?:[A-Za-z_]\w*=|(?:[\w.~/-]*\/)?(?:etcd(?:ctl|utl)?|curl|goreman|export|unset|echo|printf|cat|sleep|for|while|if|sudo|docker|kubectl|systemctl|ssh|cd|mkdir|rm|mv|cp|ls|kill|alias|source)(?: |$))/
const ASIDE = /^\s*#.*\b(?:an)?other (?:terminal|shell|window)\w*:\s*(.*etcdctl .*)/i
const TXN_PROMPT = /^\s*(?:# *)?(?:compares|(?:success|failure) requests\b.*):\s*$/
const TXN_LINE = /^\s*(?:$|(?:put|get|del\w*) |\w+\(".*"\) )/

/**
 * Splits a documentation code block into commands and their shown output. If any line has a prompt, only those lines
 * are commands; otherwise, lines that start with a known program or `X=` are. Output may also appear in `<<COMMENT`
 * heredocs and after `#`.
 */
export function parseCodeBlock(text: string): readonly CodeBlockCommand[] {
  const lines = text.replaceAll('\u00a0', ' ').split(/\r?\n/)
  const prompt = detectPrompt(lines)
  const steps: CodeBlockCommand[] = []
  const add = (kind: CodeBlockCommand['kind'], typed: string): number =>
    steps.push({ kind, text: typed, printed: '', remarks: '' })
  const addOutput = (where: 'printed' | 'remarks', line: string): void => {
    // Output that follows a command for another terminal belongs to the command that is waiting for it.
    const step = steps.findLast(({ kind }) => kind === 'command')
    if (step !== undefined) step[where] += `${line}\n`
  }
  for (let line = lines.shift(); line !== undefined; line = lines.shift()) {
    const last = steps.findLast(({ kind }) => kind === 'command')?.text ?? ''
    const stripped = prompt === null ? line.trimStart() : line.replace(prompt, '')
    const isTyped = prompt === null ? isCommand(line) : stripped !== line
    const aside = ASIDE.exec(line)?.[1]
    const hidden = /^\s*(?:: *)?<<-? *['"]?(\w+)/.exec(line)?.[1]
    if (aside !== undefined) add('aside', aside)
    else if (hidden !== undefined) {
      for (let one = lines.shift(); one !== undefined && one.trim() !== hidden; one = lines.shift())
        addOutput('printed', one)
    } else if (/\bwatch\b.* (?:-i|--interactive)\b/.test(last) && /^(?:watch |progress\s*$)/.test(stripped)) {
      add('input', `${stripped}\n`)
    } else if (isTyped && !/^\s*(?:#|$)/.test(stripped)) {
      let command = stripped.trimEnd()
      while (lines.length > 0 && isIncompleteShellCommand(command))
        command += `\n${(lines.shift() ?? '').replace(prompt === null ? /\s+$/ : /^> ?|\s+$/g, '')}`
      add('command', command)
      if (/^[^|<]*etcdctl\b[^|<]* txn\b(?![^]*(?:[<|]|--help))/.test(command))
        for (const one of txnInput(lines)) add('input', one)
    } else if (/^\s*#/.test(stripped) && !/^# (?:HELP|TYPE) /.test(stripped))
      addOutput('remarks', stripped.replace(/^\s*# ?/, ''))
    else if (!isTyped && !line.startsWith('$ ')) addOutput('printed', line)
  }
  return steps
}

/** Returns true if a line is a command. This includes every line that gives a block its Run button. */
function isCommand(line: string): boolean {
  return PROGRAM.test(line) || (!/^\s*[#>]/.test(line) && ETCD_COMMAND_PATTERN.test(line))
}

/**
 * Returns the block's prompt pattern, or null if it has none. `#` counts as root's prompt only if no other line is a
 * command.
 */
function detectPrompt(lines: readonly string[]): RegExp | null {
  const has = (prompt: RegExp): boolean =>
    lines.some((line) => prompt.test(line) && isCommand(line.replace(prompt, '')))
  if (has(SHELL_PROMPT_PATTERN)) return SHELL_PROMPT_PATTERN
  if (lines.some((line) => !/^\s*[#>]/.test(line) && ETCD_COMMAND_PATTERN.test(line))) return null
  return [/^\s*> /, /^\s*# (?=(?:\w+=\S* )*(?:\S*etcd[cu]tl|curl|export) )/].find(has) ?? null
}

/**
 * Removes a transaction's three sections from `lines` and returns them as typed input, each ending with an empty line.
 */
function txnInput(lines: string[]): readonly string[] {
  const end = lines.findIndex((line) => !TXN_LINE.test(line) && !TXN_PROMPT.test(line))
  const shown = lines.splice(0, end < 0 ? lines.length : end).map((line) => line.trim())
  if (shown.every((line) => line === '' || TXN_PROMPT.test(line))) return []
  const hasPrompts = shown.some((line) => TXN_PROMPT.test(line))
  const parts: string[][] = [[], [], []]
  let part = 0
  for (const line of shown) {
    if (TXN_PROMPT.test(line)) part = line.includes('success') ? 1 : line.includes('failure') ? 2 : 0
    else if (line !== '') parts[part]?.push(line)
    else if (!hasPrompts) part++
  }
  return parts.flatMap((one) => [...one, '']).map((line) => `${line}\n`)
}
