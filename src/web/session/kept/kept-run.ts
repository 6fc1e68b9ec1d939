import * as v from 'valibot'

import { deepEqual } from '../../../base/deep-equal.ts'
import type { Pos } from '../../../model/position.ts'
import { NO_BRANCHES } from '../../../model/protocol/messages.ts'
import { DEFAULT_RECORDING, hasSameSetup } from '../../../model/recording/default-recordings.ts'
import { parseRecording } from '../../../model/recording/recording-parse.ts'
import { type Recording, recordingToJson } from '../../../model/recording/recording.ts'
import { type IdentifiedRun, type KeptRun, RUN_ORIGINS, type RunOrigin } from '../store/app-state.ts'
import type { StorageScope } from '../store/browser-storage.ts'
import { createKeptId, readStoredItems, type KeptKind } from './kept-store.ts'

export function identify(value: KeptRun): IdentifiedRun {
  return { id: createKeptId(), value }
}

/** Returns a run in which the reader has not done anything. */
export function createKeptRun(
  origin: RunOrigin,
  recording: Recording,
  at: Pos | null,
  isPlaying: boolean,
): KeptRun {
  return { origin, recording, at, isPlaying, userActions: [], branches: NO_BRANCHES, seenTo: 0, leftRuns: [] }
}

/** Returns whether a run has something to undo or redo. */
export function hasActions({
  userActions,
  branches,
  whatIf,
}: Pick<KeptRun, 'userActions' | 'branches' | 'whatIf'>): boolean {
  return whatIf !== undefined || userActions.length > 0 || branches.redo.length > 0
}

/** Returns whether a run comes from opened files. See `isRunPrivate`. */
export function isKeptRunPrivate({ recording }: KeptRun): boolean {
  return recording.config.dataDirs !== undefined
}

const POS = v.object({ at: v.number(), seq: v.number() })
const POSITIONED = v.looseObject({ pos: POS })
const UNDO_POINT = v.looseObject({ pos: POS, inputs: v.number(), typed: v.number() })
const listPatch = (item: v.GenericSchema) => v.object({ keep: v.number(), add: v.array(item) })

/** Only this page writes the history, so its inputs are not validated again. The recording is, which also migrates it. */
const STORED_RUN = v.object({
  origin: v.picklist(RUN_ORIGINS),
  recording: v.unknown(),
  at: v.nullable(POS),
  isPlaying: v.boolean(),
  seenTo: v.number(),
  leftRuns: v.array(v.object({ checksum: v.number(), seenTo: v.number() })),
  userActions: v.array(UNDO_POINT),
  whatIf: v.optional(
    v.object({
      original: v.object({ id: v.string(), value: v.unknown() }),
      change: v.looseObject({ kind: v.picklist(['setup', 'rule-off', 'first']) }),
    }),
  ),
  branches: v.object({
    patches: v.array(
      v.looseObject({
        base: v.number(),
        inputs: listPatch(POSITIONED),
        typed: listPatch(POSITIONED),
        undoPoints: listPatch(UNDO_POINT),
      }),
    ),
    undo: v.array(v.object({ run: v.number(), point: v.number(), to: v.number() })),
    redo: v.array(v.looseObject({ run: v.number(), fork: POS, pos: POS })),
  }),
})

/** A run with up to this many actions may be a stray click, and does not displace a longer one. */
const FEW_ACTIONS = 2

export const RUNS: KeptKind<KeptRun> = {
  name: 'run',
  limit: 5,
  lasts: (run) => {
    if (isKeptRunPrivate(run)) return 'page'
    if (hasActions(run)) return run.origin === 'page' ? 'tab' : 'browser'
    if (run.origin !== 'own') return 'page'
    return hasSameSetup(run.recording, DEFAULT_RECORDING) ? 'tab' : 'browser'
  },
  groupOf: (run) => {
    const count = countActions(run)
    if (run.whatIf !== undefined && count === 0) return 'what-if'
    const size = count === 0 ? 'untouched' : count <= FEW_ACTIONS ? 'tried' : 'worked on'
    return run.origin === 'page' ? 'page' : `${run.origin === 'own' ? 'own' : 'other'}, ${size}`
  },
  includes: ({ origin, recording, branches, whatIf }, older) =>
    origin === older.origin &&
    deepEqual(whatIf?.change, older.whatIf?.change) &&
    recording.seed === older.recording.seed &&
    recording.config.dataDirs === older.recording.config.dataDirs &&
    deepEqual(recording.config, older.recording.config) &&
    startsWith(recording.inputs, older.recording.inputs) &&
    startsWith(recording.typed ?? [], older.recording.typed ?? []) &&
    (older.branches.patches.length === 0 || deepEqual(branches, older.branches)),
  toJson: keptRunToJson,
  parse: parseKeptRun,
  listExpendable: (run, scope) =>
    sortByWorth(readStoredItems(RUNS, scope).filter(({ value }) => rateWorth(value) <= rateWorth(run))),
  toFile: ({ recording }) =>
    new File([JSON.stringify(recordingToJson(recording))], 'cluster.json', { type: 'application/json' }),
}

/** Lists the storage keys of all kept runs but the latest, in the order in which they make room for other items. */
export function listOldRunKeys(scope: StorageScope): readonly string[] {
  return sortByWorth(readStoredItems(RUNS, scope).slice(1))
}

/** Returns the keys of runs that are listed newest first: those with the least done in them first, and then the oldest. */
function sortByWorth(runs: readonly { readonly key: string; readonly value: KeptRun }[]): readonly string[] {
  return runs
    .toReversed()
    .sort((a, b) => rateWorth(a.value) - rateWorth(b.value))
    .map(({ key }) => key)
}

/** Returns 0 for a run of a few actions, and for a longer one 1, or 2 if the reader has started it. */
function rateWorth(run: KeptRun): number {
  return countActions(run) <= FEW_ACTIONS ? 0 : run.origin === 'own' ? 2 : 1
}

function countActions({ userActions, branches }: KeptRun): number {
  return userActions.length + branches.redo.length
}

function keptRunToJson({ whatIf, ...run }: KeptRun): unknown {
  const original = whatIf && { ...whatIf.original, value: keptRunToJson(whatIf.original.value) }
  return {
    ...run,
    recording: recordingToJson(run.recording),
    screen: undefined,
    whatIf: whatIf && { original, change: whatIf.change },
  }
}

function parseKeptRun(json: unknown): KeptRun | null {
  const stored = v.safeParse(STORED_RUN, json)
  const recording = stored.success ? parseRecording(stored.output.recording) : null
  if (recording?.ok !== true) return null
  const { whatIf, ...run } = stored.output as KeptRun
  const value = whatIf === undefined ? null : parseKeptRun(whatIf.original.value)
  const original = whatIf && value && { whatIf: { ...whatIf, original: { ...whatIf.original, value } } }
  return { ...run, recording: recording.value, ...original }
}

function startsWith(list: readonly unknown[], start: readonly unknown[]): boolean {
  return start.every((item, i) => deepEqual(item, list[i]))
}
