import type { SimMicros } from '../../model/position.ts'

/**
 * A machine's local clock, which drives its process's ticks, leases and timeouts. It may run faster or slower than
 * simulation time, which processes cannot read. Both are in microseconds; an accurate clock equals simulation time.
 */
export class MachineClock {
  static readonly ACCURATE = new MachineClock(100, 0, 0, null)
  readonly percent: number
  private readonly setAt: SimMicros
  private readonly localAtSet: SimMicros
  /** The clock as it was before its speed last changed. */
  private readonly earlier: MachineClock | null

  private constructor(
    percent: number,
    setAt: SimMicros,
    localAtSet: SimMicros,
    earlier: MachineClock | null,
  ) {
    this.percent = percent
    this.setAt = setAt
    this.localAtSet = localAtSet
    this.earlier = earlier
  }

  /** Returns a clock that runs at `percent` of normal speed from time `at` on, without jumping. */
  withSpeed(percent: number, at: SimMicros): MachineClock {
    return new MachineClock(percent, at, this.toLocalTime(at), this)
  }

  /** Converts a simulation time, present or past, to local time. */
  toLocalTime(at: SimMicros): SimMicros {
    if (at < this.setAt && this.earlier !== null) return this.earlier.toLocalTime(at)
    return this.localAtSet + this.toLocalDuration(at - this.setAt)
  }

  /** Returns the earliest simulation time at which the clock reads the given local time. */
  toSimTime(local: SimMicros): SimMicros {
    if (local < this.localAtSet && this.earlier !== null) return this.earlier.toSimTime(local)
    return this.setAt + this.toSimDuration(local - this.localAtSet)
  }

  /** Converts a duration in simulation time to local time. */
  toLocalDuration(micros: SimMicros): SimMicros {
    return Math.floor((micros * this.percent) / 100)
  }

  /** Converts a duration in local time to simulation time. */
  toSimDuration(local: SimMicros): SimMicros {
    return Math.ceil((local * 100) / this.percent)
  }
}
