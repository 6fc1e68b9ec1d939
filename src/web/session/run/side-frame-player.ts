import { instantOf, type PlayheadTime } from '../../../model/playhead-time.ts'
import { comparePos, posAtEndOfInstant, type Pos, type SimMicros } from '../../../model/position.ts'
import type { PlayheadClock } from '../../../playback/playhead.ts'
import type { Session } from '../session.ts'
import { FramePlayer, type FramePlayerDeps } from './frame-player.ts'

/** If the main playhead is further than this beyond the simulated time, seek instead of playing to catch up. */
const MAX_CATCH_UP_MICROS = 2_000_000
/** The speed that is assumed while the main run stands still. */
const IDLE_SPEED = 0.1

/** Plays the second of two side-by-side runs. It has no speed of its own, and follows the main run in simulated time. */
export class SideFramePlayer extends FramePlayer {
  private readonly main: Session

  constructor(deps: FramePlayerDeps, main: Session) {
    // Only the main run ends playback.
    super(deps, () => undefined)
    this.main = main
  }

  override clock(): PlayheadClock {
    const { isAdvancing, restedAt } = this.main.clock()
    return {
      at: this.head.exact(),
      isAdvancing,
      speed: this.speed(),
      speedFactor: 1,
      limit: this.store.getState().run.simulatedTo,
      hasHolds: false,
      restedAt,
    }
  }

  override viewMs(at: PlayheadTime): number {
    return this.main.viewMs(at)
  }

  override atViewMs(ms: number): PlayheadTime {
    return this.main.atViewMs(ms)
  }

  /** Moves to the main run's playhead, as far as this run has been simulated. */
  protected override advance(): void {
    const [from, to] = [this.head.exact(), this.main.clock().at]
    const { simulatedTo } = this.store.getState().run
    const pending = this.findPendingInput(instantOf(to))
    if (to < from || to > simulatedTo + MAX_CATCH_UP_MICROS)
      return void this.commands.dispatch({ type: 'seek', to: pending ?? posAtEndOfInstant(instantOf(to)) })
    const [next, before] = [Math.min(to, simulatedTo), this.head.pos()]
    if (next < from) return
    if (next === to && pending !== undefined) this.head.jump(pending)
    else this.head.setTime(next)
    if (this.head.exact() > from || comparePos(this.head.pos(), before) !== 0) this.publishMoment()
  }

  /** Returns the position of the first input at `instant` that the main run has yet to apply. A story's step may end there. */
  private findPendingInput(instant: SimMicros): Pos | undefined {
    const { run, moment } = this.main.store.getState()
    if (moment === null) return undefined
    return run.recording?.inputs.find(({ pos }) => pos.at === instant && comparePos(pos, moment.pos) >= 0)
      ?.pos
  }

  protected override speed(): number {
    const { speed, reason } = this.main.store.getState().playback.currentSpeed
    return reason === 'event-hold' ? 0 : speed || IDLE_SPEED
  }
}
