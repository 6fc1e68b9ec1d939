import { instantOf } from '../../../model/playhead-time.ts'
import { isPlayingOrHidden } from '../modes/modes.ts'
import { bringsOwnRun, isPlaygroundRoute } from '../pages/pages.ts'
import type { LoadRecordingOptions } from '../run/run-manager.ts'
import type { SessionParts } from '../session-parts.ts'
import type { IdentifiedRun, KeptRun } from '../store/app-state.ts'
import { hasActions } from './kept-run.ts'
import type { KeptRuns } from './kept-runs.ts'

/** The milliseconds after which a moved playhead is saved. An action is saved at once. */
const SAVE_DELAY_MS = { playing: 5000, paused: 200 }

/** Loads the run of one session with its history, and saves it as it changes, for as long as that session is on screen. */
export class RunKeeper {
  private readonly parts: SessionParts
  private readonly runs: KeptRuns
  private readonly first: KeptRun
  private isShown = true
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(parts: SessionParts, runs: KeptRuns, { value }: IdentifiedRun) {
    this.parts = parts
    this.runs = runs
    this.first = value
    parts.store.subscribe(({ run, route, moment }, before) => {
      if (run.version !== before.run.version || route !== before.route) this.save()
      else if (moment !== before.moment || run.seenTo !== before.run.seenTo) this.saveSoon()
    })
    let wasPlaying = false
    parts.modes.subscribe((modes) => {
      if (wasPlaying !== isPlayingOrHidden(modes)) this.saveSoon(true)
      wasPlaying = isPlayingOrHidden(modes)
    })
  }

  /** Starts the worker with the session's run. */
  async start(options?: LoadRecordingOptions): Promise<void> {
    await this.parts.run.open(...toLoadArguments(this.first, options))
    await this.finishLoading()
  }

  /** Loads the run that the session started with once more, after a story has replaced it. */
  async loadAgain(options: LoadRecordingOptions): Promise<void> {
    if (await this.parts.run.load(...toLoadArguments(this.first, options))) await this.finishLoading()
  }

  /** Saves the run now. The reader's first action makes a run without an owner theirs. */
  save(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    const { store } = this.parts
    const { kept, run, route } = store.getState()
    const value = this.capture()?.value
    if (value === undefined || run.isLive || !this.isShown) return
    if (value.isInPage ? !hasActions(value) : route.page !== 'playground') return
    const owner = kept.owner ?? (hasActions(value) ? 'mine' : null)
    this.runs.save(kept.id, { ...value, owner })
    if (owner !== kept.owner) store.setState({ kept: { ...kept, owner } })
  }

  /** Saves the run as it comes on screen or leaves it, which makes it the latest. */
  setShown(isShown: boolean): void {
    const { kept, status, route } = this.parts.store.getState()
    this.isShown = true
    const isLeftLoading = !isShown && status.kind === 'loading' && this.capture() === null
    if (isLeftLoading && isPlaygroundRoute(route)) this.runs.save(kept.id, this.first)
    else this.save()
    this.isShown = isShown
  }

  /** Returns the run as it is now, or null if it has not loaded. */
  capture(): IdentifiedRun | null {
    const { store, frames, modes } = this.parts
    const { kept, run, route } = store.getState()
    const { recording, userActions, branches, leftRuns } = run
    if (recording === null) return null
    const [pos, time] = [frames.currentPos(), frames.clock().at]
    const value: KeptRun = {
      ...{ owner: kept.owner, whatIf: kept.whatIf, recording, userActions, branches, leftRuns },
      isInPage: bringsOwnRun(route),
      at: instantOf(time) === pos.at ? { ...pos, at: time } : pos,
      seenTo: Math.max(run.seenTo, pos.at),
      isPlaying: isPlayingOrHidden(modes.getSnapshot()),
    }
    return { id: kept.id, value }
  }

  stop(): void {
    this.isShown = false
    clearTimeout(this.timer)
  }

  private saveSoon(restarts = false): void {
    if (!this.isShown || (this.timer !== undefined && !restarts)) return
    clearTimeout(this.timer)
    const delay = SAVE_DELAY_MS[isPlayingOrHidden(this.parts.modes.getSnapshot()) ? 'playing' : 'paused']
    this.timer = setTimeout(() => this.save(), delay)
  }

  /** Restores what the worker does not know: the runs that Undo may return to, and a what-if's comparison with its original. */
  private async finishLoading(): Promise<void> {
    const { store, client } = this.parts
    const { leftRuns, whatIf } = this.first
    store.setState(({ run }) => ({ run: { ...run, leftRuns } }))
    this.save()
    if (whatIf === undefined || whatIf.report !== undefined) return
    const { recording: original, seenTo } = whatIf.original.value
    const response = await client.request({ kind: 'what-if', original, change: whatIf.change, seenTo })
    if (response.ok)
      store.setState(({ kept }) => ({ kept: { ...kept, whatIf: { ...whatIf, report: response.value } } }))
  }
}

/** Returns the recording, the position and the options with which the worker loads a kept run with its history. */
export function toLoadArguments(run: KeptRun, options?: LoadRecordingOptions) {
  const { recording, at, userActions, branches, seenTo } = run
  const history = { undo: userActions, playedTo: seenTo, ...(hasActions(run) && { branches }) }
  return [recording, at && { ...at, at: instantOf(at.at) }, { ...history, ...options }] as const
}
