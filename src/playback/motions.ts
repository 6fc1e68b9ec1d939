/**
 * The length of every motion inside a member. The renderer times its transitions by `PHASE_MS`. The holds, and the points
 * at which a story stops within one, are derived from it here (docs/pacing.md).
 */
import type { TraceEventKind } from '../model/events/trace.ts'
import type { CloseUp } from '../model/view.ts'

/** A close-up that has phases of its own. The overview plays those of `wal` and `revisions` at the same time. */
export type InsideView = Exclude<CloseUp, 'inside'>

/** The playback ms of each view's phases. The view's `listPhases` in src/renderer says when they occur, and in what order. */
export const PHASE_MS = {
  wal: {
    reveal: 700,
    crash: 1500,
    repair: 1600,
    replay: 3400,
    write: 1200,
    /** The length of `write` if there is only a HardState record. */
    writeHardState: 400,
    full: 1200,
    close: 1400,
    rotate: 1400,
    db: 900,
    sweep: 2400,
    flag: 800,
    release: 900,
    timer: 1300,
    purge: 2400,
    closeUp: 900,
  },
  revisions: {
    crash: 1300,
    discard: 900,
    swap: 1,
    restore: 1100,
    open: 350,
    rebuild: 1500,
    send: 700,
    call: 700,
    drop: 550,
    reply: 700,
    arrive: 750,
    tick: 550,
    store: 650,
    notify: 2200,
    deliver: 1000,
    sweep: 1400,
    fall: 1500,
    close: 800,
    read: 1000,
    pick: 1500,
    answer: 1200,
    cancel: 1200,
  },
  db: {
    crash: 1500,
    restore: 3000,
    write: 1000,
    sweep: 2600,
    shift: 900,
    full: 1300,
    reshape: 900,
    copy: 1000,
    switch: 600,
    free: 700,
    rebuild: 2800,
    replace: 2000,
    index: 1200,
    descend: 2400,
  },
} as const satisfies Record<InsideView, Record<string, number>>

/** The playback ms of `settle`, the last phase of every transition. */
export const SETTLE_MS = 500
/** The playback ms for which the finished picture stays before its hold ends. */
export const REST_MS = 300

type PhaseOf<View extends InsideView> = keyof (typeof PHASE_MS)[View]

/** The animation of an event in one view. */
interface Motion<View extends InsideView> {
  /** The phases that the event can cause. Those of a coinciding event do not count, so the renderer shortens them all. */
  readonly phases: readonly PhaseOf<View>[]
  /** The shortest hold in playback ms, for a result that takes longer to read than to draw. */
  readonly minHoldMs?: number
}

/** The kind of an event, or a variant of one that has its own motion. */
type MotionName = TraceEventKind | 'overwritten' | 'object-written' | 'object-response'

/** The events for which each view holds. */
const MOTIONS: { readonly [View in InsideView]: { readonly [Name in MotionName]?: Motion<View> } } = {
  wal: {
    written: { phases: ['write'], minHoldMs: 2200 },
    overwritten: { phases: ['write'], minHoldMs: 3500 },
    synced: { phases: [], minHoldMs: 2200 },
    'wal-cut': { phases: ['write', 'full', 'close', 'rotate'] },
    'snapshot-saved': { phases: ['db', 'sweep', 'flag', 'release'] },
    purged: { phases: ['timer', 'purge', 'closeUp'] },
    'snapshot-restored': { phases: ['db', 'sweep', 'flag', 'release'] },
    'memory-lost': { phases: ['reveal', 'crash'] },
    stopped: { phases: ['reveal', 'crash'] },
    replayed: { phases: ['repair', 'replay'], minHoldMs: 6000 },
  },
  revisions: {
    applied: { phases: ['open', 'arrive', 'tick', 'store'] },
    'object-written': { phases: ['open', 'send', 'call', 'drop', 'tick'] },
    'object-response': { phases: ['call', 'reply'], minHoldMs: 2300 },
    'snapshot-restored': { phases: ['discard', 'swap', 'restore', 'rebuild'], minHoldMs: 4500 },
    'memory-lost': { phases: ['crash'], minHoldMs: 3000 },
    stopped: { phases: ['crash'], minHoldMs: 2300 },
    replayed: { phases: ['open', 'rebuild'], minHoldMs: 3000 },
    'read-served': { phases: ['read', 'pick', 'answer'], minHoldMs: 4500 },
    'rows-compacted': { phases: ['sweep', 'fall', 'close'], minHoldMs: 5000 },
    'watch-notified': { phases: ['notify', 'deliver'], minHoldMs: 4500 },
  },
  db: {
    'db-committed': { phases: ['reshape', 'copy', 'switch', 'free'] },
    'leaf-split': { phases: ['full', 'reshape', 'copy', 'switch', 'free'], minHoldMs: 7000 },
    'snapshot-restored': { phases: ['restore'] },
    'memory-lost': { phases: ['crash'] },
    stopped: { phases: ['crash'] },
    'read-served': { phases: ['index', 'descend'], minHoldMs: 5400 },
    'rows-compacted': { phases: ['sweep'] },
    defragmented: { phases: ['rebuild', 'replace'] },
  },
}

/** The overview's holds, in playback ms, for the events that neither of its views has. */
const OVERVIEW_HOLD_MS: { readonly [Name in MotionName]?: number } = {
  'db-committed': 1800,
  'snapshot-sent': 3000,
  defragmented: 3000,
}

/** Returns the view whose motion the overview has to wait for. */
function findSlowerView(name: MotionName): InsideView {
  return holdMsOf('wal', name) >= holdMsOf('revisions', name) ? 'wal' : 'revisions'
}

/** Returns the playback ms for which a view holds at an event, or 0 if it does not show it. */
export function holdMsOf(view: CloseUp, name: MotionName): number {
  if (view === 'inside') return holdMsOf(findSlowerView(name), name) || (OVERVIEW_HOLD_MS[name] ?? 0)
  const motion = MOTIONS[view][name]
  if (motion === undefined) return 0
  return Math.max(sumMs(view, motion.phases) + SETTLE_MS + REST_MS, motion.minHoldMs ?? 0)
}

/** The share of a decision's hold at which its callout is complete, and has not begun to fade. */
const DECIDED_SHARE = 0.8

/**
 * Returns the share of an event's hold at which a step ends: a millisecond before the end of `phase`, so that the next has not
 * begun, or else once the picture has settled.
 * @param view Null for a view of the whole cluster.
 */
export function shareAtStop(
  view: CloseUp | null,
  {
    kind,
    phase,
    hasEntry,
  }: { readonly kind: TraceEventKind; readonly phase: string | null; readonly hasEntry: boolean },
): number {
  if (view === 'inside') return shareAtStop(findSlowerView(kind), { kind, phase, hasEntry })
  const phases: readonly string[] | undefined = view === null ? undefined : MOTIONS[view][kind]?.phases
  if (view === null || phases === undefined) return DECIDED_SHARE
  const count = phases.findIndex((one) => one === phase) + 1
  const played = (count === 0 ? phases : phases.slice(0, count)).map((one) =>
    view === 'wal' && one === 'write' && !hasEntry ? 'writeHardState' : one,
  )
  return (sumMs(view, played) + (count === 0 ? SETTLE_MS + 1 : -1)) / holdMsOf(view, kind)
}

function sumMs(view: InsideView, phases: readonly string[]): number {
  const lengths: Readonly<Record<string, number>> = PHASE_MS[view]
  return phases.reduce((sum, phase) => sum + (lengths[phase] ?? 0), 0)
}
