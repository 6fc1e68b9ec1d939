import { toBase64 } from '../../../../base/base64.ts'
import { decodeUtf8, encodeUtf8 } from '../../../../base/bytes.ts'
import { fromBase64 } from '../from-base64.ts'
import { UnsupportedShellError } from './syntax.ts'

/**
 * Computes a program's output from its arguments and its entire stdin. Throws `UnsupportedShellError` for an
 * unsupported flag.
 */
type TextProgram = (args: readonly string[], input: string) => string

/** The standard text utilities that documentation pages use, such as echo, grep and base64. */
export const SHELL_TEXT_UTILITIES: Readonly<Record<string, TextProgram>> = {
  echo(args) {
    const flags = /^-[ne]+$/.exec(args[0] ?? '')?.[0] ?? ''
    const text = args.slice(flags === '' ? 0 : 1).join(' ')
    return (flags.includes('e') ? unescaped(text) : text) + (flags.includes('n') ? '' : '\n')
  },
  printf([format = '', ...values]) {
    if (/%[^sd]/.test(format)) throw new UnsupportedShellError(`printf ${format}`)
    let text = ''
    do text += unescaped(format).replace(/%[sd]/g, () => values.shift() ?? '')
    while (values.length > 0 && format.includes('%'))
    return text
  },
  seq(args) {
    const [from = 1, to = 0] = (args.length === 1 ? ['1', ...args] : args).map(Number)
    if (args.length > 2 || !(to - from < MAX_SEQ_LENGTH))
      throw new UnsupportedShellError(`seq ${args.join(' ')}`)
    return joinLines(Array.from({ length: to - from + 1 }, (_, i) => String(from + i)))
  },
  grep,
  egrep: (args, input) => grep(['-E', ...args], input),
  cut(args, input) {
    const { d = '\t', f = '' } = parseFlags('cut', args, '', 'df').flags
    if (!/^\d+(-\d*)?(,\d+(-\d*)?)*$/.test(f)) throw new UnsupportedShellError(`cut ${args.join(' ')}`)
    const ranges = f.split(',').map((range) => range.split('-').map((n) => (n === '' ? Infinity : Number(n))))
    const isWanted = (_: string, i: number): boolean =>
      ranges.some(([from = 0, to = from]) => i >= from - 1 && i < to)
    return joinLines(
      splitLines(input).map((line) => (line.includes(d) ? line.split(d).filter(isWanted).join(d) : line)),
    )
  },
  awk(args, input) {
    const { flags, rest } = parseFlags('awk', args, '', 'F', 1)
    const field = /^\s*\{\s*print\s+\$([1-9]\d*)\s*\}\s*$/.exec(rest[0] ?? '')?.[1]
    // A separator longer than one character is a regular expression, which is unsupported.
    if (field === undefined || !/^\S$/.test(flags.F ?? ',')) throw new UnsupportedShellError('awk')
    const fields = (line: string): string[] =>
      flags.F === undefined ? line.trim().split(/\s+/) : line.split(flags.F)
    return joinLines(splitLines(input).map((line) => fields(line)[Number(field) - 1] ?? ''))
  },
  head: (args, input) => joinLines(splitLines(input).slice(0, parseLineCount('head', args))),
  tail: (args, input) =>
    joinLines(splitLines(input).reverse().slice(0, parseLineCount('tail', args)).reverse()),
  wc(args, input) {
    if (args.join() !== '-l') throw new UnsupportedShellError('wc')
    return `${input.split('\n').length - 1}\n`
  },
  base64(args, input) {
    if (args.length === 0) return joinLines(toBase64(encodeUtf8(input)).match(/.{1,76}/g) ?? [])
    if (!/^(-d|--decode)$/.test(args.join())) throw new UnsupportedShellError(`base64 ${args.join(' ')}`)
    return decodeUtf8(fromBase64(input.replaceAll('\n', '')) ?? encodeUtf8(''))
  },
}

const MAX_SEQ_LENGTH = 100_000

function grep(args: readonly string[], input: string): string {
  const { flags, rest } = parseFlags('grep', args, 'EFciovw', 'e', 1)
  let source = flags.e ?? rest[0] ?? ''
  if ('F' in flags) source = source.replace(/\W/g, '\\$&')
  // Without -E these characters are literal, and special only after a backslash.
  else if (!('E' in flags))
    source = source.replace(/\\?[|+?(){}]/g, (char) => (char.length === 2 ? char.slice(1) : `\\${char}`))
  if (source.includes('[:')) throw new UnsupportedShellError(`grep ${source}`)
  let pattern: RegExp
  try {
    pattern = new RegExp('w' in flags ? `\\b(?:${source})\\b` : source, 'i' in flags ? 'gi' : 'g')
  } catch {
    throw new UnsupportedShellError(`grep ${source}`)
  }
  const lines = splitLines(input).filter((line) => line.search(pattern) < 0 === 'v' in flags)
  if ('c' in flags) return `${lines.length}\n`
  return joinLines('o' in flags ? lines.flatMap((line) => line.match(pattern)?.filter(Boolean) ?? []) : lines)
}

/**
 * Parses flags like getopt. `plain` and `valued` list the flag letters without and with a value; `maxOperands` limits
 * the other arguments.
 */
function parseFlags(name: string, args: readonly string[], plain: string, valued: string, maxOperands = 0) {
  const flags: Partial<Record<string, string>> = {}
  const rest: string[] = []
  const left = [...args]
  for (let word = left.shift(); word !== undefined; word = left.shift()) {
    if (!word.startsWith('-')) rest.push(word)
    for (let i = 1; word.startsWith('-') && i < word.length; i++) {
      const letter = word.charAt(i)
      if (valued.includes(letter)) {
        if (letter in flags) throw new UnsupportedShellError(`${name} -${letter} … -${letter}`)
        flags[letter] = i + 1 < word.length ? word.slice(i + 1) : left.shift()
        break
      }
      if (!plain.includes(letter)) throw new UnsupportedShellError(`${name} ${word}`)
      flags[letter] = ''
    }
  }
  if (rest.length > maxOperands) throw new UnsupportedShellError(`${name} ${rest.join(' ')}`)
  return { flags, rest }
}

function parseLineCount(name: string, args: readonly string[]): number {
  const count = /^(?:-n? ?(\d+))?$/.exec(args.join(' '))
  if (count === null) throw new UnsupportedShellError(`${name} ${args.join(' ')}`)
  return Number(count[1] ?? 10)
}

function unescaped(text: string): string {
  return text.replace(/\\([nt\\])/g, (_, char: string) => (char === 'n' ? '\n' : char === 't' ? '\t' : char))
}

function splitLines(text: string): string[] {
  return text === '' ? [] : text.replace(/\n$/, '').split('\n')
}

function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('')
}
