/**
 * Messages as the worker posts them. A reset describes the whole run, but is posted as a patch to the previous one, so
 * that an action copies little of a long run and the page's items keep their identity.
 */
import { defined } from '../../base/assert.ts'
import { diffList, type ListPatch, patchList } from '../../base/list-patch.ts'
import type { Recording } from '../recording/recording.ts'
import type { MessageFromWorker, RunResetMessage } from './messages.ts'

export type PostedMessage = Exclude<MessageFromWorker, RunResetMessage> | ResetPatch

/** A reset's lists that grow with the run. */
type Lists = ReturnType<typeof splitReset>['lists']
type ListPatches = { readonly [Name in keyof Lists]: ListPatch<Lists[Name][number]> }

interface ResetPatch extends Omit<RunResetMessage, keyof Lists | 'recording' | 'activities'> {
  /** Null after a seek in the same recording, whose data directories can be tens of megabytes. */
  readonly recording: Omit<Recording, 'inputs'> | null
  readonly lists: ListPatches
}

/** Wraps `post` so that it gets each reset as a patch. The receiver needs one `createResetDecoder` for all of them. */
export function encodeResets(post: (message: PostedMessage) => void): (message: MessageFromWorker) => void {
  let posted: { readonly recording: Recording; readonly lists: Lists } | null = null
  return (message) => {
    if (message.kind !== 'reset') return post(message)
    const { lists, setup, rest } = splitReset(message)
    const { recording, reason } = message
    post({
      ...rest,
      recording: reason === 'seek' && recording === posted?.recording ? null : setup,
      lists: mapValues(lists, (list, name) =>
        diffList<unknown>(posted?.lists[name] ?? [], list),
      ) as ListPatches,
    })
    posted = { recording, lists }
  }
}

/** Returns a function that restores the resets of one worker, in order. An unchanged recording keeps its identity after a seek. */
export function createResetDecoder(): (patch: ResetPatch) => RunResetMessage {
  let received: { readonly recording: Recording; readonly lists: Lists } | null = null
  return ({ recording: setup, lists: patches, ...rest }) => {
    const lists = mapValues(patches, (patch, name) =>
      patchList<unknown>(received?.lists[name] ?? [], patch),
    ) as Lists
    const { inputs, milestones, pulses, tallies, ...others } = lists
    const recording =
      setup === null ? defined(received, 'the first reset has a recording').recording : { ...setup, inputs }
    received = { recording, lists }
    return { ...rest, ...others, recording, activities: { milestones, pulses, tallies } }
  }
}

function splitReset({
  recording,
  activities,
  undoPoints,
  entries,
  markers,
  serverLogLines,
  ...rest
}: RunResetMessage) {
  const { inputs, ...setup } = recording
  const { milestones, pulses, tallies = [] } = activities
  return {
    lists: { inputs, milestones, pulses, tallies, undoPoints, entries, markers, serverLogLines },
    setup,
    rest,
  }
}

function mapValues<T extends object>(record: T, map: (value: T[keyof T], name: keyof T) => unknown): unknown {
  return Object.fromEntries(
    (Object.keys(record) as (keyof T)[]).map((name) => [name, map(record[name], name)]),
  )
}
