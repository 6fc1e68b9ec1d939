import type { SimMicros } from '../../model/position.ts'

/**
 * A machine's own clock, which is all that its process knows of time: ticks, leases, time-outs. It may be faster or slower than the
 * run's, which nobody in the run can read. Times of both are microseconds; a true clock shows the run's own.
 */
export class MachineClock {
  static readonly TRUE = new MachineClock(100, 0, 0, null)

  private constructor(
    readonly percent: number,
    private readonly setAt: SimMicros,
    private readonly showed: SimMicros,
    /** How it went before it was set. */
    private readonly earlier: MachineClock | null,
  ) {}

  /** It goes that fast from now on, and does not jump. */
  set(percent: number, at: SimMicros): MachineClock {
    return new MachineClock(percent, at, this.shows(at), this)
  }

  /** What it shows, or showed, at a moment of the run. */
  shows(at: SimMicros): SimMicros {
    if (at < this.setAt && this.earlier !== null) return this.earlier.shows(at)
    return this.showed + this.measures(at - this.setAt)
  }

  /** The first moment of the run at which it shows that. */
  whenShows(own: SimMicros): SimMicros {
    if (own < this.showed && this.earlier !== null) return this.earlier.whenShows(own)
    return this.setAt + this.lasts(own - this.showed)
  }

  /** As how long it measures what takes so long. */
  measures(micros: SimMicros): SimMicros {
    return Math.floor((micros * this.percent) / 100)
  }

  /** How long a while of its own takes. */
  lasts(own: SimMicros): SimMicros {
    return Math.ceil((own * 100) / this.percent)
  }
}
