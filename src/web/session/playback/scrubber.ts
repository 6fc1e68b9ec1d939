import type { SimMicros } from '../../../model/position.ts'

/**
 * Serializes seeks while the user drags the playhead beyond the loaded frames: one request at a time, always for the
 * latest position.
 */
export class ScrubSeekQueue {
  private target: SimMicros | null = null
  private isSeeking = false
  private readonly seek: (at: SimMicros) => Promise<unknown>

  constructor(seek: (at: SimMicros) => Promise<unknown>) {
    this.seek = seek
  }

  seekTo(at: SimMicros): void {
    this.target = at
    if (!this.isSeeking) void this.drain()
  }

  /** Discards the queued position, when the latest one needs no request. */
  cancelQueued(): void {
    this.target = null
  }

  private async drain(): Promise<void> {
    this.isSeeking = true
    while (this.target !== null) {
      const at = this.target
      this.target = null
      await this.seek(at)
    }
    this.isSeeking = false
  }
}
