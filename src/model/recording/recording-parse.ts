import { lazy, optional, unknown } from 'valibot'

import { ok, err, type Result } from '../../base/result.ts'
import { migrateRecording, REMOVED_FEATURES } from '../../migrations/recording.ts'
import { CLIENT_NAME_SCHEMA } from '../input/input-fields.ts'
import { memberNamesAddedByInput, parseRecordedInput } from '../input/input-parse.ts'
import { isRemoteTraffic } from '../input/remote-traffic.ts'
import {
  enumSchema,
  integerSchema,
  listSchema,
  objectSchema,
  transformSchema,
  trueOrOmittedSchema,
  stringSchema,
  validateWithSchema,
  refineSchema,
} from '../input/schema.ts'
import { parsePos, comparePos, END_OF_INSTANT_SEQ, type Pos } from '../position.ts'
import type { ClusterConfig } from './config.ts'
import {
  RECORDING_LIMITS,
  RECORDING_VERSION,
  type RecordedInput,
  type Recording,
  MAX_COMMAND_LENGTH,
} from './recording.ts'
import { CLUSTER_CONFIG_SCHEMA } from './settings.ts'

const POS_TEXT = refineSchema(
  transformSchema(stringSchema(60), parsePos),
  ({ at }) => at <= RECORDING_LIMITS.micros,
  'is later than 24 hours',
)
const POS_OBJECT = objectSchema({
  at: integerSchema(0, RECORDING_LIMITS.micros),
  seq: integerSchema(0, END_OF_INSTANT_SEQ),
})
const pos = lazy((value) => (typeof value === 'string' ? POS_TEXT : POS_OBJECT))

const RECORDING_SCHEMA = objectSchema({
  version: integerSchema(1, RECORDING_VERSION),
  seed: integerSchema(0),
  config: CLUSTER_CONFIG_SCHEMA,
  // Each input is validated later, against the members that exist by then.
  inputs: listSchema(objectSchema({ pos, input: unknown() }), RECORDING_LIMITS.inputs),
  typed: optional(
    listSchema(
      objectSchema({
        pos,
        text: stringSchema(MAX_COMMAND_LENGTH),
        // It may escape every character of `text`, and add the tool's name.
        command: optional(stringSchema(3 * MAX_COMMAND_LENGTH)),
        apart: optional(trueOrOmittedSchema),
        client: optional(CLIENT_NAME_SCHEMA),
      }),
      RECORDING_LIMITS.actions,
    ),
  ),
  end: optional(pos),
  cut: optional(objectSchema({ pos, feature: enumSchema(REMOVED_FEATURES) })),
})

/** Parses the text of a recording's file, as `parseRecording` does its value. */
export function parseRecordingText(text: string): Result<Recording> {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    return err('This is not a recording: it is not JSON.')
  }
  return parseRecording(value)
}

/**
 * Validates a recording from an untrusted source. On failure, returns one sentence that names the bad field. Positions may be objects or
 * strings (`"12.480017s+3"`). A recording of an earlier version is upgraded, which may leave it with a `cut`.
 */
export function parseRecording(value: unknown): Result<Recording> {
  const version =
    typeof value === 'object' && value !== null && 'version' in value ? value.version : undefined
  if (version === undefined) return err('This is not a recording: it has no version.')
  if (typeof version !== 'number' || version < 1 || version > RECORDING_VERSION)
    return err(versionError(version))
  const invalid = (problem: string): Result<never> => err(`This recording is invalid: ${problem}.`)
  const shape = validateWithSchema(RECORDING_SCHEMA, migrateRecording(value, version), 'recording')
  if (!shape.ok) return invalid(shape.error)
  for (const field of ['inputs', 'typed'] as const) {
    const i = firstOutOfOrder(shape.value[field] ?? [])
    if (i >= 0) return invalid(`recording.${field}[${i}].pos comes before the previous one`)
  }
  let members = shape.value.config.initialCluster.map(({ name }) => name)
  const inputs: RecordedInput[] = []
  for (const [i, entry] of shape.value.inputs.entries()) {
    const input = parseRecordedInput(entry.input, `recording.inputs[${i}].input`, members)
    if (!input.ok) return invalid(input.error)
    members = [...new Set([...members, ...memberNamesAddedByInput(input.value, members)])]
    inputs.push({ pos: entry.pos, input: input.value })
  }
  if (inputs.filter(({ input }) => !isRemoteTraffic(input)).length > RECORDING_LIMITS.actions)
    return invalid(`recording.inputs has more than ${RECORDING_LIMITS.actions} actions`)
  return ok(endAtCut({ ...shape.value, version: RECORDING_VERSION, inputs }))
}

/** Ends a recording at its cut, if it has one, and drops the lines that were typed from then on. */
function endAtCut(recording: Recording): Recording {
  const { cut, typed } = recording
  if (cut === undefined) return recording
  const kept = typed?.filter((line) => comparePos(line.pos, cut.pos) < 0)
  return { ...recording, end: cut.pos, ...(kept && { typed: kept }) }
}

/** Validates a cluster configuration from an untrusted source. */
export function parseClusterConfig(value: unknown): Result<ClusterConfig> {
  const config = validateWithSchema(CLUSTER_CONFIG_SCHEMA, value, 'config')
  return config.ok ? config : err(`This configuration is invalid: ${config.error}.`)
}

function firstOutOfOrder(entries: readonly { readonly pos: Pos }[]): number {
  return entries.findIndex((entry, i) => comparePos(entries[i - 1]?.pos ?? entry.pos, entry.pos) > 0)
}

function versionError(version: unknown): string {
  const named =
    typeof version === 'number' || typeof version === 'string'
      ? `version ${String(version).slice(0, 20)}`
      : 'an invalid version'
  return `This recording has ${named}, but this etcdscope only plays versions 1 to ${RECORDING_VERSION}.`
}
