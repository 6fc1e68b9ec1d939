import { join, quote } from 'shlex'
import { check, pipe, record, string } from 'valibot'

import { isHostName, MAX_NAME_LENGTH } from './member-name.ts'
import { validateMemberUrls } from './member-url.ts'
import type { Rng } from '../../base/rng.ts'
import { MESSAGE_TYPES, type MessageType } from '../raft-state.ts'
import { isClientName } from './client-name.ts'
import type { ClientRequest } from './client-request.ts'
import type { Name } from '../name.ts'
import { formatDuration, parseDurationToMicros, type SimMicros } from '../position.ts'
import { parseRelease } from '../releases/releases.ts'
import { isServerFlag, type ServerFlags, parseServerFlag } from '../recording/server-settings.ts'
import { CLIENT_REQUEST_SCHEMA } from './request-parse.ts'
import * as s from './schema.ts'
import type { Schema } from './schema.ts'

/**
 * Describes one field of an input: how to read it from a recording, parse and format it in lab script, and generate it
 * at random.
 */
export interface InputFieldSpec<T> {
  /** Validates the field in a recording. */
  readonly schema: Schema<T>
  /** Returns the existing members that a value refers to. */
  members?(value: T): readonly Name[]
  /** The value shown in usage examples. Absent, along with `parse`, if lab script cannot express the field. */
  readonly example?: string
  /** A usage hint about other accepted values. */
  readonly note?: string
  /** Consumes the value from the front of a line's words. Returns null if they do not match. */
  parse?(words: string[], fail: (message: string) => void): T | null
  /** Formats the value as the words that `parse` accepts. Defaults to one quoted word. */
  format?(value: T): string
  /** Resolves member references such as `leader` and `follower` to current member names. */
  resolveNames?(value: T, resolveMember: MemberNameResolver): T
  /** Generates a random value for fuzzing. */
  random?(rng: Rng, names: readonly Name[]): T
}

/** An input field that a recording may omit. */
export interface OptionalInputFieldSpec<T> extends InputFieldSpec<T> {
  readonly optional: true
}

/**
 * Resolves a member reference such as `leader` to a name. With `mayBeNew`, an unknown name is taken as a member to be
 * added.
 */
export type MemberNameResolver = (ref: Name, mayBeNew?: boolean) => Name

export function optionalFieldSpec<T>(field: InputFieldSpec<T>): OptionalInputFieldSpec<T> {
  return { ...field, optional: true }
}

const MAX_MICROS = 3_600_000_000
const MAX_LIST_LENGTH = 16
const NAME = s.stringSchema(MAX_NAME_LENGTH)
/** A name that an input introduces. It can end up in a script's line or a directory's name. */
const NEW_NAME = s.refineSchema(NAME, isHostName, 'is not a valid name')

export const RELEASE_SCHEMA = s.transformSchema(s.stringSchema(40), parseRelease)
export const CLIENT_NAME_SCHEMA = s.refineSchema(
  NAME,
  isClientName,
  (name) => `is "${name}", but the clients are you, app and c1 to c9`,
)

export function memberFieldSpec(example = 'n2'): InputFieldSpec<Name> {
  return {
    example,
    schema: NAME,
    members: (name) => [name],
    parse: (words) => parseRef(words.shift()),
    resolveNames: (name, resolveMember) => resolveMember(name),
    random: (rng, names) => rng.pick(names),
  }
}

/**
 * Field for partition groups, which must be disjoint and non-empty. Completeness is not checked here, since removed
 * members need not appear.
 */
export const partitionGroupsFieldSpec: InputFieldSpec<readonly (readonly Name[])[]> = {
  example: 'n1 n2 | n3 n4 n5',
  schema: s.refineSchema(
    s.listSchema(
      s.refineSchema(s.listSchema(NAME, MAX_LIST_LENGTH), (group) => group.length > 0, 'is empty'),
      MAX_LIST_LENGTH,
    ),
    (value) => repeatedName(value) === undefined,
    (value) => `must name ${repeatedName(value)} once`,
  ),
  members: (value) => value.flat(),
  parse(words) {
    const taken: Name[][] = [[]]
    for (const word of words.splice(0)) {
      if (word === '|') taken.push([])
      else taken.at(-1)?.push(word)
    }
    const isValid = taken.length > 1 && taken.every((group) => group.length > 0)
    return isValid && taken.flat().every(isHostName) ? taken : null
  },
  format: (value) => value.map((group) => join(group)).join(' | '),
  resolveNames: (value, resolveMember) => value.map((group) => group.map((name) => resolveMember(name))),
  random(rng, names) {
    const left = names.filter(() => rng.chance(1, 2))
    return [left, names.filter((name) => !left.includes(name))]
  },
}

/** Field for a list of voters: existing members, and new ones under the names they will get. */
export const votersFieldSpec: InputFieldSpec<readonly Name[]> = {
  example: 'n1 n4 n5',
  schema: s.listSchema(NEW_NAME, MAX_LIST_LENGTH),
  parse(words) {
    const end = words.findIndex((word) => !isHostName(word))
    const names = words.splice(0, end < 0 ? words.length : end)
    return names.length === 0 ? null : names
  },
  format: (value) => join(value),
  resolveNames: (value, resolveMember) => value.map((name) => resolveMember(name, true)),
}

/**
 * Creates a boolean field for an optional keyword. Its value is `means` if the keyword is present, and the opposite
 * otherwise.
 */
export function keywordFieldSpec(word: string, means = true): InputFieldSpec<boolean> {
  return {
    example: `[${word}]`,
    schema: s.booleanSchema,
    parse: (words) => (words[0] === word ? (words.shift(), means) : !means),
    format: (value) => (value === means ? word : ''),
    random: (rng) => rng.chance(1, 2),
  }
}

/** Creates a field for a flag that is either true or omitted. */
export function flagFieldSpec(word: string): OptionalInputFieldSpec<true> {
  return optionalFieldSpec({
    example: word,
    schema: s.trueOrOmittedSchema,
    parse: (words) => (words.shift() === word ? true : null),
    format: () => word,
  })
}

/**
 * Creates a duration field. The fuzzer picks one of `fuzzMaxMs` as the upper bound; repeat a value to make it more
 * likely.
 */
export function durationFieldSpec(
  example: string,
  ...fuzzMaxMs: readonly number[]
): InputFieldSpec<SimMicros> {
  return {
    example,
    schema: s.integerSchema(0, MAX_MICROS),
    parse(words, fail) {
      const text = words.shift()
      if (text === undefined) return null
      const parsed = parseDurationToMicros(text)
      if (!parsed.ok) fail(parsed.error)
      else if (parsed.value > MAX_MICROS) fail(`"${text}" is longer than an hour`)
      return parsed.ok ? parsed.value : 0
    },
    format: formatDuration,
    ...(fuzzMaxMs.length > 0 && { random: (rng: Rng) => rng.between(0, rng.pick(fuzzMaxMs)) * 1000 }),
  }
}

/** Creates a field for a speed, as a percentage of normal (10 to 1000). */
export function speedPercentFieldSpec(example: string): InputFieldSpec<number> {
  return {
    example,
    note: 'from 10% to 1000%',
    schema: s.integerSchema(10, 1000),
    parse(words) {
      const match = /^(\d{2,4})%$/.exec(words.shift() ?? '')
      const share = match === null ? 0 : Number(match[1])
      return share < 10 || share > 1000 ? null : share
    },
    format: (share) => `${share}%`,
    random: (rng) => rng.pick([50, 80, 110, 150, 300]),
  }
}

/** Creates a field for a fraction of messages, stored in thousandths and written as a percentage. */
export function permilleFieldSpec(example: string): InputFieldSpec<number> {
  return {
    example,
    note: 'from 0% to 100%, one digit after the point',
    schema: s.integerSchema(0, 1000),
    parse(words) {
      const match = /^(\d{1,3})(?:\.(\d))?%$/.exec(words.shift() ?? '')
      const share = match === null ? -1 : Number(match[1]) * 10 + Number(match[2] ?? 0)
      return share < 0 || share > 1000 ? null : share
    },
    format: (value) => `${value / 10}%`,
    random: (rng) => (rng.chance(1, 2) ? 0 : rng.between(5, 200)),
  }
}

export function integerFieldSpec(max: number, example?: string): InputFieldSpec<number> {
  return {
    schema: s.integerSchema(0, max),
    ...(example !== undefined && {
      example,
      parse: (words: string[]) => {
        const text = words.shift() ?? ''
        return /^\d{1,12}$/.test(text) && Number(text) <= max ? Number(text) : null
      },
    }),
  }
}

/** Message types that the fuzzer drops or duplicates, chosen because losing them has interesting effects. */
const FUZZED_MESSAGE_TYPES = [
  'MsgVote',
  'MsgVoteResp',
  'MsgPreVote',
  'MsgPreVoteResp',
  'MsgApp',
  'MsgAppResp',
  'MsgHeartbeat',
  'MsgHeartbeatResp',
  'MsgSnap',
  'MsgProp',
  'MsgReadIndex',
  'MsgReadIndexResp',
  'MsgTimeoutNow',
] as const satisfies readonly MessageType[]

export const messageTypeFieldSpec: InputFieldSpec<MessageType> = {
  example: 'MsgVote',
  schema: s.enumSchema(MESSAGE_TYPES),
  parse(words, fail) {
    const text = words.shift()
    if (text === undefined) return null
    const known = MESSAGE_TYPES.find((name) => name === text)
    if (known === undefined) fail(`there is no message type "${text}"`)
    return known ?? 'MsgVote'
  },
  random: (rng) => rng.pick(FUZZED_MESSAGE_TYPES),
}

/** Creates a field that names a file in a data dir. */
export function diskFileFieldSpec(example: string): InputFieldSpec<string> {
  return {
    example,
    note: 'with wal, snap, db (the newest), or a path below the data dir',
    schema: s.refineSchema(s.stringSchema(128), isDiskFile, 'is not a file of a data dir'),
    parse(words) {
      const file = words.shift() ?? ''
      return isDiskFile(file) ? file : null
    },
  }
}

function isDiskFile(file: string): boolean {
  return ['wal', 'snap', 'db'].includes(file) || /^member\/(wal|snap)\/[\w.-]+$/.test(file)
}

/** Field for the name of a data dir copy. */
export const dataDirCopyFieldSpec: InputFieldSpec<string> = {
  example: 'A',
  schema: NEW_NAME,
  parse: (words) => parseRef(words.shift()),
}

export const clientNameFieldSpec: InputFieldSpec<Name> = { schema: CLIENT_NAME_SCHEMA }

/** Field for a client name that lab script can spell out. */
export const scriptClientFieldSpec: InputFieldSpec<Name> = {
  ...clientNameFieldSpec,
  example: 'c1',
  parse(words) {
    const name = words.shift() ?? ''
    return isClientName(name) ? name : null
  },
  random: (rng) => rng.pick(['c1', 'c2', 'c3']),
}

export const clientRequestFieldSpec: InputFieldSpec<ClientRequest> = {
  schema: CLIENT_REQUEST_SCHEMA,
}

/** Field for the members that a client tries, in order. */
export const targetMembersFieldSpec: InputFieldSpec<readonly Name[]> = {
  schema: s.refineSchema(s.listSchema(NAME, MAX_LIST_LENGTH), (names) => names.length > 0, 'names no member'),
  members: (names) => names,
}

/** Field for per-server flags, such as `--snapshot-count 5`. */
export const serverFlagsFieldSpec: InputFieldSpec<ServerFlags> = {
  example: '--snapshot-count 5',
  note: 'or another simulated flag; if yours is not simulated, "etcd --FLAG=VALUE" says why',
  schema: record(
    pipe(string(), check(isServerFlag, 'is not known to this version')),
    s.stringSchema(256),
    'is not an object',
  ),
  parse(words, fail) {
    const flags: Record<string, string> = {}
    while (words[0]?.startsWith('--') === true) {
      const [flag = '', attached] = words.shift()?.slice(2).split(/=(.*)/) ?? []
      const isNext = words[0] === undefined || words[0].startsWith('--')
      const value = attached ?? (isNext ? 'true' : (words.shift() ?? ''))
      if (!isServerFlag(flag)) return null
      const setting = parseServerFlag(flag, value)
      if (!setting.ok) fail(`--${flag} does not take "${value}": ${setting.error}`)
      flags[flag] = value
    }
    return Object.keys(flags).length === 0 ? null : flags
  },
  format: (flags) =>
    Object.entries(flags)
      .map(([flag, value]) => `--${flag} ${quote(value)}`)
      .join(' '),
}

export const pathFieldSpec = textFieldSpec(256)

/** Field for the value of a flag that lists URLs, separated by commas. */
export const urlsFieldSpec: InputFieldSpec<string> = {
  schema: s.refineSchema(
    s.stringSchema(1024),
    (urls) => urls === '' || validateMemberUrls(urls.split(',')) === null,
    'has a URL that etcd rejects',
  ),
}

export function textFieldSpec(max: number): InputFieldSpec<string> {
  return { schema: s.stringSchema(max) }
}

export function enumFieldSpec<const T extends string>(words: readonly [T, ...T[]]): InputFieldSpec<T> {
  return {
    schema: s.enumSchema(words),
    example: words[0],
    parse: (typed) => {
      const word = typed.shift()
      return words.find((one) => one === word) ?? null
    },
  }
}

function repeatedName(lists: readonly (readonly Name[])[]): Name | undefined {
  return lists.flat().find((name, i, all) => all.indexOf(name) !== i)
}

function parseRef(word: string | undefined): Name | null {
  return word !== undefined && isHostName(word) ? word : null
}
