import { id64, type Id64 } from '../../../src/base/id64.ts'
import { ok, err, type Result } from '../../../src/base/result.ts'
import type { DirectiveArgument, DataDrivenDirective } from './transcript-file.ts'

/** Parses a non-negative decimal integer below 2^53. */
export function parseUint(text: string): Result<number> {
  const value = /^[0-9]{1,16}$/.test(text) ? Number(text) : NaN
  return Number.isSafeInteger(value) ? ok(value) : err(`not a whole number: "${text}"`)
}

export function parseIdArgument(text: string): Result<Id64> {
  return /^[0-9]+$/.test(text) && BigInt(text) < 1n << 64n
    ? ok(id64(BigInt(text)))
    : err(`not an id: "${text}"`)
}

export function parseBoolArgument(text: string): Result<boolean> {
  if (['1', 't', 'T', 'true', 'TRUE', 'True'].includes(text)) return ok(true)
  if (['0', 'f', 'F', 'false', 'FALSE', 'False'].includes(text)) return ok(false)
  return err(`neither true nor false: "${text}"`)
}

/** Parses every text with `parse`, and returns the values or the first error. */
export function parseAllOrFirstError<T>(
  texts: readonly string[],
  parse: (text: string) => Result<T>,
): Result<readonly T[]> {
  const values: T[] = []
  for (const text of texts) {
    const value = parse(text)
    if (!value.ok) return value
    values.push(value.value)
  }
  return ok(values)
}

export function findDirectiveArgument(
  directive: DataDrivenDirective,
  key: string,
): DirectiveArgument | undefined {
  return directive.args.find((arg) => arg.key === key && arg.values.length > 0)
}

/** Returns the value of `key=value`, or an error unless there is exactly one. */
export function singleDirectiveValue(directive: DataDrivenDirective, key: string): Result<string> {
  const values = findDirectiveArgument(directive, key)?.values ?? []
  return values.length === 1 ? ok(values[0] as string) : err(`${directive.name} needs one ${key}=`)
}

/** Returns the arguments of a directive that have no value. */
export function positionalArgs(directive: DataDrivenDirective): readonly string[] {
  return directive.args.filter((arg) => arg.values.length === 0).map((arg) => arg.key)
}
