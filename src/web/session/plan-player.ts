import type { StoreApi } from 'zustand/vanilla'

import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { PlanGoal, PlanPhase, PlanTopic } from '../../model/protocol/view/plan.ts'
import { createCatalogTranslator } from '../i18n/translator.ts'
import { selectPlaybackMode, type UiModesActor } from './machines/modes.ts'
import type { NoticePublisher } from './notice-board.ts'
import { describeObstacle, describePhase } from './plan-texts.ts'
import type { FramePlayer } from './playback/frame-player.ts'
import { MAX_UNBATCHED_SPEED, maxSpeedWithin } from './playback/look-ahead.ts'
import type { WorkerRunManager } from './run-client.ts'
import type { CloseUp } from '../../model/protocol/view/storage.ts'
import type { AppState } from './store/app-state.ts'

/** The close-up that shows each topic, or null for the overview. Other topics keep the one that is open. */
const FOCUS_BY_TOPIC: Readonly<Partial<Record<PlanTopic, CloseUp | null>>> = {
  revisions: 'revisions',
  lease: 'revisions',
  rotation: 'wal',
  snapshot: 'wal',
  purge: 'wal',
  'torn-write': 'wal',
  'fill-page': 'db',
  'snapshot-transfer': null,
}

/** Session methods that record several timed inputs as one undo step. Obstacles are reported as a `notice`. */
export interface PlannedActionMethods {
  /**
   * Sends `member add` and, unless `start` is false, starts the new member once etcd accepts it. If etcd would refuse
   * only because of an election or connections younger than 5 s, fast-forwards past that first.
   */
  addMember(options?: { readonly learner?: boolean; readonly start?: boolean }): Promise<void>
  /** Sends `member remove` for a running or dead member, and with `replace` adds a new one. Waits like `addMember`. */
  removeMember(member: Name, options?: { readonly replace?: boolean }): Promise<void>
  /**
   * Brings about an event, repairing the cluster first if necessary, and plays up to it in the view that shows it.
   * With reduced motion, goes to the event and pauses.
   */
  showMe(topic: PlanTopic): Promise<void>
}

/**
 * The real time that each kind of phase may take, as [least, most] in milliseconds. Within that range it plays at the
 * automatic pace. A phase with a notice lasts long enough to read it.
 */
const PHASE_MS: Readonly<Record<PlanPhase['kind'], readonly [number, number]>> = {
  wait: [2500, 3000],
  repair: [3000, 3000],
  'fall-behind': [3600, 3600],
  'miss-writes': [4000, 4000],
  crash: [0, 1100],
  idle: [0, 900],
  climax: [0, 3000],
  'slow-motion': [4000, 4000],
  starve: [4500, 4500],
  burst: [2500, 5000],
  revise: [6000, 6000],
  event: [0, Infinity],
  surplus: [3000, 6000],
  skip: [3000, 3500],
}
/** The phases whose writes may cause a rotation or a snapshot that nobody asked for. Its hold plays this much faster. */
const WRITE_PHASES: ReadonlySet<PlanPhase['kind']> = new Set(['burst', 'revise', 'surplus', 'miss-writes'])
const INCIDENTAL_BOOST = 9
/** Fast-forwarding eases out over about this many milliseconds, so that no frame overshoots the end of a phase. */
const EASE_OUT_MS = 100

/** Requests plans from the worker and paces their playback, phase by phase. */
export class PlanPlayer {
  /** The phases still to play, the inputs that they belong to, and the time at which the first of them began. */
  private playing: { phases: readonly PlanPhase[]; readonly inputs: string; since: SimMicros } | null = null
  /** The current phase's factor on the automatic pace, and the ID of its notice. Null between phases. */
  private phase: { readonly boost: number; readonly notice: number | undefined } | null = null
  private lastFrameMs = 0

  constructor(
    private readonly store: StoreApi<AppState>,
    private readonly frames: FramePlayer,
    private readonly run: WorkerRunManager,
    private readonly modes: UiModesActor,
    private readonly notices: NoticePublisher,
    private readonly lookInside: (member: Name | null, focus?: CloseUp | null) => void,
  ) {}

  readonly methods: PlannedActionMethods = {
    addMember: ({ learner = false, start = true } = {}) =>
      this.perform({ kind: 'add-member', learner, start }),
    removeMember: (member, options) => this.perform({ kind: 'remove-member', member, ...options }),
    showMe: (topic) => this.perform({ kind: 'show', topic, inside: this.store.getState().view.inside }),
  }

  /** Sets the speed for the coming animation frame. A plan ends when the user acts, rewinds past a phase or picks a fixed speed. */
  beforeFrame(nowMs: number): void {
    const frameMs = nowMs - this.lastFrameMs
    this.lastFrameMs = nowMs
    const { playing, frames } = this
    if (playing === null) return
    const { run, playback } = this.store.getState()
    const at = frames.micros()
    if (identifyInputs(run) !== playing.inputs || at < playing.since || playback.speed !== 'auto')
      return this.stop()
    if ((playing.phases[0]?.until ?? 0) <= at) {
      this.endPhase()
      playing.since = playing.phases[0]?.until ?? at
      playing.phases = playing.phases.filter(({ until }) => until > at)
    }
    const [phase] = playing.phases
    if (phase === undefined) return this.stop()
    const fromMs = frames.viewMs(frames.clock().at)
    const leftMs = frames.viewMs(phase.until) - fromMs
    this.phase ??= this.beginPhase(phase, leftMs - this.incidentalHoldsMs(phase, at))
    const spanMs = Math.max(EASE_OUT_MS, frameMs)
    const holdMs = WRITE_PHASES.has(phase.kind) ? frames.viewMs(Math.floor(at) + 1) - fromMs : 0
    const wanted = Math.max(this.phase.boost, Math.min(INCIDENTAL_BOOST, holdMs / spanMs))
    const boost = Math.min(wanted, Math.max(1, leftMs / spanMs))
    // A long wait may be simulated in batches, as long as the look-ahead ends before the phase does.
    const maxSpeed = phase.kind === 'skip' ? maxSpeedWithin(phase.until - at, spanMs) : MAX_UNBATCHED_SPEED
    frames.setSpeedBoost(Math.min(boost, this.maxBoost(maxSpeed, fromMs, boost * spanMs)))
  }

  private async perform(goal: PlanGoal): Promise<void> {
    const { store, frames, run, modes } = this
    // This comes first because the worker simulates the plan in coarse frames if the speed is high.
    if (goal.kind === 'show') frames.setSpeed('auto')
    const response = run.reportIfError(
      await run.change(() => ({ kind: 'plan', at: frames.actionPos(), goal })),
    )
    if (!response.ok) return
    const outcome = response.value
    if (outcome.kind === 'impossible')
      return this.notices.show('info', describeObstacle(this.texts, outcome.obstacle), goal.kind === 'show')
    this.stop()
    // A plan may record no input, so it dismisses the tour's last caption itself.
    store.setState(({ view }) => ({
      view: { ...view, invited: false, tour: view.tour?.endedAtAction === null ? view.tour : null },
    }))
    const { phases, target, inside = null } = outcome
    if (goal.kind === 'show') {
      this.lookInside(inside, FOCUS_BY_TOPIC[goal.topic])
      await run.settled()
      modes.send({ type: store.getState().view.motion === 'reduced' ? 'PAUSE' : 'PLAY' })
    }
    const { playback, run: shown } = store.getState()
    if (selectPlaybackMode(modes.getSnapshot()) === 'playing' && playback.speed === 'auto') {
      this.playing = { phases, inputs: identifyInputs(shown), since: frames.micros() }
      this.setDemo(goal.kind === 'show' ? goal.topic : null)
      return
    }
    if (goal.kind !== 'show' && phases.length === 0) return
    // Going straight to the event would be a seek.
    if (store.getState().view.embed?.lock === 'seek') return modes.send({ type: 'PLAY' })
    await run.seek({ kind: 'pos', pos: target })
    const first = phases.find(({ kind }) => kind === 'wait' || kind === 'repair')
    if (first !== undefined) this.announce(first)
  }

  private beginPhase(phase: PlanPhase, viewMs: number): NonNullable<PlanPlayer['phase']> {
    const [least, most] = PHASE_MS[phase.kind]
    const boost = viewMs > 0 ? viewMs / Math.min(most, Math.max(least, viewMs)) : 1
    return { boost, notice: this.announce(phase) }
  }

  /** Returns the playback milliseconds of the holds in the rest of a phase that playback hurries through. */
  private incidentalHoldsMs({ kind, until }: PlanPhase, from: SimMicros): number {
    if (!WRITE_PHASES.has(kind)) return 0
    const instants = this.store
      .getState()
      .run.segments.flatMap(({ keyEvents }) => keyEvents.map(({ event }) => event.at))
    return [...new Set(instants)]
      .filter((at) => at >= from && at < until)
      .reduce((sum, at) => sum + this.frames.viewMs(at + 1) - this.frames.viewMs(at), 0)
  }

  private endPhase(): void {
    const notice = this.phase?.notice
    if (notice !== undefined && notice === this.store.getState().notice?.id) this.notices.dismiss()
    this.phase = null
  }

  private stop(): void {
    if (this.playing === null) return
    this.endPhase()
    this.playing = null
    this.frames.setSpeedBoost(1)
    this.setDemo(null)
  }

  private setDemo(demo: PlanTopic | null): void {
    this.store.setState(({ view }) => ({ view: { ...view, demo } }))
  }

  /** Shows the phase's notice, if it has one, and returns its ID. */
  private announce(phase: PlanPhase): number | undefined {
    const text = describePhase(this.texts, phase)
    if (text === null) return undefined
    this.notices.show('info', text)
    return this.store.getState().notice?.id
  }

  /**
   * Returns the largest boost for a span of playback time that keeps the speed below `maxSpeed`. Beyond it, the
   * frames that the worker simulates ahead would be too coarse for the slow motion that follows.
   */
  private maxBoost(maxSpeed: number, fromMs: number, spanMs: number): number {
    const speeds = [0, 0.25, 0.5, 0.75, 1].map((part) => {
      const ms = fromMs + part * spanMs
      return (this.frames.atViewMs(ms + 1) - this.frames.atViewMs(ms)) / 1000
    })
    return (0.95 * maxSpeed) / Math.max(...speeds)
  }

  private get texts() {
    return createCatalogTranslator('showMe', this.store.getState().view.lang)
  }
}

/** Returns a key that changes with every action, undo and reset, but not with a seek. */
function identifyInputs({ recording, lastAction }: AppState['run']): string {
  return JSON.stringify([recording?.seed, recording?.inputs.length, lastAction?.pos])
}
