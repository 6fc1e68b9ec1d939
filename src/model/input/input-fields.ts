import { check, pipe, record, string } from 'valibot'

import type { Rng } from '../../base/rng.ts'
import { MESSAGE_TYPES, type MessageType } from '../pb/raftpb.ts'
import { isClientName } from './client-name.ts'
import type { ClientRequest } from './client-request.ts'
import type { Name } from '../name.ts'
import { durationText, parseMicros } from '../position-text.ts'
import type { SimMicros } from '../position.ts'
import { parseRelease, type Release } from '../releases/releases.ts'
import { isSetting, type ServerFlags, settingOf } from '../recording/server-settings.ts'
import { REQUEST_SCHEMA } from './request-parse.ts'
import * as s from './schema.ts'
import type { Schema } from './schema.ts'

/** One field of an Input: how a recording has it, how a line of lab script says it, and what a random one is. */
export interface InputField<T> {
  /** Validates the field in a recording. */
  readonly schema: Schema<T>
  /** Returns the existing members that a value refers to. */
  members?(value: T): readonly Name[]
  /** How an example says it; absent, with `take`, when no line can. */
  readonly example?: string
  /** What else a line may say here. */
  readonly note?: string
  /** Takes it off the front of a line's words; null when they say something else. */
  take?(words: string[], fail: (message: string) => void): T | null
  /** The words that `take` takes; absent where the value is its own word. */
  say?(value: T): string
  /** With `leader` and `follower` replaced by those of now. */
  rename?(value: T, nameOf: NameOf): T
  /** For the swarm. */
  draw?(rng: Rng, names: readonly Name[]): T
}

/** One that a recording may leave out. */
export interface OptionalField<T> extends InputField<T> {
  readonly optional: true
}

/** `mayBeNew`: an unknown name is that of a member to be. */
export type NameOf = (ref: Name, mayBeNew?: boolean) => Name

export function optional<T>(field: InputField<T>): OptionalField<T> {
  return { ...field, optional: true }
}

const MICROS_MOST = 3_600_000_000
const LIST_MOST = 16
const NAME = s.string(64)

export const RELEASE_SCHEMA = s.parsed(s.string(40), parseRelease)
export const CLIENT_SCHEMA = s.where(
  NAME,
  isClientName,
  (name) => `is "${name}", but the clients are you, app and c1 to c9`,
)

export function member(example = 'n2'): InputField<Name> {
  return {
    example,
    schema: NAME,
    members: (name) => [name],
    take: (words) => refOf(words.shift()),
    rename: (name, nameOf) => nameOf(name),
    draw: (rng, names) => rng.pick(names),
  }
}

/** Nobody is in two groups, and no group is empty. Who has to be in one depends on the run: not a member that was removed. */
export const groups: InputField<readonly (readonly Name[])[]> = {
  example: 'n1 n2 | n3 n4 n5',
  schema: s.where(
    s.list(
      s.where(s.list(NAME, LIST_MOST), (group) => group.length > 0, 'is empty'),
      LIST_MOST,
    ),
    (value) => repeatedName(value) === undefined,
    (value) => `must name ${repeatedName(value)} once`,
  ),
  members: (value) => value.flat(),
  take(words) {
    const taken: Name[][] = [[]]
    for (const word of words.splice(0)) {
      if (word === '|') taken.push([])
      else taken.at(-1)?.push(word)
    }
    const isRight = taken.length > 1 && taken.every((group) => group.length > 0)
    return isRight && taken.flat().every(isRef) ? taken : null
  },
  say: (value) => value.map((group) => group.join(' ')).join(' | '),
  rename: (value, nameOf) => value.map((group) => group.map((name) => nameOf(name))),
  draw(rng, names) {
    const left = names.filter(() => rng.chance(1, 2))
    return [left, names.filter((name) => !left.includes(name))]
  },
}

/** Members that are there, and new ones by the name that they will have. */
export const voters: InputField<readonly Name[]> = {
  example: 'n1 n4 n5',
  schema: s.list(NAME, LIST_MOST),
  take(words) {
    const end = words.findIndex((word) => !isRef(word))
    const names = words.splice(0, end < 0 ? words.length : end)
    return names.length === 0 ? null : names
  },
  say: (value) => value.join(' '),
  rename: (value, nameOf) => value.map((name) => nameOf(name, true)),
}

/** A word that a line may leave out. Where it stands the field is what it `means`, elsewhere the opposite. */
export function truth(word: string, means = true): InputField<boolean> {
  return {
    example: `[${word}]`,
    schema: s.boolean,
    take: (words) => (words[0] === word ? (words.shift(), means) : !means),
    say: (value) => (value === means ? word : ''),
    draw: (rng) => rng.chance(1, 2),
  }
}

/** Which etcd a process is. */
export const release: InputField<Release> = {
  example: '3.7',
  schema: RELEASE_SCHEMA,
  take: (words) => {
    const named = parseRelease(words.shift() ?? '')
    return named.ok ? named.value : null
  },
}

/** Something that is only ever said when it is so. */
export function flag(word: string): OptionalField<true> {
  return optional({
    example: word,
    schema: s.presentFlag,
    take: (words) => (words.shift() === word ? true : null),
    say: () => word,
  })
}

/**
 * `drawn`: the swarm picks one of these as the longest that it may take, in ms. One that is named more often is picked more
 * often.
 */
export function micros(example: string, ...drawn: readonly number[]): InputField<SimMicros> {
  return {
    example,
    schema: s.integer(0, MICROS_MOST),
    take(words, fail) {
      const text = words.shift()
      if (text === undefined) return null
      const parsed = parseMicros(text)
      if (!parsed.ok) fail(parsed.error)
      else if (parsed.value > MICROS_MOST) fail(`"${text}" is longer than an hour`)
      return parsed.ok ? parsed.value : 0
    },
    say: durationText,
    ...(drawn.length > 0 && { draw: (rng: Rng) => rng.between(0, rng.pick(drawn)) * 1000 }),
  }
}

/** Of the usual speed. */
export function percent(example: string): InputField<number> {
  return {
    example,
    note: 'from 10% to 1000%',
    schema: s.integer(10, 1000),
    take(words) {
      const match = /^(\d{2,4})%$/.exec(words.shift() ?? '')
      const share = match === null ? 0 : Number(match[1])
      return share < 10 || share > 1000 ? null : share
    },
    say: (share) => `${share}%`,
    draw: (rng) => rng.pick([50, 80, 110, 150, 300]),
  }
}

/** A share of all messages, of 1000. */
export function permille(example: string): InputField<number> {
  return {
    example,
    note: 'from 0% to 100%, one digit after the point',
    schema: s.integer(0, 1000),
    take(words) {
      const match = /^(\d{1,3})(?:\.(\d))?%$/.exec(words.shift() ?? '')
      const share = match === null ? -1 : Number(match[1]) * 10 + Number(match[2] ?? 0)
      return share < 0 || share > 1000 ? null : share
    },
    say: (value) => `${value / 10}%`,
    draw: (rng) => (rng.chance(1, 2) ? 0 : rng.between(5, 200)),
  }
}

export function whole(most: number, example?: string): InputField<number> {
  return {
    schema: s.integer(0, most),
    ...(example !== undefined && {
      example,
      take: (words: string[]) => {
        const text = words.shift() ?? ''
        return /^\d{1,12}$/.test(text) && Number(text) <= most ? Number(text) : null
      },
    }),
  }
}

/** Those whose loss has a story. */
const DRAWN_TYPES = [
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

export const messageType: InputField<MessageType> = {
  example: 'MsgVote',
  schema: s.oneOf(MESSAGE_TYPES),
  take(words, fail) {
    const text = words.shift()
    if (text === undefined) return null
    const known = MESSAGE_TYPES.find((name) => name === text)
    if (known === undefined) fail(`there is no message type "${text}"`)
    return known ?? 'MsgVote'
  },
  draw: (rng) => rng.pick(DRAWN_TYPES),
}

/** A file of a data dir. */
export function diskFile(example: string): InputField<string> {
  return {
    example,
    note: 'with wal, snap, db (the newest), or a path below the data dir',
    schema: s.string(128),
    take(words) {
      const file = words.shift() ?? ''
      return ['wal', 'snap', 'db'].includes(file) || /^member\/(wal|snap)\/[\w.-]+$/.test(file) ? file : null
    },
  }
}

/** The name of a copy of a data dir. */
export const copy: InputField<string> = {
  example: 'A',
  schema: s.string(128),
  take: (words) => refOf(words.shift()),
}

export const client: InputField<Name> = { schema: CLIENT_SCHEMA }

/** One that a line may name. */
export const clientWord: InputField<Name> = {
  ...client,
  example: 'c1',
  take(words) {
    const name = words.shift() ?? ''
    return isClientName(name) ? name : null
  },
  draw: (rng) => rng.pick(['c1', 'c2', 'c3']),
}

export const request: InputField<ClientRequest> = {
  schema: REQUEST_SCHEMA,
}

/** Whom a client asks, in this order. */
export const targets: InputField<readonly Name[]> = {
  schema: s.where(s.list(NAME, LIST_MOST), (names) => names.length > 0, 'names no member'),
  members: (names) => names,
}

/** Flags of one server, as `--snapshot-count 5`. */
export const serverFlags: InputField<ServerFlags> = {
  example: '--snapshot-count 5',
  note: 'or another flag for one server alone',
  schema: record(
    pipe(string(), check(isSetting, 'is not known to this version')),
    s.string(256),
    'is not an object',
  ),
  take(words, fail) {
    const flags: Record<string, string> = {}
    while (words[0]?.startsWith('--') === true) {
      const flag = words.shift()?.slice(2) ?? ''
      const isNext = words[0] === undefined || words[0].startsWith('--')
      const value = isNext ? 'true' : (words.shift() ?? '')
      if (!isSetting(flag)) return null
      const setting = settingOf(flag, value)
      if (!setting.ok) fail(`--${flag} does not take "${value}": ${setting.error}`)
      flags[flag] = value
    }
    return Object.keys(flags).length === 0 ? null : flags
  },
  say: (flags) =>
    Object.entries(flags)
      .map(([flag, value]) => `--${flag} ${value}`)
      .join(' '),
}

export const path = text(256)

export function text(most: number): InputField<string> {
  return { schema: s.string(most) }
}

export function oneOf<const T extends string>(words: readonly [T, ...T[]]): InputField<T> {
  return { schema: s.oneOf(words) }
}

function repeatedName(lists: readonly (readonly Name[])[]): Name | undefined {
  return lists.flat().find((name, i, all) => all.indexOf(name) !== i)
}

function refOf(word: string | undefined): Name | null {
  return word !== undefined && isRef(word) ? word : null
}

function isRef(word: string): boolean {
  return /^[A-Za-z][A-Za-z0-9_.-]*$/.test(word)
}
