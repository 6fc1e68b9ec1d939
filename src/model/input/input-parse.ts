import type { FieldReader } from './field-reader.ts'
import type { OptionalField } from './input-fields.ts'
import { machineName } from './machine-name.ts'
import { INPUT_KINDS, inputSpec, type Input, type Name } from './input.ts'

/** One Input; `members` are the names that it may use. */
export function readInput(
  reader: FieldReader,
  value: unknown,
  path: string,
  members: readonly Name[],
): Input {
  const given = typeof value === 'object' && value !== null && 'kind' in value ? value.kind : undefined
  const kind = reader.oneOf(given, `${path}.kind`, INPUT_KINDS)
  if (reader.problem !== null) return { kind: 'heal' }
  const fields = Object.entries(inputSpec(kind).fields)
  const names = (optional: boolean): readonly string[] =>
    fields.filter(([, field]) => isOptional(field) === optional).map(([name]) => name)
  const record = reader.record(value, path, ['kind', ...names(false)], names(true))
  const read = fields
    .filter(([name, field]) => !isOptional(field) || record[name] !== undefined)
    .map(([name, field]) => [name, field.read(reader, record[name], `${path}.${name}`, members)])
  const input = { kind, ...Object.fromEntries(read) } as Input
  if (isLoop(input)) reader.refuse(`${path}.from and .to are the same member`)
  return input
}

/** A link from a member to itself, which there is none. */
export function isLoop(input: Input): boolean {
  return 'from' in input && input.from === input.to
}

/** The names that an Input may make members of; `names` are those that there may be already. */
export function newMembersOf(input: Input, names: readonly Name[]): readonly Name[] {
  if (input.kind === 'reconfigure') return input.voters
  if (input.kind !== 'client' || input.request.verb !== 'member-add') return []
  const { name } = input.request
  return [name, machineName(name, (one) => names.includes(one))]
}

function isOptional(field: object): field is OptionalField<unknown> {
  return 'optional' in field
}
