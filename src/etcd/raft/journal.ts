import { assert } from '../../base/assert.ts'
import { RAFT_LOG_LINE_FORMATS, type RaftLogLineFormat } from './log-format.ts'
import type { LogLevel, RaftEvent } from './raft-event.ts'

/** Buffers the events and log lines of one Raft node until the driver drains them. */
export class RaftEventBuffer {
  private events: RaftEvent[] = []

  constructor(
    readonly debugLines: boolean,
    /**
     * True if a safety rule is disabled, which eventually violates the library's own invariants. DIFF(etcd): etcd would
     * panic, but the node then keeps running so that the user can see the damage.
     */
    private readonly toleratesViolations: boolean,
    /** True to report a panic to the driver as an event, which ends that process, instead of halting the simulation. */
    private readonly reportsPanics = false,
    readonly logFormat: RaftLogLineFormat = RAFT_LOG_LINE_FORMATS['3.7'],
  ) {}

  clone(): RaftEventBuffer {
    const copy = new RaftEventBuffer(
      this.debugLines,
      this.toleratesViolations,
      this.reportsPanics,
      this.logFormat,
    )
    copy.events = this.events.slice()
    return copy
  }

  emit(event: RaftEvent): void {
    this.events.push(event)
  }

  /** Logs at DEBUG level. `text` is evaluated only if debug lines are enabled. */
  debug(text: () => string): void {
    if (this.debugLines) this.line('DEBUG', text())
  }

  info(text: string): void {
    this.line('INFO', text)
  }

  warn(text: string): void {
    this.line('WARN', text)
  }

  error(text: string): void {
    this.line('ERROR', text)
  }

  drain(): readonly RaftEvent[] {
    const drained = this.events
    if (drained.length > 0) this.events = []
    return drained
  }

  /**
   * Checks an invariant and returns `ok`. A violation panics with etcd's `message`, unless a safety rule is disabled.
   */
  checkInvariant(ok: boolean, message: () => string): boolean {
    if (ok || this.toleratesViolations) return ok
    if (!this.reportsPanics) assert(false, message())
    this.events.push({ kind: 'panic', text: message() })
    return false
  }

  private line(level: LogLevel, text: string): void {
    this.events.push({ kind: 'log-line', level, text })
  }
}
