import { ASKS_ETCD, PROMPT } from '../../model/blocks.ts'
import { isUnfinished } from '../shell/parse.ts'

/** One thing that a block tells its reader to type. */
export interface BlockStep {
  /** `aside`: in another terminal. `input`: to the command before it, with its newline. */
  readonly kind: 'command' | 'aside' | 'input'
  readonly text: string
  /** What the page prints behind it. */
  printed: string
  /** Comments behind it, without their `#`: some pages print answers so. */
  remarks: string
}

/** Where no prompt says what is typed, a line that begins with one of these is. */
const PROGRAM =
  /^\s*(?:[A-Za-z_]\w*=|(?:[\w.~/-]*\/)?(?:etcd(?:ctl|utl)?|curl|goreman|export|unset|echo|printf|cat|sleep|for|while|if|sudo|docker|kubectl|systemctl|ssh|cd|mkdir|rm|mv|cp|ls|kill|alias|source)(?: |$))/
const ASIDE = /^\s*#.*\b(?:an)?other (?:terminal|shell|window)\w*:\s*(.*etcdctl .*)/i
const TXN_PROMPT = /^\s*(?:# *)?(?:compares|(?:success|failure) requests\b.*):\s*$/
const TXN_LINE = /^\s*(?:$|(?:put|get|del\w*) |\w+\(".*"\) )/

/**
 * If lines begin with a prompt, only those are typed, and the rest is printed; else those that begin with a known program or `X=`. Answers
 * may hide in `<<COMMENT` and behind `#`.
 */
export function readBlock(text: string): readonly BlockStep[] {
  const lines = text.replaceAll('\u00a0', ' ').split(/\r?\n/)
  const prompt = promptOf(lines)
  const steps: BlockStep[] = []
  const add = (kind: BlockStep['kind'], typed: string): number =>
    steps.push({ kind, text: typed, printed: '', remarks: '' })
  const tell = (where: 'printed' | 'remarks', line: string): void => {
    // What comes of a line in another terminal is printed by the command that waits for it.
    const step = steps.findLast(({ kind }) => kind === 'command')
    if (step !== undefined) step[where] += `${line}\n`
  }
  for (let line = lines.shift(); line !== undefined; line = lines.shift()) {
    const last = steps.findLast(({ kind }) => kind === 'command')?.text ?? ''
    const bare = prompt === null ? line.trimStart() : line.replace(prompt, '')
    const isTyped = prompt === null ? isCommand(line) : bare !== line
    const aside = ASIDE.exec(line)?.[1]
    const hidden = /^\s*(?:: *)?<<-? *['"]?(\w+)/.exec(line)?.[1]
    if (aside !== undefined) add('aside', aside)
    else if (hidden !== undefined) {
      for (let one = lines.shift(); one !== undefined && one.trim() !== hidden; one = lines.shift())
        tell('printed', one)
    } else if (/\bwatch\b.* (?:-i|--interactive)\b/.test(last) && /^(?:watch |progress\s*$)/.test(bare)) {
      add('input', `${bare}\n`)
    } else if (isTyped && !/^\s*(?:#|$)/.test(bare)) {
      let command = bare.trimEnd()
      while (lines.length > 0 && isUnfinished(command))
        command += `\n${(lines.shift() ?? '').replace(prompt === null ? /\s+$/ : /^> ?|\s+$/g, '')}`
      add('command', command)
      if (/^[^|<]*etcdctl\b[^|<]* txn\b(?![^]*(?:[<|]|--help))/.test(command))
        for (const one of txnInput(lines)) add('input', one)
    } else if (/^\s*#/.test(bare) && !/^# (?:HELP|TYPE) /.test(bare))
      tell('remarks', bare.replace(/^\s*# ?/, ''))
    else if (!isTyped && !line.startsWith('$ ')) tell('printed', line)
  }
  return steps
}

/** Whatever gives a block its button is typed, too. */
function isCommand(line: string): boolean {
  return PROGRAM.test(line) || (!/^\s*[#>]/.test(line) && ASKS_ETCD.test(line))
}

/** null: the block has none. A `#` is root's prompt only where nothing else is a command. */
function promptOf(lines: readonly string[]): RegExp | null {
  const has = (prompt: RegExp): boolean =>
    lines.some((line) => prompt.test(line) && isCommand(line.replace(prompt, '')))
  if (has(PROMPT)) return PROMPT
  if (lines.some((line) => !/^\s*[#>]/.test(line) && ASKS_ETCD.test(line))) return null
  return [/^\s*> /, /^\s*# (?=(?:\w+=\S* )*(?:\S*etcd[cu]tl|curl|export) )/].find(has) ?? null
}

/** Takes the three parts of a transaction from `lines`, and gives them as they are typed: each ends with an empty line. */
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
