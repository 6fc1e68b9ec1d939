import { assert, defined } from '../../base/assert.ts'
import { EMPTY_BYTES } from '../../base/bytes.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'
import type { Result } from '../../base/result.ts'
import { decodeProto, encodeProto, type ProtoFieldWriter, type ProtoWireReader, WireError } from './wire.ts'

/**
 * Declarative protobuf schemas. One schema drives a message's writer, its reader and the labels of the byte view
 * (`byte-fields.ts`). Each line gives a property's presence rule, then its number, name and type in the .proto file:
 *
 *     const HARD_STATE_SCHEMA = pb.message<HardState>({
 *       term: pb.required(1, 'term', pb.int),
 *       vote: pb.required(2, 'vote', pb.id),
 *       commit: pb.required(3, 'commit', pb.int),
 *     })
 */

/** How the byte view shows a value: as a scalar, as one of an enum's names (indexed by value), or as a message. */
export type Display = 'number' | 'hex' | 'crc' | 'bool' | 'text' | readonly string[] | Layout

/** The part of a message's schema that labels its bytes. */
export interface Layout {
  /** The fields by number. */
  readonly labels: ReadonlyMap<number, Label>
}

interface Label {
  readonly name: string
  readonly type: { readonly display: Display }
}

/** A protobuf type whose values are represented as `T`. */
export interface Type<T> {
  readonly display: Display
  /** The value of a field that is missing from the input. */
  readonly zero: T
  /** Writes a value with its tag. */
  readonly write: (out: ProtoFieldWriter, number: number, value: T) => void
  /** Reads the value of the reader's current field. */
  readonly read: (input: ProtoWireReader) => T
}

/** A message type, which can also be encoded by itself. */
export interface Schema<T> extends Type<T>, Layout {
  readonly encode: (value: T) => Uint8Array
  /** Skips unknown fields, and returns an error that starts with `proto:` for malformed input. */
  readonly decode: (bytes: Uint8Array) => Result<T>
}

/** A numbered field. `read` returns the new value of the property that the field belongs to. */
interface Field<T> extends Label {
  readonly number: number
  readonly read: (input: ProtoWireReader, previous: T) => T
}

/** The encoding of one property of a record. It takes up one field, or several if it is a oneof. */
export interface Property<T> {
  readonly zero: T
  readonly fields: readonly Field<T>[]
  readonly write: (out: ProtoFieldWriter, value: T) => void
  /** Reads a field that the message does not declare. Returns undefined, without reading, to have it skipped. */
  readonly readUnknown?: (input: ProtoWireReader) => T
}

/** An int64 or uint64 that is a safe integer. Larger values fail to decode. */
export const int: Type<number> = {
  display: 'number',
  zero: 0,
  write: (out, number, value) => out.number(number, value),
  read: (input) => input.number(),
}

/** A uint32 checksum. */
export const crc: Type<number> = { ...int, display: 'crc' }

/** An int64 or uint64 that uses all 64 bits. */
export const id: Type<Id64> = {
  display: 'hex',
  zero: ID_NONE,
  write: (out, number, value) => out.id(number, value),
  read: (input) => input.id(),
}

export const bool: Type<boolean> = {
  display: 'bool',
  zero: false,
  write: (out, number, value) => out.bool(number, value),
  read: (input) => input.bool(),
}

export const bytes: Type<Uint8Array> = {
  display: 'text',
  zero: EMPTY_BYTES,
  write: (out, number, value) => out.bytes(number, value),
  read: (input) => input.bytes(),
}

export const string: Type<string> = {
  display: 'text',
  zero: '',
  write: (out, number, value) => out.string(number, value),
  read: (input) => input.string(),
}

/** An enum, given as its names indexed by value. Other values fail to decode. */
export function enumOf<Name extends string>(names: readonly Name[]): Type<Name> {
  return {
    display: names,
    zero: defined(names[0], 'an enum has a zero value'),
    write: (out, number, value) => out.number(number, names.indexOf(value)),
    read: (input) => input.enumName(names),
  }
}

/** A type whose representation in our records (`T`) differs from its shape in the .proto file (`Wire`). */
export function mapped<Wire, T>(
  type: Type<Wire>,
  convert: { readonly fromWire: (wire: Wire) => T; readonly toWire: (value: T) => NoInfer<Wire> },
): Type<T> {
  return {
    display: type.display,
    zero: convert.fromWire(type.zero),
    write: (out, number, value) => type.write(out, number, convert.toWire(value)),
    read: (input) => convert.fromWire(type.read(input)),
  }
}

/** A reference to a type that is defined later, for recursive messages. */
export function lazy<T>(getType: () => Type<T>): Type<T> {
  return {
    get display() {
      return getType().display
    },
    get zero() {
      return getType().zero
    },
    write: (out, number, value) => getType().write(out, number, value),
    read: (input) => getType().read(input),
  }
}

/** A field that is written even if it is zero, like gogoproto's non-nullable fields. Input may still omit it. */
export function required<T>(number: number, name: string, type: Type<T>): Property<T> {
  return implicit(number, name, type, () => false)
}

/** A proto3 field with implicit presence, which is omitted if it is zero. A message type needs its own `isZero`. */
export function implicit<T>(
  number: number,
  name: string,
  type: Type<T>,
  isZero = (value: T): boolean => (value instanceof Uint8Array ? value.length === 0 : value === type.zero),
): Property<T> {
  return {
    zero: type.zero,
    fields: [{ number, name, type, read: type.read }],
    write(out, value) {
      if (!isZero(value)) type.write(out, number, value)
    },
  }
}

/** A field whose property is null if the field is absent. Zero values are written. */
export function nullable<T>(number: number, name: string, type: Type<T>): Property<T | null> {
  return {
    zero: null,
    fields: [{ number, name, type, read: type.read }],
    write(out, value) {
      if (value !== null) type.write(out, number, value)
    },
  }
}

/** A field whose property is left out if the field is absent. Zero values are written. */
export function optional<T>(number: number, name: string, type: Type<T>): Property<T | undefined> {
  return oneof([variant(number, name, type, { wrap: (value) => value, unwrap: (value: T) => value })])
}

/** A repeated field, not packed. More than `max` values fail to decode, before they take any memory. */
export function repeated<T>(
  number: number,
  name: string,
  type: Type<T>,
  max = Infinity,
): Property<readonly T[]> {
  const read = (input: ProtoWireReader, previous: readonly T[]): readonly T[] => {
    if (previous.length >= max) throw new WireError(`too many values of field ${number}`)
    // The empty list is shared. Any other belongs to the record being read, so it can grow in place.
    const list = previous.length === 0 ? [] : (previous as T[])
    list.push(type.read(input))
    return list
  }
  return {
    zero: [],
    fields: [{ number, name, type, read }],
    write(out, values) {
      for (const value of values) type.write(out, number, value)
    },
  }
}

/** One alternative of a oneof. `write` ignores the values of the other alternatives. */
interface Variant<Union> extends Label {
  readonly number: number
  readonly read: (input: ProtoWireReader) => Union
  readonly write: (out: ProtoFieldWriter, value: Union) => void
}

/** Declares an alternative of a oneof. `unwrap` returns undefined for the values of the other alternatives. */
export function variant<T, Union>(
  number: number,
  name: string,
  type: Type<T>,
  convert: { readonly wrap: (value: T) => NoInfer<Union>; readonly unwrap: (union: Union) => T | undefined },
): Variant<Union> {
  return {
    number,
    name,
    type,
    read: (input) => convert.wrap(type.read(input)),
    write(out, union) {
      const value = convert.unwrap(union)
      if (value !== undefined) type.write(out, number, value)
    },
  }
}

/** Fields of which at most one is set. If the input has several, the last one wins. */
export function oneof<Union>(variants: readonly Variant<Union>[]): Property<Union | undefined> {
  return {
    zero: undefined,
    fields: variants,
    write(out, value) {
      if (value !== undefined) for (const { write } of variants) write(out, value)
    },
  }
}

/** Keeps the last undeclared field numbered `first` or higher, which must be length-delimited. */
export function unknownFrom(
  first: number,
): Property<{ readonly field: number; readonly bytes: Uint8Array } | undefined> {
  return {
    zero: undefined,
    fields: [],
    write(out, value) {
      if (value !== undefined) out.bytes(value.field, value.bytes)
    },
    readUnknown: (input) => (input.field < first ? undefined : { field: input.field, bytes: input.bytes() }),
  }
}

/** A property that is not encoded, and always decodes as `zero`. */
export function omitted<T>(zero: T): Property<T> {
  return { zero, fields: [], write: () => undefined }
}

/**
 * Declares a message. List the properties in field number order, in which gogoproto's generated code writes them. The
 * compiler checks that every property of `T` is listed, with a matching type.
 */
export function message<T extends object>(declared: {
  readonly [Key in keyof Required<T>]: Property<T[Key]>
}): Schema<T> {
  const properties = Object.entries(declared) as [keyof T, Property<T[keyof T]>][]
  const writers = properties.map(([key, { write }]) => ({ key, write }))
  const fields = new Map<number, Field<T[keyof T]> & { readonly key: keyof T }>()
  const zero = {} as T
  for (const [key, property] of properties) {
    if (property.zero !== undefined) zero[key] = property.zero
    for (const { number, name, type, read } of property.fields) {
      assert(number > Math.max(0, ...fields.keys()), 'fields are declared in ascending order')
      fields.set(number, { key, number, name, type, read })
    }
  }

  function writeFields(out: ProtoFieldWriter, record: T): void {
    for (const { key, write } of writers) write(out, record[key])
  }

  function readFields(input: ProtoWireReader): T {
    const record = { ...zero }
    while (input.next()) {
      const field = fields.get(input.field)
      if (field === undefined) readUnknownField(input, record)
      else record[field.key] = field.read(input, record[field.key])
    }
    return record
  }

  function readUnknownField(input: ProtoWireReader, record: T): void {
    for (const [key, { readUnknown }] of properties) {
      const value = readUnknown?.(input)
      if (value === undefined) continue
      record[key] = value
      return
    }
    input.skip()
  }

  return {
    labels: fields,
    display: { labels: fields },
    zero,
    write: (out, number, record) => out.record(number, writeFields, record),
    read: (input) => input.record(readFields),
    encode: (record) => encodeProto(writeFields, record),
    decode: (encoded) => decodeProto(readFields, encoded),
  }
}
