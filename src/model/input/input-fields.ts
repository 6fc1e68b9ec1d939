import type { Rng } from '../../base/rng.ts'
import { MESSAGE_TYPES, type MessageType } from '../pb/raftpb.ts'
import { isClientName } from './client-name.ts'
import type { ClientRequest } from './client-request.ts'
import type { FieldReader } from './field-reader.ts'
import type { Name } from '../name.ts'
import { durationText, parseMicros } from '../position-text.ts'
import type { SimMicros } from '../position.ts'
import { NEWEST, parseRelease, type Release } from '../releases/releases.ts'
import { isSetting, type ServerFlags, settingOf } from '../recording/server-settings.ts'
import { readRequest } from './request-parse.ts'

/** One field of an Input: how a recording has it, how a line of lab script says it, and what a random one is. */
export interface InputField<T> {
  /** From a recording: plain data from outside. `members`: whom it may name. */
  read(reader: FieldReader, value: unknown, path: string, members: readonly Name[]): T
  /** How an example says it; absent, with `take`, when no line can. */
  readonly example?: string
  /** What else a line may say here. */
  readonly note?: string
  /** Takes it off the front of a line's words; null when they say something else. */
  take?(words: string[], reader: FieldReader): T | null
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

export function member(example = 'n2'): InputField<Name> {
  return {
    example,
    read: readMember,
    take: (words) => refOf(words.shift()),
    rename: (name, nameOf) => nameOf(name),
    draw: (rng, names) => rng.pick(names),
  }
}

/** Nobody is in two groups, and no group is empty. Who has to be in one depends on the run: not a member that was removed. */
export const groups: InputField<readonly (readonly Name[])[]> = {
  example: 'n1 n2 | n3 n4 n5',
  read(reader, value, path, members) {
    const read = reader
      .list(value, path, LIST_MOST)
      .map((group, i) =>
        reader
          .list(group, `${path}[${i}]`, LIST_MOST)
          .map((name, k) => readMember(reader, name, `${path}[${i}][${k}]`, members)),
      )
    const placed = read.flat()
    for (const name of members) {
      const times = placed.filter((other) => other === name).length
      if (times > 1) reader.refuse(`${path} must name ${name} once, it does so ${times} times`)
    }
    if (read.some((group) => group.length === 0)) reader.refuse(`${path} has an empty group`)
    return read
  },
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
  read: (reader, value, path) =>
    reader.list(value, path, LIST_MOST).map((name, i) => reader.text(name, `${path}[${i}]`, 64)),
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
    read: (reader, value, path) => reader.truth(value, path),
    take: (words) => (words[0] === word ? (words.shift(), means) : !means),
    say: (value) => (value === means ? word : ''),
    draw: (rng) => rng.chance(1, 2),
  }
}

/** Which etcd a process is. */
export const release: InputField<Release> = {
  example: '3.7',
  read: readRelease,
  take: (words) => {
    const named = parseRelease(words.shift() ?? '')
    return named.ok ? named.value : null
  },
}

/** Something that is only ever said when it is so. */
export function flag(word: string): OptionalField<true> {
  return optional({
    example: word,
    read(reader, value, path) {
      if (value !== true) reader.refuse(`${path} is not true`)
      return true
    },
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
    read: (reader, value, path) => reader.whole(value, path, 0, MICROS_MOST),
    take(words, reader) {
      const text = words.shift()
      if (text === undefined) return null
      const parsed = parseMicros(text)
      if (!parsed.ok) reader.refuse(parsed.error)
      else if (parsed.value > MICROS_MOST) reader.refuse(`"${text}" is longer than an hour`)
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
    read: (reader, value, path) => reader.whole(value, path, 10, 1000),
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
    read: (reader, value, path) => reader.whole(value, path, 0, 1000),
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
    read: (reader, value, path) => reader.whole(value, path, 0, most),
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
  read: (reader, value, path) =>
    reader.oneOf<MessageType>(value, path, [...MESSAGE_TYPES] as [MessageType, ...MessageType[]]),
  take(words, reader) {
    const text = words.shift()
    if (text === undefined) return null
    const known = MESSAGE_TYPES.find((name) => name === text)
    if (known === undefined) reader.refuse(`there is no message type "${text}"`)
    return known ?? 'MsgVote'
  },
  draw: (rng) => rng.pick(DRAWN_TYPES),
}

/** A file of a data dir. */
export function diskFile(example: string): InputField<string> {
  return {
    example,
    note: 'with wal, snap, db (the newest), or a path below the data dir',
    read: (reader, value, path) => reader.text(value, path, 128),
    take(words) {
      const file = words.shift() ?? ''
      return ['wal', 'snap', 'db'].includes(file) || /^member\/(wal|snap)\/[\w.-]+$/.test(file) ? file : null
    },
  }
}

/** The name of a copy of a data dir. */
export const copy: InputField<string> = {
  example: 'A',
  read: (reader, value, path) => reader.text(value, path, 128),
  take: (words) => refOf(words.shift()),
}

export const client: InputField<Name> = { read: readClient }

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
  read: (reader, value, at) => readRequest(reader, value, at),
}

/** Whom a client asks, in this order. */
export const targets: InputField<readonly Name[]> = {
  read(reader, value, path, members) {
    const list = reader.list(value, path, LIST_MOST)
    if (list.length === 0) reader.refuse(`${path} names no member`)
    return list.map((name, i) => readMember(reader, name, `${path}[${i}]`, members))
  },
}

/** Flags of one server, as `--snapshot-count 5`. */
export const serverFlags: InputField<ServerFlags> = {
  example: '--snapshot-count 5',
  note: 'or another flag for one server alone',
  read(reader, value, at) {
    const record = reader.record(value, at, [], Object.keys(value ?? {}).filter(isSetting))
    const flags = Object.entries(record).map(([flag, set]) => [flag, reader.text(set, `${at}.${flag}`, 256)])
    return Object.fromEntries(flags) as ServerFlags
  },
  take(words, reader) {
    const flags: Record<string, string> = {}
    while (words[0]?.startsWith('--') === true) {
      const flag = words.shift()?.slice(2) ?? ''
      const isNext = words[0] === undefined || words[0].startsWith('--')
      const value = isNext ? 'true' : (words.shift() ?? '')
      if (!isSetting(flag)) return null
      const setting = settingOf(flag, value)
      if (!setting.ok) reader.refuse(`--${flag} does not take "${value}": ${setting.error}`)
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
  return { read: (reader, value, at) => reader.text(value, at, most) }
}

export function oneOf<const T extends string>(words: readonly [T, ...T[]]): InputField<T> {
  return { read: (reader, value, at) => reader.oneOf(value, at, words) }
}

export function readRelease(reader: FieldReader, value: unknown, at: string): Release {
  const release = parseRelease(reader.text(value, at, 40))
  if (!release.ok) reader.refuse(`${at}: ${release.error}`)
  return release.ok ? release.value : NEWEST
}

export function readClient(reader: FieldReader, value: unknown, at: string): Name {
  const name = reader.text(value, at, 64)
  if (!isClientName(name))
    reader.refuse(`${at} is "${name}", which is no client: clients are you, app and c1 to c9`)
  return name
}

function readMember(reader: FieldReader, value: unknown, at: string, members: readonly Name[]): Name {
  const name = reader.text(value, at, 64)
  if (!members.includes(name))
    reader.refuse(`${at} is "${name}", which is no member of the run (${members.join(', ')})`)
  return name
}

function refOf(word: string | undefined): Name | null {
  return word !== undefined && isRef(word) ? word : null
}

function isRef(word: string): boolean {
  return /^[A-Za-z][A-Za-z0-9_.-]*$/.test(word)
}
