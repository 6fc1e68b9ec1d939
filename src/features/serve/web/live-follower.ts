import { posAtEndOfInstant, type Pos, type SimMicros } from '../../../model/position.ts'
import type { LiveRunExtension } from '../../../model/protocol/messages.ts'
import { isPlayheadAdvancing } from '../../../web/session/modes/modes.ts'
import type { Session } from '../../../web/session/session.ts'
import type { PlaybackSpeed } from '../../../playback/playhead.ts'
import { useLiveStore } from './live-store.ts'
import { RecentTraffic } from './recent-traffic.ts'
import type { LiveMove } from '../../../web/session/run/run-manager.ts'

const SECOND = 1_000_000
const UPDATE_MILLIS = 50
/** How far the playhead stays behind the inputs that have arrived, so that it never waits for the next batch. */
const BUFFER_MICROS = 250_000
/** A playhead that trails by less than this counts as live. */
const LIVE_MICROS = 1.5 * SECOND
/** A playhead that trails by more than this skips idle time. */
const SKIP_MICROS = 0.8 * SECOND
/** A paused or hidden page goes to the present once it is this far behind, so that unplayed inputs do not pile up. */
const MAX_PAUSED_LAG_MICROS = 2 * 3600 * SECOND
/** Slow motion is given up once it has fallen this far behind. */
const MAX_LAG_MICROS = 25 * SECOND
/** Slow motion begins this long before a cue. */
const LEAD_IN_MICROS = 2000
/** It also lasts this much real time longer, so that the result can be read. */
const LINGER_MILLIS = 2000
/** The simulated time that one frame batches under heavy traffic. */
const HEAVY_GRAIN_MICROS = 50_000
/** A move back by more than this is the user's. A change of view may also move the playhead back, to the last frame. */
const REWIND_MICROS = 250_000
/** Watching counts as activity this often, because the user is typing in another window. */
const ACTIVITY_MILLIS = 30_000
/** Catching up shows its progress once it has taken this long. */
const PROGRESS_DELAY_MILLIS = 700
/** Under heavy traffic, a playhead that trails jumps to the present, but at most this often. A change of speed would change the caption. */
const JUMP_MILLIS = 3000

/**
 * Keeps the playhead at the present of a live run, at 1×. It leaves the cues that `RecentTraffic` picks to automatic
 * pacing, and then skips ahead to catch up. It stops following when the user pauses, rewinds or chooses a speed.
 */
export class LiveFollower {
  private readonly session: Session
  /** The run is known up to the end of this instant. */
  until: SimMicros = 0
  private now: SimMicros = 0
  private readonly traffic = new RecentTraffic()
  private isFollowing = false
  private speed: PlaybackSpeed = 'auto'
  private lastAt: SimMicros = 0
  /** Earlier cues were skipped on purpose. */
  private since: SimMicros = 0
  private lingersUntilMs = 0
  private jumpedAtMs = 0
  private isUpdating = false
  /** Set if the worker failed to catch up. Only the user tries again. */
  private isStuck = false

  constructor(session: Session) {
    this.session = session
    setInterval(() => this.update(), UPDATE_MILLIS)
    setInterval(() => this.isFollowing && session.modes.send({ type: 'INTERACTION' }), ACTIVITY_MILLIS)
    // New frames may hold a milestone, at which the playhead must stop before it moves again.
    session.store.subscribe(({ run }, before) => run.activities !== before.run.activities && this.update())
    session.modes.subscribe(() => this.update())
  }

  /** @param now The cluster's present, which is beyond the extension while the past is still arriving. */
  extend({ inputs, until, hash }: LiveRunExtension, now: SimMicros): void {
    this.session.live.extend({ kind: 'extend', inputs, until, hash })
    this.traffic.add(inputs, until)
    this.until = hash === null ? Math.max(this.until, (inputs.at(-1)?.pos.at ?? 0) - 1) : until
    this.now = now
  }

  /** Queues a move behind the user's commands. */
  request(move: LiveMove): void {
    void this.session.dispatch({ type: 'moveLive', move })
  }

  /** Makes a move whose turn has come. */
  async move(move: LiveMove): Promise<void> {
    if (move === 'go-live') await this.followFrom()
    else if (move === 'leave') this.leave()
    else if (move === 'jump') await this.jump()
    else await this.session.live.reset(posAtEndOfInstant(this.session.playhead()))
  }

  /** Goes to the present, or to the position of an action that is being handled, and follows from there. */
  async followFrom(action?: Pos): Promise<void> {
    const at = await this.catchUp(action?.at)
    if (at === null) return
    await this.resetTo(action?.at === at ? action : posAtEndOfInstant(at))
    this.isFollowing = true
    this.speed = 1
    this.session.live.play(this.speed)
  }

  /** Stops following, and leaves playback to automatic pacing unless the user has chosen a speed. */
  private leave(): void {
    if (!this.isFollowing) return
    const { live, store } = this.session
    this.isFollowing = false
    live.stopAt(null)
    live.setMinGrain(0)
    if (store.getState().playback.speed === this.speed) this.setSpeed('auto')
  }

  /** Jumps to the present, unless the user gives a command, which is meant for the moment on screen, before the worker gets there. */
  private async jump(): Promise<void> {
    const { session } = this
    const at = await this.catchUp()
    if (at === null) return
    const isWanted = this.isFollowing && session.commands.getSnapshot().context.waiting.length === 0
    await (isWanted ? this.resetTo(posAtEndOfInstant(at)) : session.live.reset(session.currentPos()))
  }

  private async resetTo(pos: Pos): Promise<void> {
    const { live } = this.session
    live.setMinGrain(this.traffic.isHeavy(pos.at) ? HEAVY_GRAIN_MICROS : 0)
    await live.reset(pos)
    this.since = this.lastAt = pos.at
    this.lingersUntilMs = 0
    this.jumpedAtMs = performance.now()
  }

  /**
   * Has the worker simulate up to a time, by default to near the present, which moves on meanwhile. Resolves to the time
   * that it reached, or to null if it failed.
   */
  private async catchUp(time?: SimMicros): Promise<SimMicros | null> {
    const { session } = this
    const target = (): SimMicros => time ?? Math.max(0, this.now - BUFFER_MICROS)
    const startedMs = performance.now()
    let to = 0
    for (let reach = 0; ;) {
      if (reach >= to) to = Math.min(target(), this.until)
      const response = await session.live.catchUp(to)
      this.isStuck = !response.ok
      if (!response.ok) {
        if (response.error.why === 'memory-full') session.showError(response.error)
        return null
      }
      reach = response.value
      const isNear = to >= target() - (time === undefined ? LIVE_MICROS : 0)
      if (reach >= to && (isNear || useLiveStore.getState().connection !== 'open')) return to
      if (performance.now() - startedMs > PROGRESS_DELAY_MILLIS)
        useLiveStore.setState({ percent: Math.min(99, Math.floor((100 * reach) / target())) })
      if (reach >= this.until) await new Promise((resolve) => setTimeout(resolve, UPDATE_MILLIS))
    }
  }

  private update(): void {
    const { session } = this
    if (this.isUpdating || session.store.getState().status.kind !== 'ready') return
    this.isUpdating = true
    const at = session.playhead()
    const { playback: mode } = session.modes.getSnapshot().value
    const { speed } = session.store.getState().playback
    const isPlaying = mode === 'playing' || mode === 'hidden'
    if (session.commands.getSnapshot().matches('idle')) {
      if (useLiveStore.getState().percent !== null) useLiveStore.setState({ percent: null })
      if (!isPlaying || speed !== this.speed || at < this.lastAt - REWIND_MICROS) this.leave()
      this.lastAt = at
      if (mode === 'playing' && at >= this.until && useLiveStore.getState().connection === 'ended')
        session.pause()
      else if (this.until - at > MAX_PAUSED_LAG_MICROS && !this.isStuck) this.request('go-live')
      else if (this.isFollowing) this.follow(at)
      // Fast playback has reached the present.
      else if (isPlaying && speed !== 'auto' && speed > 1 && this.until - at < BUFFER_MICROS)
        this.request('go-live')
      const lag = this.now - at
      const secondsBehind = this.isFollowing && lag < LIVE_MICROS ? 0 : Math.max(1, Math.round(lag / SECOND))
      if (secondsBehind !== useLiveStore.getState().secondsBehind) useLiveStore.setState({ secondsBehind })
    }
    this.isUpdating = false
  }

  private follow(at: SimMicros): void {
    const { session, traffic } = this
    const { live, modes } = session
    const nowMs = performance.now()
    if (!isPlayheadAdvancing(modes.getSnapshot())) return
    const { simulatedTo } = session.store.getState().run
    const lag = this.until - at
    const isHeavy = traffic.isHeavy(at)
    const mayJump = isHeavy && nowMs - this.jumpedAtMs > JUMP_MILLIS
    if (lag > (mayJump ? LIVE_MICROS - BUFFER_MICROS : MAX_LAG_MICROS)) return this.request('jump')
    live.setMinGrain(isHeavy ? HEAVY_GRAIN_MICROS : 0)
    if (!isHeavy && live.isCoarse()) return this.request('refresh')

    const cue = traffic.findSlowCue(session.cues(), at, this.since)
    const slowFrom = (cue?.from ?? Infinity) - LEAD_IN_MICROS
    if (at >= slowFrom) this.lingersUntilMs = nowMs + LINGER_MILLIS
    const isSlow = nowMs < this.lingersUntilMs && !isHeavy
    this.setSpeed(isSlow ? 'auto' : 1)
    live.stopAt(isSlow || cue === undefined ? null : slowFrom)
    const skipTo = Math.min(slowFrom, simulatedTo, this.until - BUFFER_MICROS)
    if (!isSlow && !isHeavy && lag > SKIP_MICROS && skipTo > at + BUFFER_MICROS)
      void session.seek(posAtEndOfInstant(skipTo))
  }

  private setSpeed(speed: PlaybackSpeed): void {
    this.speed = speed
    if (this.session.store.getState().playback.speed !== speed) this.session.chooseSpeed(speed)
  }
}
