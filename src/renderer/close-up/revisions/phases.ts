import type { RevisionsView } from '../../../model/frames/revisions.ts'
import type { Choreography, Way } from '../../inside/choreography.ts'
import type { StorageChange } from '../../inside/storage-change.ts'
import type { Piece, PieceKind } from './pieces.ts'

export type Phase = keyof ReturnType<typeof listPhases>

/** The playback milliseconds in which a watch's cursor catches up, and in which one event reaches its client. */
export const [CATCH_UP_MS, EVENT_FLIGHT_MS] = [2200, 1000]

/** Returns the phases in their order, with their playback milliseconds. The holds are in playback/episodes/close-up-holds.ts. */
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
  return {
    crash: crashes && 1300,
    discard: restores && 900,
    /** The moment at which the picture is empty, and changes from the old db to the new one. */
    swap: restores && 1,
    restore: restores && 1100,
    open: (starts || (writes && listLanes(was) !== listLanes(is))) && 350,
    rebuild: (starts || restores) && 1500,
    /** An object goes from its writer through its application to etcd, and into its lane. Other requests come back. */
    send: writesObject && 700,
    call: (writesObject || responds) && 700,
    drop: writesObject && 550,
    reply: responds && 700,
    arrive: writes && runs && hasRows && 750,
    tick: writes && 550,
    store: writes && hasRows && 650,
    notify: notifies && !writes && CATCH_UP_MS,
    deliver: notifies && EVENT_FLIGHT_MS,
    sweep: continues && is.compacted > was.compacted && 1400,
    fall: deletes && 1500,
    close: (deletes || (continues && is.compacted > was.compacted)) && 800,
    read: reads && 1000,
    pick: asks && 900,
    answer: isAnswered && 1200,
    cancel: cancels && 1200,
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
  counter: { enter: ['tick', 'rebuild'], exit: ['crash', 'tick'] },
  readLine: { move: ['read', ...COLUMNS_MOVE], exit: ['crash'] },
  compactionLine: { move: COLUMNS_MOVE },
  request: { enter: ['pick'], move: COLUMNS_MOVE, exit: ['crash', 'read', 'arrive', 'sweep'] },
  result: { enter: ['answer', 'store'], exit: ['crash', 'read', 'tick', 'fall'] },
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
