import { parseGoDuration, goQuote } from '../../base/go-format.ts'
import { parseGoInt } from './go-values.ts'
import type { VersionRange } from '../../model/releases/releases.ts'

/** The definition of a command-line flag, modeled on spf13/pflag. */
export interface FlagSpec extends VersionRange {
  readonly name: string
  readonly short?: string
  readonly type: 'text' | 'list' | 'bool' | 'int' | 'uint' | 'duration'
  /** The default value as the help prints it. A boolean flag defaults to false unless this is `true`. */
  readonly defaultValue?: string
  readonly help: string
  /** If set, the command fails without this flag. */
  readonly required?: true
}

/** Declares a string flag. `defaultValue` is written as the help prints it, including any quotes. */
export function stringFlag(name: string, defaultValue: string, help: string): FlagSpec {
  return { name, type: 'text', defaultValue, help }
}

/** The values of the flags given on the command line, by flag name. */
export type FlagValues = ReadonlyMap<string, string>

export type ParsedFlags =
  | {
      readonly ok: true
      readonly args: readonly string[]
      readonly flags: FlagValues
      readonly argsLenAtDash: number
    }
  | { readonly ok: false; readonly error: string }

/**
 * Parses a command line like pflag. Flags and arguments may be mixed, and everything after `--` is an argument.
 * `argsLenAtDash` is the number of arguments before `--`, or -1 if there is none.
 */
export function parseFlags(argv: readonly string[], specs: readonly FlagSpec[]): ParsedFlags {
  const args: string[] = []
  const flags = new Map<string, string>()
  const fail = (error: string): ParsedFlags => ({ ok: false, error })
  for (let i = 0; i < argv.length; i++) {
    const word = argv[i] ?? ''
    if (word === '--')
      return { ok: true, args: [...args, ...argv.slice(i + 1)], flags, argsLenAtDash: args.length }
    if (!word.startsWith('-') || word === '-') {
      args.push(word)
      continue
    }
    if (word.startsWith('--')) {
      const equals = word.indexOf('=')
      const name = word.slice(2, equals < 0 ? undefined : equals)
      if (name === '' || name.startsWith('-')) return fail(`bad flag syntax: ${word}`)
      const spec = specs.find((flag) => flag.name === name)
      if (spec === undefined) return fail(name === 'help' ? HELP_REQUESTED_ERROR : `unknown flag: --${name}`)
      let value = equals < 0 ? null : word.slice(equals + 1)
      if (value === null && spec.type === 'bool') value = 'true'
      else if (value === null) {
        if (i + 1 >= argv.length) return fail(`flag needs an argument: --${name}`)
        value = argv[++i] ?? ''
      }
      const problem = validateFlagValue(spec, value)
      if (problem !== null)
        return fail(`invalid argument ${goQuote(value)} for "${flagName(spec)}" flag: ${problem}`)
      flags.set(name, value)
      continue
    }
    const problem = parseShorthands(word, argv[i + 1], specs, flags)
    if (typeof problem === 'string') return fail(problem)
    if (problem.consumedNext) i++
  }
  return { ok: true, args, flags, argsLenAtDash: -1 }
}

/** The error that `parseFlags` returns for `--help` or `-h`. */
export const HELP_REQUESTED_ERROR = 'pflag: help requested'

/** Parses a shorthand flag argument: `-w json`, `-wjson`, `-w=json`, or several boolean flags combined. */
function parseShorthands(
  word: string,
  next: string | undefined,
  specs: readonly FlagSpec[],
  flags: Map<string, string>,
): string | { readonly consumedNext: boolean } {
  let rest = word.slice(1)
  while (rest !== '') {
    const letter = rest.charAt(0)
    const spec = specs.find((flag) => flag.short === letter)
    if (spec === undefined) {
      return letter === 'h'
        ? HELP_REQUESTED_ERROR
        : `unknown shorthand flag: ${singleQuoted(letter)} in ${word}`
    }
    let value: string
    let consumedNext = false
    if (rest.charAt(1) === '=' && rest.length > 2) value = rest.slice(2)
    else if (spec.type === 'bool') value = 'true'
    else if (rest.length > 1) value = rest.slice(1)
    else if (next !== undefined) {
      value = next
      consumedNext = true
    } else return `flag needs an argument: ${singleQuoted(letter)} in ${word}`
    const problem = validateFlagValue(spec, value)
    if (problem !== null) return `invalid argument ${goQuote(value)} for "${flagName(spec)}" flag: ${problem}`
    flags.set(spec.name, value)
    if (spec.type !== 'bool' || rest.charAt(1) === '=') return { consumedNext }
    rest = rest.slice(1)
  }
  return { consumedNext: false }
}

function singleQuoted(letter: string): string {
  return `'${letter}'`
}

function flagName({ name, short }: FlagSpec): string {
  return short === undefined ? `--${name}` : `-${short}, --${name}`
}

const TRUE_VALUES = ['1', 't', 'T', 'true', 'TRUE', 'True']
const FALSE_VALUES = ['0', 'f', 'F', 'false', 'FALSE', 'False']

export function isFlagTrue(flags: FlagValues, name: string): boolean {
  return TRUE_VALUES.includes(flags.get(name) ?? '')
}

/** Returns pflag's error if the value is invalid for the flag's type, or null if it is valid. */
export function validateFlagValue(spec: FlagSpec, value: string): string | null {
  switch (spec.type) {
    case 'text':
    case 'list':
      return null
    case 'bool':
      if (TRUE_VALUES.includes(value) || FALSE_VALUES.includes(value)) return null
      return `strconv.ParseBool: parsing ${goQuote(value)}: invalid syntax`
    case 'int':
    case 'uint': {
      const number = parseGoInt(value, 0, spec.type === 'int' ? 'ParseInt' : 'ParseUint')
      return typeof number === 'bigint' ? null : number.error
    }
    case 'duration': {
      const micros = parseGoDuration(value)
      return typeof micros === 'number' ? null : micros.error
    }
  }
}
