import { optional } from 'valibot'

import { ok, err, type Result } from '../../base/result.ts'
import type { Name } from '../name.ts'
import { SIM_INPUT_KINDS, getSimInputSpec, type Input, type SimInputKind } from './input.ts'
import { taggedUnionSchema, validateWithSchema, refineSchema } from './schema.ts'
import { uniqueMachineName } from './member-name.ts'

const fieldSchemas = (kind: SimInputKind) =>
  Object.fromEntries(
    Object.entries(getSimInputSpec(kind).fields).map(([name, field]) => [
      name,
      'optional' in field ? optional(field.schema) : field.schema,
    ]),
  )

const INPUT_SCHEMA = refineSchema(
  taggedUnionSchema<Input>(
    'kind',
    Object.fromEntries(SIM_INPUT_KINDS.map((kind) => [kind, fieldSchemas(kind)])),
  ),
  (input) => !isLinkFaultToSelf(input),
  'has the same member as from and to',
)

/**
 * Validates an input from an untrusted source.
 * @param path The name of the value in error messages.
 * @param members The member names that it may refer to.
 */
export function parseRecordedInput(value: unknown, path: string, members: readonly Name[]): Result<Input> {
  const input = validateWithSchema(INPUT_SCHEMA, value, path)
  if (!input.ok) return input
  const { fields } = getSimInputSpec(input.value.kind)
  for (const [field, given] of Object.entries(input.value)) {
    const unknown = fields[field]?.members?.(given).find((name) => !members.includes(name))
    if (unknown !== undefined)
      return err(`${path}.${field} is "${unknown}", which is not a member of the run (${members.join(', ')})`)
  }
  return ok(input.value)
}

/** Returns whether an input refers to a link from a member to itself, which does not exist. */
export function isLinkFaultToSelf(input: Input): boolean {
  return 'from' in input && input.from === input.to
}

/** Returns the names of members that an input may add. `names` are those that may already exist. */
export function memberNamesAddedByInput(input: Input, names: readonly Name[]): readonly Name[] {
  if (input.kind === 'reconfigure') return input.voters
  if (input.kind !== 'client' || input.request.verb !== 'member-add') return []
  const { name } = input.request
  return [name, uniqueMachineName(name, (one) => names.includes(one))]
}
