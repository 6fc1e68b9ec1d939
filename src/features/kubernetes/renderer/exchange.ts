/** Picks the request that the control plane shows at the playhead, and words it. */
import { formatSeconds } from '../../../base/text.ts'
import type { RevisionRow } from '../../../model/frames/revisions.ts'
import type { DrawContext } from '../../../renderer/shared/draw-context.ts'
import type { Transition } from '../../../renderer/storage/choreography.ts'
import type { Phase } from '../../../renderer/close-up/revisions/phases.ts'
import type { RevisionsPicture } from '../../../renderer/close-up/revisions/picture.ts'
import { findCommand } from './terminal.ts'
import type { ObjectRequest } from '../../../model/application.ts'
import { getChange } from './change-text.ts'
import { instantOf } from '../../../model/playhead-time.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'

/** The API server's clients. Any that is not part of the control plane counts as `kubectl`. */
export const CALLERS = ['kubectl', 'controller-manager', 'scheduler'] as const
export type Caller = (typeof CALLERS)[number]

/** How long an exchange stays after its end, and how long a request must wait to be shown, in simulated microseconds. */
const [SHOWN_MICROS, SLOW_MICROS] = [900_000, 400_000]

export interface ShownExchange {
  /** The row that it wrote, or null. */
  readonly row: RevisionRow | null
  readonly request: ObjectRequest | null
  /** Null if nothing identifies who asked the API server. */
  readonly caller: Caller | null
  /** The transition that animates it, or null once it rests. */
  readonly transition: Transition<Phase> | null
}

export function findExchange({ history, context, transitions }: RevisionsPicture): ShownExchange | null {
  // An excerpt of the WAL is not about any request.
  if (context.inside?.excerpt !== undefined) return null
  const { latest = null, waiting = null } = history?.application ?? {}
  const since = Math.max(context.at - SHOWN_MICROS, findCommand(context)?.from ?? 0)
  if (latest === null || latest.at < since)
    return waiting !== null && context.at - waiting.at > SLOW_MICROS
      ? { row: null, request: waiting, caller: null, transition: null }
      : null
  const row = history?.rows.find(({ main }) => main === latest.revision) ?? null
  const transition = transitions.findLast(({ phases }) => phases.has('call')) ?? null
  return { row, request: latest.request, caller: row && findWriter(row), transition }
}

function findWriter({ object }: RevisionRow): Caller | null {
  if (object === undefined) return null
  // A binding leaves no trace in `managedFields`, but binding Pods is what makes a client a scheduler.
  if (getChange(object).kind === 'bound' || object.writer === 'kube-scheduler') return 'scheduler'
  if (object.writer === null || object.writer === 'kube-apiserver') return null
  return object.writer === 'kube-controller-manager' ? 'controller-manager' : 'kubectl'
}

/** Returns whether the terminal has shown, from a component's log, that it has lost its Lease and exited. */
export function hasExited(caller: Caller, { inside, at }: DrawContext): boolean {
  return (inside?.commands ?? []).some(
    ({ output, to }) => to <= at && output.toLowerCase().includes(`${caller}.log:leaderelection lost`),
  )
}

/** Returns the texts for the API server's request to etcd, longest first. */
export function formatRequest({ row, request }: ShownExchange, { t }: DrawContext): readonly string[] {
  if (request === null) return [row?.value === null ? 'DeleteRange' : 'Put']
  const texts = getLanguagePack(t.lang).kubernetes
  const { verb, revision } = request
  if (verb === 'get') return [texts.range({ revision }), 'Range']
  const facts = { revision, isDelete: row?.value === null }
  return [texts.txn(facts), texts.txnBrief(facts), 'Txn']
}

/** Returns the texts for etcd's response, longest first. */
export function formatResponse(
  { row, request }: ShownExchange,
  { context, history }: RevisionsPicture,
): readonly string[] {
  const { t, at } = context
  const texts = getLanguagePack(t.lang).kubernetes
  if (row !== null) return [texts.stored({ revision: row.main })]
  if (request === null) return []
  const { state, error } = request
  if (state === 'waiting') return [texts.waiting({ seconds: formatSeconds(instantOf(at) - request.at, 1) })]
  const found = history?.rows.findLast(
    ({ key, main }) => key === request.key && main <= request.storeRevision,
  )
  const current =
    found?.value != null && (request.verb === 'txn' || request.revision === 0) ? found.main : null
  if (error === null) return [texts.response({ state, current }), texts.response({ state, current: null })]
  const brief = error.replace(/^etcdserver: (mvcc: )?/, '')
  return [error, brief, brief.replace(/,.*/, ''), texts.response({ state, current })]
}
