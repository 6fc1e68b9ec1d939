import { ok, refuse, type Result } from '../../base/result.ts'
import type { ClusterConfig } from './config.ts'
import { FieldReader } from '../input/field-reader.ts'
import { readClient } from '../input/input-fields.ts'
import { newMembersOf, readInput } from '../input/input-parse.ts'
import { comparePos, END_OF_INSTANT, START, type Pos } from '../position.ts'
import { parsePos } from '../position-text.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording, type Typed } from './recording.ts'
import { readSettings, refusesConfig } from './settings.ts'
import { LONGEST_LINE } from '../input/terminal-keys.ts'

const INPUTS_MOST = 20_000
const AT_MOST = 24 * 3_600_000_000

/**
 * A recording from outside, or one sentence that names the field that is wrong. Positions are taken as records
 * and as they are printed (`"12.480017s+3"`). Nothing unknown is passed over: it could mean another run.
 */
export function parseRecording(value: unknown): Result<Recording> {
  const reader = new FieldReader()
  const version =
    typeof value === 'object' && value !== null && 'version' in value ? value.version : undefined
  if (version === undefined) return refuse('This is not a recording: it has no version.')
  if (version !== RECORDING_VERSION) return refuse(versionRefusal(version))
  const record = reader.record(value, 'recording', ['version', 'seed', 'config', 'inputs'], ['typed', 'end'])
  const seed = reader.whole(record.seed, 'recording.seed', 0, Number.MAX_SAFE_INTEGER)
  const config = readConfig(reader, record.config, 'recording.config')
  let names: readonly string[] = config.initialCluster.map(({ name }) => name)
  const inputs: RecordedInput[] = []
  let last: Pos = START
  for (const [i, entry] of reader.list(record.inputs, 'recording.inputs', INPUTS_MOST).entries()) {
    if (reader.problem !== null) break
    const read = readRecordedInput(reader, entry, `recording.inputs[${i}]`, names)
    names = [...new Set([...names, ...newMembersOf(read.input, names)])]
    if (comparePos(last, read.pos) > 0)
      reader.refuse(`recording.inputs[${i}].pos comes before the Input before it`)
    last = read.pos
    inputs.push(read)
  }
  const typed = record.typed === undefined ? {} : { typed: readTyped(reader, record.typed) }
  const end = record.end === undefined ? {} : { end: readPos(reader, record.end, 'recording.end') }
  if (reader.problem !== null) return refuse(`This recording is refused: ${reader.problem}.`)
  return ok({ version, seed, config, inputs, ...typed, ...end })
}

/** A cluster's configuration from outside, or one sentence. */
export function parseConfig(value: unknown): Result<ClusterConfig> {
  const reader = new FieldReader()
  const config = readConfig(reader, value, 'config')
  return reader.problem === null ? ok(config) : refuse(`This configuration is refused: ${reader.problem}.`)
}

function versionRefusal(version: unknown): string {
  const named =
    typeof version === 'number' || typeof version === 'string'
      ? `version ${String(version).slice(0, 20)}`
      : 'an invalid version'
  return `This recording has ${named}, but this etcdscope only plays version ${RECORDING_VERSION}.`
}

function readConfig(reader: FieldReader, value: unknown, path: string): ClusterConfig {
  const config = readSettings(reader, value, path)
  const refusal = reader.problem === null ? refusesConfig(config) : null
  if (refusal !== null) reader.refuse(`${path}: ${refusal}`)
  return config
}

function readRecordedInput(
  reader: FieldReader,
  value: unknown,
  path: string,
  names: readonly string[],
): RecordedInput {
  const record = reader.record(value, path, ['pos', 'input'])
  const pos = readPos(reader, record.pos, `${path}.pos`)
  return { pos, input: readInput(reader, record.input, `${path}.input`, names) }
}

function readTyped(reader: FieldReader, value: unknown): readonly Typed[] {
  let last: Pos = START
  return reader.list(value, 'recording.typed', INPUTS_MOST).map((entry, i) => {
    const path = `recording.typed[${i}]`
    const { pos, text, apart, client } = reader.record(entry, path, ['pos', 'text'], ['apart', 'client'])
    const read = readPos(reader, pos, `${path}.pos`)
    if (comparePos(last, read) > 0) reader.refuse(`${path}.pos comes before the line before it`)
    last = read
    return {
      pos: read,
      text: reader.text(text, `${path}.text`, LONGEST_LINE),
      ...(apart === true && { apart }),
      ...(client !== undefined && { client: readClient(reader, client, `${path}.client`) }),
    }
  })
}

function readPos(reader: FieldReader, value: unknown, path: string): Pos {
  if (typeof value !== 'string') {
    const record = reader.record(value, path, ['at', 'seq'])
    return {
      at: reader.whole(record.at, `${path}.at`, 0, AT_MOST),
      seq: reader.whole(record.seq, `${path}.seq`, 0, END_OF_INSTANT),
    }
  }
  const pos = parsePos(value.slice(0, 60))
  if (!pos.ok) reader.refuse(`${path}: ${pos.error}`)
  else if (pos.value.at > AT_MOST) reader.refuse(`${path} is later than 24 hours`)
  return pos.ok ? pos.value : START
}
