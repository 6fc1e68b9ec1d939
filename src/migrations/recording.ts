/** Upgrades the JSON of a recording. Each version's frozen samples are in `tests/fixtures/released`. */
import { getOwn } from '../base/get-own.ts'
import { escapeRejectedCharacters, escapeWideSpaces, joinLines, keepUnknownCommand } from './lab-line.ts'

/** The deleted features that a recording may use: a member on another release, `etcdctl downgrade` and `etcdutl migrate`. */
export const REMOVED_FEATURES = ['mixed-releases', 'downgrade', 'migrate'] as const
export type RemovedFeature = (typeof REMOVED_FEATURES)[number]

type Json = Readonly<Record<string, unknown>>

/** A recording that has not been validated, except that these fields are objects. */
interface RawRecording extends Json {
  readonly config: Json & { readonly initialCluster: readonly Json[] }
  readonly inputs: readonly (Json & { readonly input: Json })[]
  readonly typed?: readonly Json[]
}

/** Each step, with the last version that needs it. */
const STEPS: readonly (readonly [until: number, step: (recording: RawRecording) => RawRecording])[] = [
  [1, renameInputKinds],
  [1, moveInvalidPorts],
  [3, cutAtRemovedFeature],
  [4, renameReservedMembers],
  [5, markLockQueues],
  [5, addCommands],
  [6, keepShellSyntaxInert],
]

/**
 * Returns the JSON of a recording from any release in today's form, with its `version` unchanged. One that uses a deleted
 * feature ends before that input, and has a `cut`. Whatever is malformed is left for the parser to reject.
 */
export function migrateRecording(value: unknown, version: number): unknown {
  if (!isRawRecording(value)) return value
  return STEPS.reduce((recording, [until, step]) => (version <= until ? step(recording) : recording), value)
}

const RENAMED_KINDS: Readonly<Record<string, string>> = { mend: 'restore-link', 'put-back': 'restore-dir' }

function renameInputKinds(recording: RawRecording): RawRecording {
  const rename = (word: string): string => getOwn(RENAMED_KINDS, word) ?? word
  return mapTypedLines(
    mapInputs(recording, (input) =>
      typeof input.kind === 'string' ? { ...input, kind: rename(input.kind) } : input,
    ),
    (text) => text.replace(/(?<=^\s?|; ?)[a-z-]{4,8}(?= )/g, rename),
  )
}

/** The IDs of n7 to n9 with the default token. They follow from the peer URLs, so they move with the ports. */
const MOVED_IDS: Readonly<Record<string, string>> = {
  '11e7e76373ffd60f': 'c4eee324fc4cb370',
  '6114daa4679f1b1b': '1b7b2c74587de815',
  '5d293cdc8a7f0572': 'a490416cac197e88',
}

/** Version 1 gave n7 to n9 the ports 72379 to 92380, which do not exist. Today they have 7379 to 9380. */
function moveInvalidPorts(recording: RawRecording): RawRecording {
  if (recording.config.initialCluster.length < 7) return recording
  const move = (text: string): string =>
    text
      .replace(/(?<=(?:127\.0\.0\.1|localhost):[7-9])2(?=3(?:79|80)\b)/g, '')
      .replace(/\b[\da-f]{16}\b/g, (id) => getOwn(MOVED_IDS, id) ?? id)
  const moveIn = (object: Json): Json => mapStrings(object, ['peerURLs', 'clientURLs', 'cluster', 'id'], move)
  return mapTypedLines(
    mapInputs(mapMembers(recording, moveIn), (input) =>
      isObject(input.request) ? { ...input, request: moveIn(input.request) } : moveIn(input),
    ),
    move,
  )
}

function cutAtRemovedFeature(recording: RawRecording): RawRecording {
  // Until the cut, every member runs the cluster's release, so naming that one changes nothing.
  const plain = mapInputs(recording, (input) => {
    const { release, ...rest } = input
    return input.kind === 'restart' && release === recording.config.release ? rest : input
  })
  for (const [i, { pos, input }] of plain.inputs.entries()) {
    const feature = findRemovedFeature(input)
    if (feature !== null) return { ...plain, inputs: plain.inputs.slice(0, i), cut: { pos, feature } }
  }
  return plain
}

function findRemovedFeature({ kind, release, request, does }: Json): RemovedFeature | null {
  if (kind === 'upgrade' || (kind === 'restart' && release !== undefined)) return 'mixed-releases'
  if (isObject(request) && request.verb === 'downgrade') return 'downgrade'
  return kind === 'write-db' && does === 'mark' ? 'migrate' : null
}

/** The member names that version 5 reserved for stories. */
const RESERVED_NAME =
  /^(?:somebody|everybody|nobody|nothing|only|the|not|and|or|with|candidate|quorum|revision|term|voters)$/

/** Gives a member with a reserved name the one that `member add` gives its machine today. */
function renameReservedMembers(recording: RawRecording): RawRecording {
  const rename = (name: string): string => (RESERVED_NAME.test(name) ? `${name}-2` : name)
  return mapInputs(
    mapMembers(recording, (member) => mapStrings(member, ['name'], rename)),
    (input) => mapStrings(input, ['member', 'from', 'to', 'groups', 'voters'], rename),
  )
}

/**
 * Adds `inLine` to the requests with which `etcdctl lock` and `elect` wait for their turn: a read of the key ahead, and a
 * watch on it. Without it, the console would not match them to their typed line. The first releases of version 5 lack it.
 */
function markLockQueues(recording: RawRecording): RawRecording {
  const hasLock = recording.typed?.some(
    ({ text }) => typeof text === 'string' && /\b(?:lock|elect) /.test(text),
  )
  const isMarked = recording.inputs.some(({ input }) => isObject(input.request) && 'inLine' in input.request)
  if (hasLock !== true || isMarked) return recording
  /** The prefix of the lock that each client has last asked about. */
  const prefixes = new Map<unknown, string>()
  return mapInputs(recording, (input) => {
    const { client, request } = input
    if (!isObject(request) || typeof request.key !== 'string') return input
    const prefix = prefixes.get(client)
    const isRead =
      request.sortTarget === 'CREATE' && request.sortOrder === 'DESCEND' && 'maxCreateRevision' in request
    const isWatch =
      request.verb === 'watch' &&
      !('span' in request) &&
      prefix !== undefined &&
      request.key.startsWith(prefix)
    if (isRead) prefixes.set(client, request.key)
    return isRead || isWatch ? { ...input, request: { ...request, inLine: true } } : input
  })
}

/** Matches a console line that may begin with a prompt, or with a verb in capitals. Both were arguments of `etcdctl`. */
const FIRST_WORD_OF_ETCDCTL = /^\s*(?!ETCD(?:CTL)?_|[a-z-]+(?:[\s|&]|$))[^\s#]/

/**
 * Gives each typed line that would be parsed differently today a `command` with its old meaning. Its `text` stays, because only
 * playing shows whether it is a command or the input of one, such as a transaction's comparison.
 */
function addCommands(recording: RawRecording): RawRecording {
  const addCommand = (line: Json): Json => {
    const { text, apart } = line
    if (typeof text !== 'string') return line
    const needsTool = apart !== true && FIRST_WORD_OF_ETCDCTL.test(text) && /[A-Z$%#>\u276f\uff04]/.test(text)
    const command = (needsTool ? 'etcdctl ' : '') + escapeWideSpaces(escapeRejectedCharacters(text))
    return command === text ? line : { ...line, command }
  }
  const { typed } = recording
  return { ...recording, ...(typed && { typed: typed.map(addCommand) }) }
}

/** Gives a `command` with its old meaning to a script's text with line breaks, and to a console line such as `sudo etcdctl`. */
function keepShellSyntaxInert(recording: RawRecording): RawRecording {
  const addCommand = (line: Json): Json => {
    const before = line.command ?? line.text
    if (typeof before !== 'string') return line
    const command = line.apart === true ? joinLines(before) : keepUnknownCommand(before)
    return command === before ? line : { ...line, command }
  }
  const { typed } = recording
  return { ...recording, ...(typed && { typed: typed.map(addCommand) }) }
}

function mapInputs(recording: RawRecording, change: (input: Json) => Json): RawRecording {
  return { ...recording, inputs: recording.inputs.map((entry) => ({ ...entry, input: change(entry.input) })) }
}

function mapMembers(recording: RawRecording, change: (member: Json) => Json): RawRecording {
  const { config } = recording
  return { ...recording, config: { ...config, initialCluster: config.initialCluster.map(change) } }
}

function mapTypedLines(recording: RawRecording, change: (text: string) => string): RawRecording {
  const { typed } = recording
  return { ...recording, ...(typed && { typed: typed.map((line) => mapStrings(line, ['text'], change)) }) }
}

/** The longest list of names or URLs that any version accepts. */
const MAX_FIELD_LIST_LENGTH = 16

/** Changes the strings in some fields of an object. A field may hold a string, a list of strings, or a list of such lists. */
function mapStrings(object: Json, fields: readonly string[], change: (text: string) => string): Json {
  const map = (value: unknown, depth: number): unknown => {
    if (typeof value === 'string') return change(value)
    const isList = depth < 2 && Array.isArray(value) && value.length <= MAX_FIELD_LIST_LENGTH
    return isList ? value.map((item) => map(item, depth + 1)) : value
  }
  const changed = fields.filter((field) => field in object).map((field) => [field, map(object[field], 0)])
  return { ...object, ...(Object.fromEntries(changed) as Json) }
}

function isRawRecording(value: unknown): value is RawRecording {
  return (
    isObject(value) &&
    isObject(value.config) &&
    isListOf(value.config.initialCluster, isObject) &&
    isListOf(value.inputs, (entry) => isObject(entry) && isObject(entry.input)) &&
    (value.typed === undefined || isListOf(value.typed, isObject))
  )
}

/** Unlike `every`, `findIndex` visits holes, so it stops at the start of a huge sparse array. */
function isListOf(value: unknown, isItem: (item: unknown) => boolean): boolean {
  return Array.isArray(value) && value.findIndex((item) => !isItem(item)) < 0
}

function isObject(value: unknown): value is Json {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
