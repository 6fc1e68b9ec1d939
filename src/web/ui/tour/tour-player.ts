import { END_OF_INSTANT_SEQ, type Pos } from '../../../model/position.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { Name } from '../../../model/input/input.ts'
import { isPlayheadAdvancing } from '../../session/machines/modes.ts'
import type { Session } from '../../session/session.ts'
import type { AppState } from '../../session/store/app-state.ts'
import {
  tourStepKey,
  NextStepFinder,
  selectSeenTourSteps,
  selectTourStep,
  type UpcomingTourStep,
} from './tour-context.ts'
import { endTour } from './tour-mode.ts'
import { DEMO_CLIENT_NAME, TOUR_IDLE_SPEED, type TourStep, type TourStepId } from './tour-steps.ts'

const TICK_MS = 100
/** Approximate time in milliseconds to reach the next step once a caption has been read. */
const ADVANCE_MS = 350
const MIN_SPEED = 0.0005
/** Relative speed error that is left uncorrected, because each change of speed sends the paint worker a new clip. */
const SPEED_TOLERANCE = 0.25
/** Playback speed when the caption has been read and the next step has not been simulated yet. */
const WAITING_SPEED = 0.25
/** Maximum playback speed. At higher speeds the worker batches steps, and single ones could be missed. */
const MAX_SPEED = 1
/** Minimum simulated microseconds that the worker runs ahead of a paused playhead. */
const MIN_LOOK_AHEAD_MICROS = 900_000
/** Keys that the tour suggests writing, in order. */
const SUGGESTED_KEYS = ['bread', 'tea', 'rice', 'salt', 'figs', 'corn', 'soap', 'plums']
/** Steps that auto-advance even after the user has interacted. */
const AUTO_ADVANCE_STEPS: ReadonlySet<TourStepId> = new Set(['down', 'waits', 'votes'])

/** Returns the first suggested key that has not been written yet. */
export function selectTourKeyToWrite({ moment }: AppState): string {
  const written = moment?.world.clients.flatMap(({ requests }) =>
    requests.flatMap(({ what }) => (what.verb === 'put' ? [what.key] : [])),
  )
  return SUGGESTED_KEYS.find((word) => written?.includes(word) !== true) ?? ''
}

/**
 * Drives the tour: adjusts the playback speed so that each caption can be read, and performs the suggested action if
 * the user does not.
 */
export class TourPlayer {
  private userTookOver: boolean
  private isTyping = false
  private stepKey = ''
  /** Keys of the steps that have been shown for their full reading time. */
  private readonly readSteps = new Set<string>()
  private readMs = 0
  private lastMs = 0
  private isUpdating = false
  private isActing = false
  private hasSentStalledWrite = false

  private readonly nextStep = new NextStepFinder()

  constructor(private readonly session: Session) {
    // Never act automatically on a run that the user has already changed.
    this.userTookOver = session.store.getState().run.userActions.length > 0
  }

  /** Starts driving the tour. Returns a function that stops it. */
  start(): () => void {
    const { session } = this
    const timer = setInterval(() => this.tick(), TICK_MS)
    const stop = session.store.subscribe((state, before) => {
      if (state.moment !== before.moment) this.tick()
    })
    this.tick()
    return () => {
      clearInterval(timer)
      stop()
    }
  }

  /** Stops performing actions automatically, because the user has taken over. */
  stopAutoActions(): void {
    this.userTookOver = true
  }

  /** Suspends automatic actions while the user types a key. */
  markTyping(): void {
    this.isTyping = true
  }

  restartReadingTime(): void {
    this.readMs = 0
  }

  /** Performs a step's action when its button is pressed. `key` is the text in the input field. */
  async press(step: TourStep, key?: string): Promise<void> {
    const { session } = this
    const isMotionReduced = session.store.getState().view.motion === 'reduced'
    if (!isMotionReduced) session.play()
    await this.proceed(step, USER_CLIENT_NAME, key)
    if (isMotionReduced || step.action.kind === 'continue') await this.jump(isMotionReduced)
  }

  private write(client: Name, to: Name, word: string): Promise<void> {
    const { session } = this
    // Slow down first, so that the request is visible from the start.
    session.chooseSpeed(0.02)
    const request = { verb: 'put', key: word, value: '1' } as const
    return session.act({ kind: 'client', client, request, to: [to] })
  }

  private currentPos(): Pos {
    return { at: this.session.playhead(), seq: END_OF_INSTANT_SEQ }
  }

  private current(): { readonly state: AppState; readonly step: TourStep } | null {
    const state = this.session.store.getState()
    const step = state.view.tour?.endedAtAction === null ? selectTourStep(state) : null
    return step === null ? null : { state, step }
  }

  private tick(): void {
    if (this.isUpdating) return
    this.isUpdating = true
    try {
      this.update()
    } finally {
      this.isUpdating = false
    }
  }

  private update(): void {
    const { session } = this
    const ms = Math.min(500, performance.now() - this.lastMs)
    this.lastMs = performance.now()
    const seen = this.current()
    if (seen === null) return
    const { state, step } = seen
    if (step.id === 'whole') return endTour(session, true)
    const stepKey = tourStepKey(step)
    const isNew = stepKey !== this.stepKey
    if (isNew) {
      this.stepKey = stepKey
      this.readMs = 0
    }
    if (step.id !== 'silent') this.hasSentStalledWrite = false
    else if (!this.hasSentStalledWrite) this.writeWithoutQuorum(state)
    if (!isPlayheadAdvancing(session.modes.getSnapshot())) return
    this.readMs += isNew ? 0 : ms
    const leftMs = 1000 * step.seconds - this.readMs
    const change = this.nextStep.find(state, this.currentPos(), stepKey)
    this.pace(step, leftMs, change)
    // The next step may arrive a little early, and that must not make this one repeat.
    if (leftMs < Math.max(2 * TICK_MS, SPEED_TOLERANCE * 1000 * step.seconds)) this.readSteps.add(stepKey)
    if (leftMs > 0) return
    // This step has another caption still to show.
    const next = change?.step
    const isRepeat = next?.isPrelude === true && next.captionKey === step.captionKey
    if (next?.id === step.id && !isRepeat && !this.readSteps.has(tourStepKey(next))) return
    const isDone = step.action.kind === 'continue' && AUTO_ADVANCE_STEPS.has(step.id)
    if (isDone || (!this.userTookOver && !this.isTyping && step.id !== 'silent')) {
      void this.proceed(step, DEMO_CLIENT_NAME)
    }
  }

  /** Sets the playback speed so that the next step arrives just as the current caption has been read. */
  private pace({ speed: maxSpeed }: TourStep, leftMs: number, next: UpcomingTourStep | null): void {
    const { session } = this
    const micros = next === null ? null : next.pos.at - session.playhead()
    // Ease toward the next step, but never crawl more slowly than either step plays.
    const slowest = Math.min(maxSpeed, next?.step.speed ?? maxSpeed)
    const wanted =
      leftMs > 0
        ? micros === null
          ? maxSpeed
          : Math.min(TOUR_IDLE_SPEED, micros / leftMs / 1000)
        : micros === null
          ? WAITING_SPEED
          : Math.max(slowest, micros / ADVANCE_MS / 1000)
    const speed = Math.min(MAX_SPEED, Math.max(MIN_SPEED, wanted))
    const { speed: currentSpeed } = session.store.getState().playback
    if (typeof currentSpeed !== 'number' || Math.abs(speed - currentSpeed) > SPEED_TOLERANCE * currentSpeed)
      session.chooseSpeed(speed)
  }

  /** Performs a step's action unless one is already running, since the action changes the step. */
  private async proceed(step: TourStep, client: Name, word?: string): Promise<void> {
    if (this.isActing) return
    this.isActing = true
    await this.act(step, client, word).finally(() => (this.isActing = false))
  }

  private async act({ id, action }: TourStep, client: Name, word?: string): Promise<void> {
    const { session } = this
    const { tour } = session.store.getState().view
    if (tour !== null && !tour.seenSteps.includes(id))
      session.setView({ tour: { ...tour, seenSteps: [...tour.seenSteps, id] } })
    this.isTyping = false
    if (action.kind === 'act') await session.act(action.input)
    if (action.kind === 'write')
      await this.write(client, action.to, word ?? selectTourKeyToWrite(session.store.getState()))
  }

  /**
   * Sends a write while there is no quorum, to show it waiting. It goes to a member that follows no other leader, since
   * it would be lost if forwarded to a dead one.
   */
  private writeWithoutQuorum(state: AppState): void {
    const { members = [], clients = [] } = state.moment?.world ?? {}
    const up = members.find(
      ({ name, status, lead }) => status === 'running' && (lead === null || lead === name),
    )
    const waits = clients.some(({ requests }) => requests.some((one) => one.state === 'waiting'))
    this.hasSentStalledWrite = waits || up !== undefined
    if (up !== undefined && !waits) void this.write(DEMO_CLIENT_NAME, up.name, selectTourKeyToWrite(state))
  }

  /**
   * Seeks straight to the next step as soon as it is simulated. With reduced motion, skips preludes and stops where the
   * messages are mid-flight.
   */
  private async jump(isMotionReduced: boolean): Promise<void> {
    const { session } = this
    for (let tries = 0; tries < (isMotionReduced ? 300 : 40); tries++) {
      const seen = this.current()
      if (seen === null) return
      const { state, step } = seen
      const isThere = step.id === 'silent' || !selectSeenTourSteps(state).includes(step.id)
      const change = this.nextStep.find(state, this.currentPos(), tourStepKey(step))
      if (isThere && !(isMotionReduced && step.isPrelude)) {
        if (isMotionReduced && step.speed < TOUR_IDLE_SPEED && change !== null)
          await session.seek({ at: Math.floor((session.playhead() + change.pos.at) / 2), seq: 0 })
        return
      }
      if (change !== null) await session.seek(change.pos)
      // A seek restarts the look-ahead, so on a slow machine wait until it has made progress.
      else if (isMotionReduced && state.run.simulatedTo - session.playhead() >= MIN_LOOK_AHEAD_MICROS)
        await session.seek({ at: state.run.simulatedTo, seq: END_OF_INSTANT_SEQ })
      await new Promise((resolve) => setTimeout(resolve, 30))
    }
  }
}
