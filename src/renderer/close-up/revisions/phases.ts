import type { RevisionsView } from '../../../model/frames/revisions.ts'
import type { Choreography, Way } from '../../storage/choreography.ts'
import type { StorageChange } from '../../storage/storage-change.ts'
import type { Piece, PieceKind } from './pieces.ts'
import { PHASE_MS } from '../../../playback/motions.ts'

export type Phase = keyof ReturnType<typeof listPhases>

/** Returns the phases in their order, with their playback milliseconds. */
function listPhases({ before, after, causes, runs, crashes, starts, restores }: StorageChange) {
  const [was, is] = [before.revisions, after.revisions]
  const continues = runs && !restores && was !== null && is !== null
  const writes = !restores && !crashes && (is?.revision ?? 0) > (was?.revision ?? Infinity)
  const deletes =
    continues &&
    (causes.includes('rows-compacted') ||
      (countIndexed(is) < countIndexed(was) && !writes && is.request?.request === was.request?.request))
  const asks = is?.request != null && is.request.request !== was?.request?.request
  const reads = asks && is.request?.verb === 'get'
  const isAnswered = reads && is.request?.error === null
  const cancels = continues && causes.includes('watch-notified') && is.watches.length < was.watches.length
  const notifies = continues && causes.includes('watch-notified') && listEvents(is) !== listEvents(was)
  const exchange =
    continues && is.application?.latest?.id !== was.application?.latest?.id ? is.application?.latest : null
  const [writesObject, responds] = [writes && (exchange?.revision ?? 0) > 0, exchange?.revision === 0]
  const hasRows = is?.application === undefined
  const ms = PHASE_MS.revisions
  return {
    crash: crashes && ms.crash,
    discard: restores && ms.discard,
    /** The moment at which the picture is empty, and changes from the old db to the new one. */
    swap: restores && ms.swap,
    restore: restores && ms.restore,
    open: (starts || (writes && listLanes(was) !== listLanes(is))) && ms.open,
    rebuild: (starts || restores) && ms.rebuild,
    /** An object goes from its writer through its application to etcd, and into its lane. Other requests come back. */
    send: writesObject && ms.send,
    call: (writesObject || responds) && ms.call,
    drop: writesObject && ms.drop,
    reply: responds && ms.reply,
    arrive: writes && runs && hasRows && ms.arrive,
    tick: writes && ms.tick,
    store: writes && hasRows && ms.store,
    /** A watch's cursor catches up, and an event reaches its client. */
    notify: notifies && !writes && ms.notify,
    deliver: notifies && ms.deliver,
    sweep: continues && is.compacted > was.compacted && ms.sweep,
    fall: deletes && ms.fall,
    close: (deletes || (continues && is.compacted > was.compacted)) && ms.close,
    read: reads && ms.read,
    pick: asks && ms.pick,
    answer: isAnswered && ms.answer,
    cancel: cancels && ms.cancel,
  }
}

function countIndexed({ rows, olderRows, newerRows }: RevisionsView): number {
  return olderRows + newerRows + rows.filter(({ isIndexed }) => isIndexed).length
}

function listLanes(view: RevisionsView | null): string {
  return JSON.stringify(view?.lanes.map(({ key }) => key))
}

function listEvents({ watches }: RevisionsView): string {
  return watches.flatMap(({ events }) => events.at(-1)?.main ?? []).join()
}

const COLUMNS_MOVE: readonly Phase[] = ['tick', 'close', 'read']

/** For each kind of piece, the phases in which it may enter, move and leave. The first that occurs counts, or else `settle`. */
const TIMING: Readonly<Record<PieceKind, Partial<Record<Way, readonly Phase[]>>>> = {
  lane: {
    enter: ['open', 'close', 'read'],
    move: ['open', 'close', 'read'],
    exit: ['crash', 'open', 'close', 'read'],
  },
  bar: {
    enter: ['rebuild', 'open', ...COLUMNS_MOVE],
    move: COLUMNS_MOVE,
    exit: ['crash', 'fall', 'open', 'read'],
  },
  speck: {
    enter: ['rebuild', 'open', ...COLUMNS_MOVE],
    move: COLUMNS_MOVE,
    exit: ['crash', 'fall', 'open', 'read'],
  },
  row: { enter: COLUMNS_MOVE, move: COLUMNS_MOVE, exit: ['crash', 'fall', ...COLUMNS_MOVE] },
  overflow: {
    enter: ['store', ...COLUMNS_MOVE],
    move: COLUMNS_MOVE,
    exit: ['crash', 'fall', ...COLUMNS_MOVE],
  },
  fold: { move: COLUMNS_MOVE },
  axis: { enter: ['open'], move: ['open', ...COLUMNS_MOVE], exit: ['crash'] },
  number: {
    enter: ['rebuild', ...COLUMNS_MOVE],
    move: COLUMNS_MOVE,
    exit: ['crash', 'close', ...COLUMNS_MOVE],
  },
  counter: { enter: ['tick', 'rebuild'], exit: ['crash', 'tick'] },
  readLine: { move: ['read', ...COLUMNS_MOVE], exit: ['crash'] },
  compactionLine: { move: COLUMNS_MOVE },
  request: { enter: ['pick'], move: COLUMNS_MOVE, exit: ['crash', 'read', 'arrive', 'sweep'] },
  cursor: { move: COLUMNS_MOVE, exit: ['crash', 'cancel'] },
}

export const REVISIONS_CHOREOGRAPHY: Choreography<Piece, Phase> = {
  listPhases,
  phasesOf: (piece, way, { before, phases }) => {
    if (phases.has('swap')) return ['swap']
    if (way === 'enter' && 'row' in piece && piece.row.main > (before.revisions?.revision ?? Infinity))
      return [piece.kind === 'row' ? 'store' : 'tick']
    // The index is rebuilt above the rows, so they get into place first.
    if (way === 'move' && phases.has('rebuild')) return ['open']
    // An object's column is in place before its token drops into it.
    if (way === 'move' && phases.has('drop') && piece.kind !== 'lane') return ['drop']
    const catchesUp = piece.kind === 'cursor' && way === 'move' && !phases.has('tick')
    return catchesUp ? ['notify', ...COLUMNS_MOVE] : (TIMING[piece.kind][way] ?? [])
  },
}
