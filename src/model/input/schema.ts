/** Valibot schemas for untrusted data. Each error message completes a sentence that starts with the path of the field. */
import * as v from 'valibot'

import { ok, err, type Result } from '../../base/result.ts'
import { shorten } from '../../base/text.ts'

/** The longest text that an error quotes, including the ellipsis. */
const MAX_QUOTED_LENGTH = 41

export type Schema<T> = v.GenericSchema<unknown, T>

/**
 * Validates `value`, and returns a copy of it or the first problem: `recording.inputs[2].pos is missing`.
 * @param name The start of the path in the error message.
 */
export function validateWithSchema<T>(schema: Schema<T>, value: unknown, name: string): Result<T> {
  const result = v.safeParse(schema, value, { abortEarly: true })
  if (result.success) return ok(result.output)
  const [{ path = [], message }] = result.issues
  const keys = path.map(({ key }) =>
    typeof key === 'number' ? `[${key}]` : `.${shorten(String(key), MAX_QUOTED_LENGTH)}`,
  )
  return err(`${name}${keys.join('')}${message.startsWith(':') ? '' : ' '}${message}`)
}

/** An object with exactly these keys, because an ignored key could mean a different run. Drops optional keys that are undefined. */
export function objectSchema<const E extends v.ObjectEntries>(entries: E) {
  const schema = v.strictObject(entries, ({ expected }) =>
    expected === 'never'
      ? 'is not known to this version'
      : expected === 'Object'
        ? 'is not an object'
        : 'is missing',
  )
  type Output = {
    [K in keyof v.InferOutput<typeof schema>]: Exclude<v.InferOutput<typeof schema>[K], undefined>
  }
  return v.pipe(
    schema,
    v.transform(
      (value) => Object.fromEntries(Object.entries(value).filter(([, item]) => item !== undefined)) as Output,
    ),
  )
}

/** A discriminated union. `variants` maps each value of the tag to the other fields. */
export function taggedUnionSchema<T>(
  tag: string,
  variants: Readonly<Record<string, v.ObjectEntries>>,
): Schema<T> {
  const options = Object.entries(variants).map(([name, fields]) =>
    objectSchema({ [tag]: v.literal(name), ...fields }),
  )
  return v.variant(tag, options, ({ input, path }) =>
    path === undefined ? 'is not an object' : notOneOf(input, Object.keys(variants)),
  ) as Schema<unknown> as Schema<T>
}

export function listSchema<T>(item: Schema<T>, maxLength: number): Schema<T[]> {
  // Check the length first: `v.array` visits every element, and a huge sparse array costs an attacker a few bytes.
  const isShort = (value: unknown): boolean => !Array.isArray(value) || value.length <= maxLength
  return v.pipe(v.custom(isShort, `has more than ${maxLength} elements`), v.array(item, 'is not a list'))
}

export function stringSchema(maxLength = 4096): Schema<string> {
  return v.pipe(v.string('is not a string'), v.maxLength(maxLength, `is longer than ${maxLength} characters`))
}

export function integerSchema(min: number, max = Number.MAX_SAFE_INTEGER): Schema<number> {
  const message = `is not a whole number from ${min} to ${max}`
  return v.pipe(v.number(message), v.safeInteger(message), v.minValue(min, message), v.maxValue(max, message))
}

export const booleanSchema: Schema<boolean> = v.boolean('is not true or false')

/** A flag that is either `true` or omitted. */
export const trueOrOmittedSchema: Schema<true> = v.literal(true, 'must be true or omitted')

export function enumSchema<const T extends string>(options: readonly T[]): Schema<T> {
  return v.picklist(options, ({ input }) => notOneOf(input, options))
}

/** Adds a condition to a schema. */
export function refineSchema<T>(
  schema: Schema<T>,
  isValid: (value: T) => boolean,
  message: string | ((value: T) => string),
): Schema<T> {
  return v.pipe(
    schema,
    v.check(isValid, ({ input }) => (typeof message === 'string' ? message : message(input))),
  )
}

/** Converts a valid value with a parser that returns its own error message. */
export function transformSchema<T, U>(schema: Schema<T>, parse: (value: T) => Result<U>): Schema<U> {
  return v.pipe(
    schema,
    v.rawTransform(({ dataset, addIssue, NEVER }) => {
      const result = parse(dataset.value)
      if (result.ok) return result.value
      addIssue({ message: `: ${result.error}` })
      return NEVER
    }),
  )
}

function notOneOf(value: unknown, options: readonly string[]): string {
  return `is ${typeof value === 'string' ? `"${shorten(value, MAX_QUOTED_LENGTH)}"` : 'not a string'}, but must be one of ${options.join(', ')}`
}
