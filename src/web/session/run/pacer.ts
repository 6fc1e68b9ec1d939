import { shallow } from 'zustand/shallow'
import type { StoreApi } from 'zustand/vanilla'

import type { NarratedCues } from '../../../model/activities/milestones.ts'
import { getOpenedMemberOfView } from '../../../model/frames/storage.ts'
import type { PlayheadTime } from '../../../model/playhead-time.ts'
import { ActionList } from '../../../playback/action-list.ts'
import type { CurrentSpeed, Playhead } from '../../../playback/playhead.ts'
import type { Cue } from '../../../playback/schedule.ts'
import type { Capabilities } from '../capabilities.ts'
import { selectPlaybackMode, type UiModesActor } from '../modes/modes.ts'
import type { Step } from '../steps/step.ts'
import type { AppState } from '../store/app-state.ts'

/** The factor on the cues of a figure's task, whose reader is waiting for the outcome. */
const TASK_CUE_TIME_FACTOR = 0.4
const PUBLISH_EVERY_MS = 200

/** The limits within which the step player lets the playhead move. */
interface PlaybackDirection {
  /** The time at which the playhead stops. */
  readonly until: PlayheadTime
  readonly hasHolds: boolean
  /** Whether the picture rests as if playback were paused. */
  readonly isResting: boolean
  readonly replayed?: Step['replayed']
}

export interface PacerDeps {
  readonly store: StoreApi<AppState>
  readonly modes: UiModesActor
  /** Returns how free play is paced. */
  readonly readPacing: () => Capabilities['pacing']
  readonly readNarratedCues: () => NarratedCues | undefined
}

/** Decides how fast and how far the playhead may move, and publishes its speed in the store. */
export class Pacer {
  private readonly deps: PacerDeps
  private readonly head: Playhead
  /** The step player's limits, or null in free play. Set it with `direct`. */
  direction: PlaybackDirection | null = null
  /** The user's actions as pacing takes them, and what that list was built from. */
  private actions: { readonly list: ActionList; readonly sources: readonly unknown[] } | null = null
  private publishedAtMs = -Infinity

  constructor(deps: PacerDeps, head: Playhead) {
    this.deps = deps
    this.head = head
  }

  /** Puts the playhead under the step player's control, or with null releases it. It then ignores invariant violations. */
  direct(direction: PlaybackDirection | null): void {
    this.direction = direction
    this.update()
  }

  /** Lets a directed playhead advance up to `until`. */
  extendTo(until: PlayheadTime): void {
    if (this.direction !== null) this.direction = { ...this.direction, until, isResting: false }
  }

  setSpeedFactor(factor: number): void {
    this.head.setSpeedFactor(factor)
    this.publish()
  }

  /** Multiplies the playback speed by a temporary factor, to reach an awaited position sooner. Pass 1 to reset. */
  setTemporaryFactor(factor: number): void {
    this.head.temporaryFactor = factor
    this.publish()
  }

  cues(): readonly Cue[] {
    this.update()
    return this.head.cues()
  }

  /** Returns whether playback stops briefly at milestones. */
  hasHolds(): boolean {
    return this.deps.store.getState().playback.speed === 'auto' && this.direction?.hasHolds !== false
  }

  /** Returns the speed that playback has while it is running. */
  runningSpeed(): CurrentSpeed {
    return this.head.currentSpeed(this.deps.store.getState().playback.speed)
  }

  /** Works out from the page's state which events the playhead slows down for. */
  update(): void {
    const { run, view } = this.deps.store.getState()
    this.head.updatePacing(run.activities, {
      opened: getOpenedMemberOfView(view.stage),
      actions: this.listActions(),
      hasHolds: this.hasHolds(),
      cueTimeFactor: this.deps.readPacing() === 'task' ? TASK_CUE_TIME_FACTOR : 1,
      replayed: this.direction?.replayed,
      narrated: this.deps.readNarratedCues(),
    })
  }

  /** Publishes the speed and the reason for it, if they have changed. */
  publish(): void {
    const { playback } = this.deps.store.getState()
    const current = this.displayedSpeed()
    if (current.reason !== playback.currentSpeed.reason || current.speed !== playback.currentSpeed.speed)
      this.deps.store.setState({ playback: { ...playback, currentSpeed: current } })
  }

  /** Publishes a few times per second, and whenever a hold begins or ends. Called in every animation frame. */
  publishIfDue(nowMs: number): void {
    const wasHolding = this.deps.store.getState().playback.currentSpeed.reason === 'event-hold'
    const isHolding = this.runningSpeed().reason === 'event-hold'
    if (nowMs - this.publishedAtMs < PUBLISH_EVERY_MS && isHolding === wasHolding) return
    this.publishedAtMs = nowMs
    this.publish()
  }

  private displayedSpeed(): CurrentSpeed {
    const [current, modes] = [this.runningSpeed(), this.deps.modes.getSnapshot()]
    if (selectPlaybackMode(modes) !== 'playing') return { speed: current.speed, reason: 'paused' }
    if (modes.hasTag('held')) return { speed: 0, reason: 'user-hold' }
    return current.reason === 'event-hold' ? { speed: 0, reason: 'event-hold' } : current
  }

  /** Returns the user's actions. The reader of a recording waits for its author's inputs in the same way. */
  private listActions(): ActionList {
    const { userActions, recording } = this.deps.store.getState().run
    const recorded =
      this.deps.readPacing() === 'recording' && this.direction === null ? recording?.inputs : undefined
    const sources = [userActions, recorded]
    if (this.actions === null || !shallow(sources, this.actions.sources))
      this.actions = { list: new ActionList(userActions, recorded?.at(-1)?.pos.at), sources }
    return this.actions.list
  }
}
