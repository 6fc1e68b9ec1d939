import { base64 } from '../../base/base64.ts'
import { textOf, utf8 } from '../../base/bytes.ts'
import { fromBase64 } from '../../base/from-base64.ts'
import { NotHere } from './syntax.ts'

/** What it prints for its arguments and its whole input. Throws `NotHere` for a flag that only the real one has. */
type TextProgram = (args: readonly string[], input: string) => string

/** The programs beside etcd's own that pages of documentation use. */
export const TEXT_PROGRAMS: Readonly<Record<string, TextProgram>> = {
  echo(args) {
    const flags = /^-[ne]+$/.exec(args[0] ?? '')?.[0] ?? ''
    const text = args.slice(flags === '' ? 0 : 1).join(' ')
    return (flags.includes('e') ? unescaped(text) : text) + (flags.includes('n') ? '' : '\n')
  },
  printf([format = '', ...values]) {
    if (/%[^sd]/.test(format)) throw new NotHere(`printf ${format}`)
    let text = ''
    do text += unescaped(format).replace(/%[sd]/g, () => values.shift() ?? '')
    while (values.length > 0 && format.includes('%'))
    return text
  },
  seq(args) {
    const [from = 1, to = 0] = (args.length === 1 ? ['1', ...args] : args).map(Number)
    if (args.length > 2 || !(to - from < MOST_NUMBERS)) throw new NotHere(`seq ${args.join(' ')}`)
    return joined(Array.from({ length: to - from + 1 }, (_, i) => String(from + i)))
  },
  grep,
  egrep: (args, input) => grep(['-E', ...args], input),
  cut(args, input) {
    const { d = '\t', f = '' } = flagsOf('cut', args, '', 'df').flags
    if (!/^\d+(-\d*)?(,\d+(-\d*)?)*$/.test(f)) throw new NotHere(`cut ${args.join(' ')}`)
    const ranges = f.split(',').map((range) => range.split('-').map((n) => (n === '' ? Infinity : Number(n))))
    const isWanted = (_: string, i: number): boolean =>
      ranges.some(([from = 0, to = from]) => i >= from - 1 && i < to)
    return joined(
      linesOf(input).map((line) => (line.includes(d) ? line.split(d).filter(isWanted).join(d) : line)),
    )
  },
  awk(args, input) {
    const { flags, rest } = flagsOf('awk', args, '', 'F', 1)
    const field = /^\s*\{\s*print\s+\$([1-9]\d*)\s*\}\s*$/.exec(rest[0] ?? '')?.[1]
    // More letters than one are a pattern.
    if (field === undefined || !/^\S$/.test(flags.F ?? ',')) throw new NotHere('awk')
    const fields = (line: string): string[] =>
      flags.F === undefined ? line.trim().split(/\s+/) : line.split(flags.F)
    return joined(linesOf(input).map((line) => fields(line)[Number(field) - 1] ?? ''))
  },
  head: (args, input) => joined(linesOf(input).slice(0, countOf('head', args))),
  tail: (args, input) => joined(linesOf(input).reverse().slice(0, countOf('tail', args)).reverse()),
  wc(args, input) {
    if (args.join() !== '-l') throw new NotHere('wc')
    return `${input.split('\n').length - 1}\n`
  },
  base64(args, input) {
    if (args.length === 0) return joined(base64(utf8(input)).match(/.{1,76}/g) ?? [])
    if (!/^(-d|--decode)$/.test(args.join())) throw new NotHere(`base64 ${args.join(' ')}`)
    return textOf(fromBase64(input.replaceAll('\n', '')) ?? utf8(''))
  },
}

const MOST_NUMBERS = 100_000

function grep(args: readonly string[], input: string): string {
  const { flags, rest } = flagsOf('grep', args, 'EFciovw', 'e', 1)
  let source = flags.e ?? rest[0] ?? ''
  if ('F' in flags) source = source.replace(/\W/g, '\\$&')
  // Without -E these signs mean themselves, and have their meaning behind a backslash.
  else if (!('E' in flags))
    source = source.replace(/\\?[|+?(){}]/g, (sign) => (sign.length === 2 ? sign.slice(1) : `\\${sign}`))
  if (source.includes('[:')) throw new NotHere(`grep ${source}`)
  let pattern: RegExp
  try {
    pattern = new RegExp('w' in flags ? `\\b(?:${source})\\b` : source, 'i' in flags ? 'gi' : 'g')
  } catch {
    throw new NotHere(`grep ${source}`)
  }
  const lines = linesOf(input).filter((line) => line.search(pattern) < 0 === 'v' in flags)
  if ('c' in flags) return `${lines.length}\n`
  return joined('o' in flags ? lines.flatMap((line) => line.match(pattern)?.filter(Boolean) ?? []) : lines)
}

/** As getopt, with the letters of those that take no value and of those that do. `most`: how many other words there may be. */
function flagsOf(name: string, args: readonly string[], plain: string, valued: string, most = 0) {
  const flags: Partial<Record<string, string>> = {}
  const rest: string[] = []
  const left = [...args]
  for (let word = left.shift(); word !== undefined; word = left.shift()) {
    if (!word.startsWith('-')) rest.push(word)
    for (let i = 1; word.startsWith('-') && i < word.length; i++) {
      const letter = word.charAt(i)
      if (valued.includes(letter)) {
        if (letter in flags) throw new NotHere(`${name} -${letter} … -${letter}`)
        flags[letter] = i + 1 < word.length ? word.slice(i + 1) : left.shift()
        break
      }
      if (!plain.includes(letter)) throw new NotHere(`${name} ${word}`)
      flags[letter] = ''
    }
  }
  if (rest.length > most) throw new NotHere(`${name} ${rest.join(' ')}`)
  return { flags, rest }
}

function countOf(name: string, args: readonly string[]): number {
  const count = /^(?:-n? ?(\d+))?$/.exec(args.join(' '))
  if (count === null) throw new NotHere(`${name} ${args.join(' ')}`)
  return Number(count[1] ?? 10)
}

function unescaped(text: string): string {
  return text.replace(/\\([nt\\])/g, (_, sign: string) => (sign === 'n' ? '\n' : sign === 't' ? '\t' : sign))
}

function linesOf(text: string): string[] {
  return text === '' ? [] : text.replace(/\n$/, '').split('\n')
}

function joined(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('')
}
